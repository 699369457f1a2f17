package io.actormesh.runtime.durable;

import io.actormesh.runtime.contract.StoredType;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keyed services of a node's application.
 *
 * @param names the names of the services, including those that {@code MESH_SERVICES} excludes
 * @param essentialTypes the types of each hosted service whose values cannot be derived again
 */
public record DeclaredServices(Set<String> names, Map<String, List<StoredType>> essentialTypes) {}
