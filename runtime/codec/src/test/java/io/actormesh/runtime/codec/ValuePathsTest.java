package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that generated values of many class styles are the same on every path. */
class ValuePathsTest {
  static class Scaling {
    public long amount;

    Scaling() {}

    Scaling(long amount) {
      this.amount = amount * 100;
    }
  }

  static final class Inheriting extends Scaling {
    public @Nullable String label;

    Inheriting() {}

    Inheriting(long amount, @Nullable String label) {
      super(amount);
      this.label = "#" + label;
    }
  }

  static final class Expiring {
    public Instant until = Instant.EPOCH;

    Expiring() {}

    Expiring(Instant until) {
      this.until = new Future(until).until();
    }
  }

  static final class Bean {
    private @Nullable List<String> items = new ArrayList<>(List.of("default"));

    public @Nullable List<String> getItems() {
      return items;
    }

    public void setItems(@Nullable List<String> items) {
      this.items = items;
    }
  }

  record Generic<T>(@Nullable T value, Map<String, T> byName) {}

  /** The styles that Pekko's Jackson serializer preserves too. */
  record Common(
      Inheriting inheriting,
      Expiring expiring,
      Bean bean,
      Generic<List<String>> generic,
      Optional<BigDecimal> amount) {}

  static final class Appending {
    final List<String> history;
    final Set<Integer> sorted;
    final transient int size;

    @JsonCreator
    Appending(List<String> history, Set<Integer> sorted) {
      history.add("created");
      this.history = history;
      this.sorted = new TreeSet<>(sorted);
      this.size = sorted.size();
    }
  }

  static final class Hashing {
    final Set<Integer> sorted = new TreeSet<>(Set.of(2, 1));
    private int secret;

    public void setSecret(int secret) {
      this.secret = 31 * secret + 7;
    }

    public int getSecret() {
      return secret;
    }
  }

  @SuppressWarnings("NullableOptional") // Applications have such components.
  record All(
      Common common,
      Appending appending,
      Hashing hashing,
      @Nullable Optional<String> note,
      String cut,
      char unit) {}

  sealed interface Command {}

  record Get(ActorRef<All> replyTo) implements Command {}

  record Cents(long amount) {
    Cents {
      amount *= 100;
    }
  }

  record Future(Instant until) {
    Future {
      if (until.isBefore(Instant.now())) {
        throw new IllegalArgumentException("in the past");
      }
    }
  }

  static final class Line {
    @JsonBackReference public @Nullable Faulty order;
  }

  record Fee(long cents) {
    Fee {
      cents -= cents >= 10_000 ? 500 : 0;
    }
  }

  record Faulty(Fee fee, Cents cents, Future future, List<Line> lines) {}

  private final Random random = new Random(1);

  private <T> @Nullable T orNull(T value) {
    return random.nextInt(3) == 0 ? null : value;
  }

  private @Nullable List<String> items() {
    return orNull(
        IntStream.range(0, random.nextInt(4))
            .mapToObj(i -> orNull("é\0" + random.nextInt()))
            .toList());
  }

  private Common common() {
    Inheriting inheriting = new Inheriting(random.nextInt(), "a");
    inheriting.label = orNull("b");
    Expiring expiring = new Expiring();
    expiring.until = Instant.ofEpochSecond(random.nextInt(1 << 30), random.nextInt(1_000_000_000));
    Bean bean = new Bean();
    bean.setItems(items());
    Map<String, List<String>> byName = new HashMap<>();
    IntStream.range(0, random.nextInt(3)).forEach(i -> byName.put("k" + i, items()));
    return new Common(
        inheriting,
        expiring,
        bean,
        new Generic<>(items(), byName),
        Optional.ofNullable(orNull(BigDecimal.valueOf(random.nextLong(), random.nextInt(6)))));
  }

  private All all() {
    Hashing hashing = new Hashing();
    hashing.setSecret(random.nextInt());
    Appending appending = new Appending(new ArrayList<>(), Set.of(random.nextInt(9), -1));
    appending.history.removeIf(any -> random.nextBoolean());
    return new All(
        common(),
        appending,
        hashing,
        orNull(Optional.ofNullable(orNull("n"))),
        "a😀b".substring(random.nextInt(3), 2 + random.nextInt(3)),
        (char) random.nextInt());
  }

  private static Shape stored(Class<?> type) {
    return StoredType.of("values", List.of(type)).get(0).shape();
  }

  @Test
  void valueIsTheSameOnEveryPath() {
    Operation<Command> get = ServiceContract.of("values", Command.class).operations().get(0);
    StoredCodec storage = new StoredCodec(stored(All.class));
    for (int i = 0; i < 300; i++) {
      All value = all();
      List<Object> copies = new ArrayList<>();
      copies.add(LocalCopies.of(get.reply().orElseThrow()).apply(value));
      copies.add(storage.decode(storage.encode(value)));
      for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
        copies.add(Wire.reply(codec, get, Wire.reply(codec, get, value)));
      }

      for (Object copy : copies) {
        assertThat(copy).usingRecursiveComparison().isEqualTo(value);
        assertThat(((All) copy).appending().sorted).isInstanceOf(TreeSet.class);
        assertThat(((All) copy).hashing().sorted).isInstanceOf(TreeSet.class);
      }
    }
  }

  @Test
  void storedValueEqualsThatOfPekkosJacksonSerializer() {
    ActorSystem system =
        ActorSystem.create(
            "values",
            ConfigFactory.parseString(
                "pekko.actor { provider = local, serialization-bindings { \"%s\" = jackson-json } }"
                    .formatted(Common.class.getName())));
    try {
      Serialization pekko = SerializationExtension.get(system);
      StoredCodec storage = new StoredCodec(stored(Common.class));
      for (int i = 0; i < 300; i++) {
        Common value = common();

        assertThat(storage.decode(storage.encode(value)))
            .usingRecursiveComparison()
            .isEqualTo(pekko.deserialize(pekko.serialize(value).get(), Common.class).get());
      }
    } finally {
      system.terminate();
    }
  }

  @Test
  void typesThatCannotMakeTheRoundTripAreReported() {
    assertThat(RoundTripWarnings.ofStored(stored(All.class))).isEmpty();
    assertThat(RoundTripWarnings.ofStored(stored(Faulty.class)).toList().toString())
        .contains(
            "Line.order is a back reference",
            "field amount changes",
            "Fee.cents changes",
            "Future rejects a time in the past");
  }
}
