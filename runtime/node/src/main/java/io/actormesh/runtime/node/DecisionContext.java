package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.state.EntityFunctions.Position;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The circumstances in which a function of a {@link DurableEntity} decides a command. A fold never
 * receives them, so put whatever it needs into the event. Immutable.
 *
 * <p>A unit test creates a context with {@link #of}, and passes it to {@link
 * DurableEntity#apply(Object, Object, DecisionContext)}.
 */
public final class DecisionContext {

  private final @Nullable String key;
  private final long sequenceNumber;
  private final Instant now;
  private final String caller;
  private final @Nullable String identity;
  private final Set<String> roles;

  private DecisionContext(
      @Nullable String key,
      long sequenceNumber,
      Instant now,
      String caller,
      @Nullable String identity,
      Set<String> roles) {
    this.key = key;
    this.sequenceNumber = sequenceNumber;
    this.now = now;
    this.caller = caller;
    this.identity = identity;
    this.roles = roles;
  }

  /** Returns the context of an anonymous command to a key without events, at the current time. */
  public static DecisionContext of(String key) {
    return of(new Position(requireNonNull(key, "key"), 0, InstantSource.system()), null);
  }

  static DecisionContext withoutKey() {
    return new DecisionContext(null, 0, InstantSource.system().instant(), "", null, Set.of());
  }

  static DecisionContext of(Position position, @Nullable CallContext call) {
    return new DecisionContext(
        position.key(),
        position.sequenceNumber(),
        position.clock().instant(),
        call == null ? "" : call.caller(),
        call == null ? null : call.identity(),
        call == null ? Set.of() : call.roles());
  }

  /**
   * Returns the key of the entity.
   *
   * @throws IllegalStateException if a unit test has applied the command without a context
   */
  public String key() {
    if (key == null) {
      throw new IllegalStateException(
          "The decision needs the key. Pass DecisionContext.of(key) as the last argument of apply");
    }
    return key;
  }

  /** Returns the sequence number of the last event before this command, or 0 if there is none. */
  public long sequenceNumber() {
    return sequenceNumber;
  }

  /** Returns the time of the decision on the application's clock, which a test can advance. */
  public Instant now() {
    return now;
  }

  /** Returns the name of the calling service or node, or an empty string if it is unknown. */
  public String caller() {
    return caller;
  }

  /** Returns the user or client that the ingress has authenticated. */
  public Optional<String> identity() {
    return Optional.ofNullable(identity);
  }

  /** Returns the roles of the identity, without any {@code ROLE_} prefix. */
  public Set<String> roles() {
    return roles;
  }

  /** Returns a copy with another sequence number. */
  public DecisionContext withSequenceNumber(long number) {
    if (number < 0) {
      throw new IllegalArgumentException("number: " + number + " (expected: >= 0)");
    }
    return new DecisionContext(key, number, now, caller, identity, roles);
  }

  /** Returns a copy with another time. */
  public DecisionContext withNow(Instant time) {
    return new DecisionContext(
        key, sequenceNumber, requireNonNull(time, "time"), caller, identity, roles);
  }

  /** Returns a copy with another calling service. */
  public DecisionContext withCaller(String name) {
    return new DecisionContext(
        key, sequenceNumber, now, requireNonNull(name, "name"), identity, roles);
  }

  /** Returns a copy with another identity and its roles. */
  public DecisionContext withIdentity(String name, String... roleNames) {
    return new DecisionContext(
        key,
        sequenceNumber,
        now,
        caller,
        requireNonNull(name, "name"),
        Set.copyOf(List.of(roleNames)));
  }
}
