package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.acme.model.Stock;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StateFingerprintTest {

  record Entry(long amount, Optional<Instant> at) {}

  record Statement(List<Entry> entries) {}

  record Page<T>(T content) {}

  record Attachments(Map<String, ByteString> byName) {}

  record Wrapper(Object value) {}

  record Wrapping(Optional<Wrapper> wrapper) {}

  /** A class without a stored shape, because no subtype of its field is known. */
  record Unshaped(Comparable<?> unsupported, Object value) {}

  /** A class whose stored form omits its lazily computed field. */
  static final class Money {
    long cents;
    private @Nullable String text;

    Money(long cents) {
      this.cents = cents;
    }

    String text() {
      text = text == null ? Long.toString(cents) : text;
      return text;
    }
  }

  sealed interface Status {}

  record Open(List<String> notes) implements Status {}

  record Closed(List<String> notes) implements Status {}

  static final class Shop {
    final Stock stock = new Stock();
    final Page<Stock> page = new Page<>(new Stock());
    final Optional<Stock> optional = Optional.of(new Stock());
    final Map<String, List<Stock>> nested = Map.of("a", List.of(new Stock()));
    final TreeMap<String, Stock> sorted = new TreeMap<>(Map.of("a", new Stock()));
    final Stock[] array = {new Stock()};
    final int[] numbers = {0, 31};
    final byte[] bytes = new byte[1];
    final Date date = Date.from(Instant.EPOCH);
    final List<Date> dates = List.of(Date.from(Instant.EPOCH));
    final AtomicLong counter = new AtomicLong();
    final BitSet bits = new BitSet();
    final List<Money> prices = List.of(new Money(1));
    final List<String> names = new ArrayList<>(List.of("Aa", "b"));
    final Map<String, Object> untyped = new HashMap<>(Map.of("a", 1));
    Status status = new Open(new ArrayList<>());
    Entry entry = new Entry(1, Optional.empty());
    long total;
    @JsonIgnore long hidden;
    transient int cache;
  }

  private static final List<TypeConversion> CONVERSIONS =
      List.of(TypeConversion.of(Money.class, Long.class, money -> money.cents, Money::new));

  private static final StateLayout ANY = StateLayouts.of(Shop.class, CONVERSIONS).any;

  private static <T> boolean detects(T state, Consumer<T> modification) {
    StateFingerprint before = StateFingerprint.of(ANY, state);
    modification.accept(state);
    return before.hasChanged(state);
  }

  private static boolean detects(Consumer<Shop> modification) {
    return detects(new Shop(), modification);
  }

  @Test
  void immutableListCostsNothingWhateverItsSize() {
    Statement state =
        new Statement(List.copyOf(Collections.nCopies(10_000, new Entry(1, Optional.empty()))));

    assertThat(StateFingerprint.of(ANY, state).isImmutable()).isTrue();
    assertThat(StateFingerprint.of(ANY, state).values()).isEqualTo(2);
  }

  @Test
  void byteStringsAreImmutable() {
    Attachments state = new Attachments(Map.of("a", ByteString.fromString("text")));

    assertThat(StateFingerprint.of(ANY, state).isImmutable()).isTrue();
  }

  @Test
  void convertedWrapperIsAsImmutableAsItsContent() {
    Entry entry = new Entry(1, Optional.empty());
    Stock stock = new Stock();
    StateFingerprint mutable = fingerprintOfWrapped(stock, Stock.class);

    assertThat(fingerprintOfWrapped(entry, Entry.class).isImmutable()).isTrue();
    assertThat(mutable.hasChanged(wrap(stock))).isFalse();
    stock.add();
    assertThat(mutable.hasChanged(wrap(stock))).isTrue();
  }

  private static <T> StateFingerprint fingerprintOfWrapped(T content, Class<T> type) {
    TypeConversion unwrap =
        TypeConversion.of(Wrapper.class, type, wrapper -> type.cast(wrapper.value()), Wrapper::new);
    return StateFingerprint.of(StateLayouts.of(Wrapping.class, List.of(unwrap)).any, wrap(content));
  }

  private static Wrapping wrap(Object content) {
    return new Wrapping(Optional.of(new Wrapper(content)));
  }

  @Test
  void classOfAnyPackageIsCheckedWhereverItIs() {
    assertThat(StoredType.of("shop", List.of(Shop.class), CONVERSIONS)).hasSize(1);

    assertThat(detects(shop -> shop.stock.add())).isTrue();
    assertThat(detects(shop -> shop.page.content().add())).isTrue();
    assertThat(detects(shop -> shop.optional.ifPresent(Stock::add))).isTrue();
    assertThat(detects(shop -> shop.nested.values().forEach(all -> all.get(0).add()))).isTrue();
    assertThat(detects(shop -> shop.sorted.values().forEach(Stock::add))).isTrue();
    assertThat(detects(shop -> shop.array[0].add())).isTrue();
  }

  @Test
  void everyStoredValueIsChecked() {
    Date later = Date.from(Instant.ofEpochSecond(1));
    assertThat(detects(shop -> shop.total = -1)).isTrue();
    assertThat(detects(shop -> shop.hidden++)).isTrue();
    assertThat(detects(shop -> shop.bytes[0]++)).isTrue();
    assertThat(detects(shop -> shop.counter.incrementAndGet())).isTrue();
    assertThat(detects(shop -> shop.bits.set(3))).isTrue();
    assertThat(detects(shop -> shop.prices.get(0).cents++)).isTrue();
    assertThat(detects(shop -> Collections.reverse(shop.names))).isTrue();
    assertThat(detects(shop -> shop.untyped.put("a", 2))).isTrue();
    assertThat(detects(shop -> shop.untyped.put("a", later))).isTrue();
    assertThat(detects(shop -> shop.status = new Closed(new ArrayList<>()))).isTrue();
    assertThat(detects(shop -> shop.entry = new Entry(2, Optional.empty()))).isTrue();
  }

  @Test
  void dateIsCheckedByItsTime() {
    assertThat(detects(shop -> setTime(shop.date))).isTrue();
    assertThat(detects(shop -> setTime(shop.dates.get(0)))).isTrue();
  }

  /** Modifies a date by reflection, because the build rejects calls of its methods. */
  private static void setTime(Date date) {
    try {
      Date.class.getMethod("setTime", long.class).invoke(date, 1L);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }

  @Test
  void equalHashCodesHideNoModification() {
    assertThat(detects(shop -> shop.names.set(0, "BB"))).isTrue();
    assertThat(detects(shop -> System.arraycopy(new int[] {1, 0}, 0, shop.numbers, 0, 2))).isTrue();
  }

  @Test
  void changeOutsideTheStoredFormIsNoModification() {
    assertThat(detects(shop -> shop.cache++)).isFalse();
    assertThat(detects(shop -> shop.prices.get(0).text())).isFalse();
    assertThat(detects(shop -> shop.entry = new Entry(1, Optional.empty()))).isFalse();
    assertThat(StateFingerprint.of(ANY, new Shop()).isExact()).isFalse();
  }

  private static <T> boolean detectsWithoutShape(T value, Consumer<T> modification) {
    Unshaped state = new Unshaped("", Map.of("key", Optional.of(value)));
    return detects(state, same -> modification.accept(value));
  }

  @Test
  void stateWithoutAStoredShapeIsCheckedByItsFields() {
    assertThat(detectsWithoutShape(new Stock(), Stock::add)).isTrue();
    assertThat(detectsWithoutShape(new AtomicLong(), AtomicLong::incrementAndGet)).isTrue();
    assertThat(detectsWithoutShape(new StringBuilder(), text -> text.append('a'))).isTrue();
    assertThat(detectsWithoutShape(new Money(1), Money::text)).isFalse();
  }

  @Test
  void cycleEnds() {
    List<Object> cyclic = new ArrayList<>();
    cyclic.add(new Unshaped("", cyclic));
    cyclic.add(new Unshaped("", cyclic));

    assertThat(StateFingerprint.of(ANY, cyclic).values()).isLessThan(200);
    assertThat(StateFingerprint.outlineOf(ANY, cyclic).values()).isLessThan(500);
  }

  @Test
  void outlineHasABoundedCostAndStillRevealsANewElement() {
    Shop shop = new Shop();
    shop.names.addAll(Collections.nCopies(100_000, "a"));
    StateFingerprint outline = StateFingerprint.outlineOf(ANY, shop);

    shop.sorted.put("b", new Stock());

    assertThat(outline.values()).isLessThan(50);
    assertThat(outline.hasChanged(shop)).isTrue();
  }
}
