package io.actormesh.runtime.keyed;

import java.time.Duration;

/**
 * The settings of a keyed service.
 *
 * @param partitions the number of partitions, which must be the same on all nodes
 * @param idleAfter the idle time after which an entity is passivated
 * @param maxActors the maximum number of entities in memory; when it is reached, starting an entity
 *     passivates a least recently used idle entity
 * @param callsPerKey the maximum number of queued and running calls for one key
 */
public record KeyedSettings(int partitions, Duration idleAfter, int maxActors, int callsPerKey) {}
