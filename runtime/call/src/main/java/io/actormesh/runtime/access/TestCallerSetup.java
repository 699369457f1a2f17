package io.actormesh.runtime.access;

import org.apache.pekko.actor.setup.Setup;

/**
 * Marks a node of the test kit, where a call from outside a service comes from the test. Allow
 * rules do not exclude such calls, so a test can call a service and read its data under the
 * application's production rules. Deny rules, {@code access.default = deny} and the rules of a
 * secured node still apply.
 */
public final class TestCallerSetup extends Setup {}
