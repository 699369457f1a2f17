package io.actormesh.runtime.workflow;

/**
 * The application's state. A contract cannot be generic, so the contract of each workflow converts
 * this type to that workflow's state type. Messages, JSON and stored events all show the latter.
 */
public record StateValue(Object value) {}
