/**
 * Cluster-aware routing on the calling node. It replaces Pekko's group routers, which never see a
 * reply and so cannot balance by latency or avoid a failing instance. A pick has these steps:
 *
 * <ol>
 *   <li>{@link io.actormesh.router.cluster.EndpointDirectory} converts each snapshot of the members
 *       and their services to an {@link io.actormesh.router.EndpointSet} per service.
 *   <li>For each attempt, {@link io.actormesh.router.cluster.ServiceRoute#pick} applies the traffic
 *       rules, which select a group of endpoints.
 *   <li>The group's {@link io.actormesh.router.balance.Picker} selects an {@link
 *       io.actormesh.router.Endpoint}. For a keyed service, the owner of the key replaces steps 2
 *       and 3.
 *   <li>The caller reports the {@link io.actormesh.router.AttemptResult}, which updates the
 *       balancer and outlier detection. {@link io.actormesh.router.resilience.Failover} decides
 *       whether a failed call is sent again.
 * </ol>
 *
 * <p>A pick reads one immutable snapshot on the calling thread. The library has no actors and does
 * no I/O.
 */
@CheckReturnValue
@NullMarked
package io.actormesh.router;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
