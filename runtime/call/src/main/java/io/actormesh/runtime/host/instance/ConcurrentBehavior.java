package io.actormesh.runtime.host.instance;

/** A behavior without state, which any number of an instance's actors may share. */
public interface ConcurrentBehavior {}
