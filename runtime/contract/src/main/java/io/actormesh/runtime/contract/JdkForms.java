package io.actormesh.runtime.contract;

import java.lang.reflect.Array;
import java.nio.charset.Charset;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.jdk.javaapi.OptionConverters;

/** The built-in conversions of arrays and of common types of the JDK, Pekko and Scala. */
// Class literals are raw, and applications choose these types.
@SuppressWarnings({"unchecked", "rawtypes", "JdkObsolete", "JavaUtilDate"})
final class JdkForms {

  private static final List<TypeConversion> ALL =
      List.of(
          TypeConversion.of(Queue.class, List.class, JdkForms::inOrder, LinkedList::new),
          TypeConversion.of(Deque.class, List.class, JdkForms::inOrder, LinkedList::new),
          TypeConversion.of(LinkedList.class, List.class, JdkForms::inOrder, LinkedList::new),
          TypeConversion.of(ArrayDeque.class, List.class, JdkForms::inOrder, ArrayDeque::new),
          TypeConversion.of(Vector.class, List.class, JdkForms::inOrder, Vector::new),
          TypeConversion.of(
              CopyOnWriteArrayList.class, List.class, JdkForms::inOrder, CopyOnWriteArrayList::new),
          TypeConversion.of(
              SortedSet.class, Set.class, set -> natural(set, set.comparator()), TreeSet::new),
          TypeConversion.of(
              NavigableSet.class, Set.class, set -> natural(set, set.comparator()), TreeSet::new),
          TypeConversion.of(
              TreeSet.class, Set.class, set -> natural(set, set.comparator()), TreeSet::new),
          TypeConversion.of(
              SortedMap.class, Map.class, map -> natural(map, map.comparator()), TreeMap::new),
          TypeConversion.of(
              NavigableMap.class, Map.class, map -> natural(map, map.comparator()), TreeMap::new),
          TypeConversion.of(
              TreeMap.class, Map.class, map -> natural(map, map.comparator()), TreeMap::new),
          TypeConversion.of(ConcurrentMap.class, Map.class, map -> map, ConcurrentHashMap::new),
          TypeConversion.of(ConcurrentHashMap.class, Map.class, map -> map, ConcurrentHashMap::new),
          optional(
              OptionalInt.class,
              Integer.class,
              value -> value.stream().boxed(),
              OptionalInt::of,
              OptionalInt.empty()),
          optional(
              OptionalLong.class,
              Long.class,
              value -> value.stream().boxed(),
              OptionalLong::of,
              OptionalLong.empty()),
          optional(
              OptionalDouble.class,
              Double.class,
              value -> value.stream().boxed(),
              OptionalDouble::of,
              OptionalDouble.empty()),
          TypeConversion.of(
              AtomicBoolean.class, Boolean.class, AtomicBoolean::get, AtomicBoolean::new),
          TypeConversion.of(
              AtomicInteger.class, Integer.class, AtomicInteger::get, AtomicInteger::new),
          TypeConversion.of(AtomicLong.class, Long.class, AtomicLong::get, AtomicLong::new),
          TypeConversion.of(
              Date.class,
              Instant.class,
              date -> Instant.ofEpochMilli(date.getTime()),
              JdkForms::toDate),
          TypeConversion.of(Timestamp.class, Instant.class, Timestamp::toInstant, Timestamp::from),
          TypeConversion.of(
              java.sql.Date.class,
              LocalDate.class,
              java.sql.Date::toLocalDate,
              java.sql.Date::valueOf),
          TypeConversion.of(BitSet.class, byte[].class, BitSet::toByteArray, BitSet::valueOf),
          TypeConversion.of(Charset.class, String.class, Charset::name, Charset::forName),
          TypeConversion.of(
              ByteString.class, byte[].class, ByteString::toArray, ByteString::fromArrayUnsafe),
          TypeConversion.of(
              Option.class, Optional.class, OptionConverters::toJava, OptionConverters::toScala),
          TypeConversion.of(
              org.apache.pekko.japi.Pair.class,
              Pair.class,
              pair -> new Pair<>(pair.first(), pair.second()),
              pair -> org.apache.pekko.japi.Pair.create(pair.first(), pair.second())),
          new TypeConversion(EnumSet.class, false, true, JdkForms::enumSet),
          new TypeConversion(EnumMap.class, false, true, JdkForms::enumMap));

  /** The form of Pekko's {@code Pair}. Its name appears in OpenAPI and {@code .proto} files. */
  record Pair<A, B>(@Nullable A first, @Nullable B second) {}

  private JdkForms() {}

  static Optional<TypeConversion> of(Class<?> type) {
    return type.isArray() && type.getComponentType().getTypeParameters().length == 0
        ? Optional.of(new TypeConversion(type, false, false, JdkForms::array))
        : ALL.stream().filter(each -> each.type == type).findFirst();
  }

  private static CarriedForm array(ResolvedType type) {
    Class<?> element = type.raw().getComponentType();
    Object[] empty = (Object[]) Array.newInstance(element, 0);
    return new CarriedForm(
        containing(List.class, element),
        array -> Arrays.asList((Object[]) array),
        items -> ((Collection<?>) items).toArray(empty),
        null);
  }

  private static CarriedForm enumSet(ResolvedType type) {
    Class constants = type.arguments().get(0).raw();
    return new CarriedForm(
        new ResolvedType(Set.class, type.arguments()),
        set -> set,
        items -> {
          Set<Object> set = EnumSet.noneOf(constants);
          set.addAll((Collection<?>) items);
          return set;
        },
        null);
  }

  private static CarriedForm enumMap(ResolvedType type) {
    Class constants = type.arguments().get(0).raw();
    return new CarriedForm(
        new ResolvedType(Map.class, type.arguments()),
        map -> map,
        entries -> {
          Map<Object, Object> map = new EnumMap(constants);
          map.putAll((Map<?, ?>) entries);
          return map;
        },
        null);
  }

  private static <T, V> TypeConversion optional(
      Class<T> type, Class<V> boxed, Function<T, Stream<V>> content, Function<V, T> wrap, T empty) {
    var form =
        new CarriedForm(
            containing(Optional.class, boxed),
            value -> content.apply(type.cast(value)).findAny(),
            value -> ((Optional<V>) value).map(wrap).orElse(empty),
            null);
    return new TypeConversion(type, false, false, declared -> form);
  }

  private static ResolvedType containing(Class<?> container, Class<?> element) {
    return new ResolvedType(container, List.of(new ResolvedType(element, List.of())));
  }

  private static List inOrder(Collection items) {
    if (items instanceof PriorityQueue || items instanceof PriorityBlockingQueue) {
      throw new IllegalArgumentException(
          "a priority queue would lose its order; register a TypeConversion that restores it");
    }
    return new ArrayList<>(items);
  }

  private static <T> T natural(T sorted, @Nullable Comparator order) {
    if (order != null && !order.equals(Comparator.naturalOrder())) {
      throw new IllegalArgumentException(
          "a sorted collection would lose its comparator; register a TypeConversion that restores"
              + " it");
    }
    return sorted;
  }

  private static Date toDate(Instant time) {
    if (!time.truncatedTo(ChronoUnit.MILLIS).equals(time)) {
      throw new IllegalArgumentException("expected a time in whole milliseconds");
    }
    return Date.from(time);
  }
}
