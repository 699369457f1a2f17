package io.actormesh.runtime.durable;

import io.actormesh.runtime.contract.StoredType;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The keyed services of a node's application.
 *
 * @param names the names of the services, including those that {@code MESH_SERVICES} excludes
 * @param essentialTypes the stored types of each hosted service, except those whose values can be
 *     rebuilt, such as the snapshots of a {@code DurableEntity}
 */
public record DeclaredServices(Set<String> names, Map<String, List<StoredType>> essentialTypes) {}
