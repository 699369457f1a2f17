package io.actormesh.runtime.contract;

import java.util.Set;

/**
 * The types that the application has named on a contract builder.
 *
 * @param included subtypes that cannot be discovered
 * @param internal messages of the protocol that are not operations
 * @param excludedFromReferences messages that the mesh does not serialize when they are sent to an
 *     {@code ActorRef}
 * @param errors the exceptions that error replies keep
 */
record ContractTypes(
    Set<Class<?>> included,
    Set<Class<?>> internal,
    Set<Class<?>> excludedFromReferences,
    Set<Class<?>> errors,
    Conversions conversions) {}
