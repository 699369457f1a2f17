package io.actormesh.membership.database;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node's description of its database, which it sends with probes and their replies. The component
 * names are part of the wire format.
 *
 * @param location the URL, without credentials
 * @param stored the services whose state the node stores or reads
 * @param verified whether the mesh has accepted the database for those services
 * @param instance the database that the node has reached last, or null if it has reached none or
 *     the database has no such identity
 * @param connected whether the node reaches its database now
 * @param renewal the last acknowledged renewal of the node's {@link Announcement}, or 0
 */
public record DatabaseReport(
    String location,
    boolean arbiter,
    Set<String> stored,
    boolean verified,
    @Nullable DatabaseInstance instance,
    boolean connected,
    long renewal) {}
