package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.cluster.ServiceRoute;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.UnknownValue;
import io.actormesh.runtime.codec.wire.OutgoingValues;
import io.actormesh.runtime.contract.RequestGaps;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.Started;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a call away from the endpoints whose version of the contract does not know one of its
 * values. A call has a filter only after a pick has returned an endpoint that lacks a part of the
 * operation, so calls between equal versions do not pay for it. Thread-safe.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class VersionFilter {

  private final Call<?> call;
  private final WireFormats<?> formats;
  private final Map<SchemaGap, Optional<UnknownValue>> findings = new ConcurrentHashMap<>(2);

  /** The error message about an excluded endpoint, or null if there is none. */
  private volatile @Nullable String problem;

  /** Whether endpoints that lack a part of the stream's elements are excluded too. */
  private volatile boolean protectsStream;

  private VersionFilter(Call<?> call, WireFormats<?> formats) {
    this.call = call;
    this.formats = formats;
  }

  /** Picks an endpoint that knows the values of the call, if one is available. */
  public static Optional<Endpoint> pick(Call<?> call) {
    ServiceRoute route = call.target.route();
    Optional<Endpoint> picked = route.pick(call);
    VersionFilter filter = picked.isPresent() ? neededFor(call, picked.get()) : null;
    if (filter == null) {
      return picked;
    }
    if (filter.excludes(picked.get())) {
      picked = route.pick(call);
    }
    return picked.isPresent() && filter.formats.gaps(picked.get()).elements() != null
        ? filter.preferForStream(picked)
        : picked;
  }

  /** Picks such an endpoint for a hedge. */
  static Optional<Endpoint> pickHedge(Call<?> call, Endpoint primary) {
    Optional<Endpoint> picked = call.target.route().pickHedge(call, primary);
    VersionFilter filter = picked.isPresent() ? neededFor(call, picked.get()) : null;
    return filter != null && filter.excludes(picked.get())
        ? call.target.route().pickHedge(call, primary)
        : picked;
  }

  /** Returns the call's filter, or null if the endpoint knows every value of the operation. */
  private static @Nullable VersionFilter neededFor(Call<?> call, Endpoint endpoint) {
    WireFormats<?> formats = call.target.wireFormats();
    if (formats == null || formats.gaps(endpoint).isEmpty()) {
      return null;
    }
    VersionFilter filter = call.versions;
    if (filter == null) {
      filter = new VersionFilter(call, formats);
      call.versions = filter;
    }
    return filter;
  }

  /**
   * Prefers an endpoint that knows every element, because the elements do not exist yet. On any
   * other endpoint, the stream fails at its first unknown value.
   */
  private Optional<Endpoint> preferForStream(Optional<Endpoint> picked) {
    protectsStream = true;
    Optional<Endpoint> complete = call.target.route().pick(call);
    protectsStream = false;
    return complete.filter(Endpoint::selectable).or(() -> picked);
  }

  /** Returns whether the call must not be sent to the endpoint. */
  boolean excludes(Endpoint endpoint) {
    if (endpoint.isRemoteCluster()) {
      // Another cluster may lack the value too, and the registry does not have its schema.
      return protectsStream || problem != null;
    }
    RequestGaps gaps = formats.gaps(endpoint);
    Optional<UnknownValue> unknown =
        gaps.message() == null
            ? Optional.empty()
            : findings.computeIfAbsent(gaps.message(), this::findUnknown);
    if (unknown.isPresent() && problem == null) {
      problem = unknown.get().describe("The request", "endpoint " + endpoint.label());
    }
    return unknown.isPresent() || (protectsStream && gaps.elements() != null);
  }

  private Optional<UnknownValue> findUnknown(SchemaGap gap) {
    try {
      return Optional.ofNullable(
          OutgoingValues.findUnknown(gap, call.target.operation().message(), call.message));
    } catch (CodecException notSerializable) {
      // The encoder reports the same problem, with the path of the field.
      return Optional.empty();
    }
  }

  /**
   * Fails a call that found no endpoint, unless one that knows its values may become available.
   * Returns whether it was failed.
   */
  public static boolean failIfUnknownEverywhere(Call<?> call) {
    VersionFilter filter = call.versions;
    if (filter == null) {
      return false;
    }
    ServiceRoute route = call.target.route();
    List<Endpoint> reachable =
        route.endpoints().endpoints().stream().filter(each -> route.canReach(each, call)).toList();
    // The only host of an entity or singleton stays that, unless it is draining or has failed.
    boolean hopeless =
        route.isStateful()
            ? reachable.stream().anyMatch(each -> each.selectable() && filter.excludes(each))
            : !reachable.isEmpty()
                && call.history.lastFailure() == null
                && reachable.stream().allMatch(filter::excludes);
    return hopeless && failIfExcluded(call);
  }

  /** Fails a call if its values have excluded an endpoint. Returns whether it was failed. */
  static boolean failIfExcluded(Call<?> call) {
    VersionFilter filter = call.versions;
    String problem = filter == null ? null : filter.problem;
    if (problem != null) {
      call.fail(FailureCode.INCOMPATIBLE, Started.NO, problem, null);
    }
    return problem != null;
  }
}
