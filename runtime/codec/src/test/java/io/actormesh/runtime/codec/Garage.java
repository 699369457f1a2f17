package io.actormesh.runtime.codec;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;

/** A protocol in the style of Pekko code that predates records. */
final class Garage {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("garage", Command.class);

  interface Command {}

  /** A message with getters, a validating constructor and a superclass. */
  static final class Park extends Addressed implements Command {
    private final Vehicle vehicle;
    private final Collection<String> extras;

    Park(ActorRef<Answer<Ticket>> replyTo, Collection<String> extras, Vehicle vehicle) {
      super(replyTo);
      this.vehicle = requireNonNull(vehicle, "vehicle");
      this.extras = extras;
    }

    public Vehicle getVehicle() {
      return vehicle;
    }

    public Collection<String> getExtras() {
      return extras;
    }
  }

  abstract static class Addressed {
    public final ActorRef<Answer<Ticket>> replyTo;

    Addressed(ActorRef<Answer<Ticket>> replyTo) {
      this.replyTo = requireNonNull(replyTo, "replyTo");
    }
  }

  enum Gate implements Command {
    OPEN,
    SHUT
  }

  /** A singleton in the form that Kotlin compiles an {@code object} to. */
  static final class Sweep implements Command {
    static final Sweep INSTANCE = new Sweep();

    private Sweep() {}
  }

  /** A concrete class that also has a subclass. */
  static class Vehicle {
    public final String plate;

    @JsonCreator
    Vehicle(@JsonProperty("plate") String number) {
      this.plate = number;
    }
  }

  static final class Truck extends Vehicle {
    public final int axles;

    private Truck(int axleCount, String number) {
      super(number);
      this.axles = axleCount;
    }

    @JsonCreator
    static Truck of(String plate, int axles) {
      return new Truck(axles, plate);
    }
  }

  interface Answer<T> {}

  abstract static class Holder<V> implements Answer<V> {
    public final V value;

    Holder(V value) {
      this.value = value;
    }
  }

  static final class Granted<T> extends Holder<T> {
    Granted(T value) {
      super(value);
    }
  }

  enum Full implements Answer<Ticket> {
    INSTANCE
  }

  /** A bean with initial values and a transient field. */
  static class Ticket {
    private int level = 1;
    private List<String> notes = new ArrayList<>(List.of("standard"));
    transient String printed = "no";

    public int getLevel() {
      return level;
    }

    public void setLevel(int level) {
      if (level < 0) {
        throw new IllegalArgumentException("level must not be negative");
      }
      this.level = level;
    }

    public List<String> getNotes() {
      return notes;
    }

    public void setNotes(List<String> notes) {
      this.notes = notes;
    }
  }

  /** A mutable state that is an inner class of its behavior and has no setters. */
  @SuppressWarnings("ClassCanBeStatic")
  final class Occupancy {
    @FormerName("cars")
    private final Map<String, Integer> levels = new HashMap<>();

    Occupancy park(String plate, int level) {
      levels.put(plate, level);
      return this;
    }

    Map<String, Integer> snapshot() {
      return Map.copyOf(levels);
    }
  }
}
