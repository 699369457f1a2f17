package io.actormesh.runtime.contract;

import static java.util.Map.entry;

import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.Buffer;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;

/** Suggested replacements for types that contracts do not support. */
final class TypeReplacements {
  private static final String USE_BYTE_ARRAY =
      "use byte[]; for large data, use a streamed argument or reply of type Source<byte[],"
          + " NotUsed>";
  private static final String REMOVE_COMPONENT =
      "remove the component; Done and NotUsed carry no data and are allowed only as a reply";
  private static final String SEND_RESULT = "wait for the result and send the value itself";

  /**
   * The suggested replacements, keyed by a supertype of the unsupported type. The first matching
   * entry is used.
   */
  static final List<Map.Entry<Class<?>, String>> BY_CLASS =
      List.of(
          entry(Throwable.class, "send an error record, or reply with StatusReply.error"),
          entry(Clock.class, "use java.time.Instant"),
          entry(Calendar.class, "use java.time.ZonedDateTime"),
          entry(TimeZone.class, "use java.time.ZoneId"),
          entry(TemporalAccessor.class, "use java.time.Instant, LocalDate or ZonedDateTime"),
          entry(TemporalAmount.class, "use java.time.Duration or Period"),
          entry(URL.class, "use java.net.URI, whose equals() does not perform DNS lookups"),
          entry(Path.class, "use a String; a file path is meaningful only on one machine"),
          entry(File.class, "use a String; a file path is meaningful only on one machine"),
          entry(InetAddress.class, "use a String, such as 192.0.2.1"),
          entry(InetSocketAddress.class, "use a String for the host and an int for the port"),
          entry(Pattern.class, "use a String and compile the pattern where it is needed"),
          entry(Class.class, "use an enum or a String that identifies the type"),
          entry(CharSequence.class, "use String"),
          entry(Reader.class, "use String"),
          entry(Number.class, "use a concrete number type, such as long or BigDecimal"),
          entry(Buffer.class, USE_BYTE_ARRAY),
          entry(InputStream.class, USE_BYTE_ARRAY),
          entry(OutputStream.class, "reply with byte[], or with Source<byte[], NotUsed>"),
          entry(Done.class, REMOVE_COMPONENT),
          entry(NotUsed.class, REMOVE_COMPONENT),
          entry(Void.class, "reply with org.apache.pekko.Done, which carries no data"),
          entry(CompletionStage.class, SEND_RESULT),
          entry(Future.class, SEND_RESULT),
          entry(Map.Entry.class, "use a record with a key and a value"),
          entry(Enum.class, "use a concrete enum type"));

  /**
   * The suggested replacements, keyed by class name, for types from modules and libraries that may
   * not be on the class path.
   */
  static final Map<String, String> BY_NAME = Map.of("java.sql.Time", "use java.time.LocalTime");

  private TypeReplacements() {}

  /** Returns a suggested replacement for the class, or empty if there is no specific suggestion. */
  static Optional<String> of(Class<?> type) {
    for (Class<?> current = type; current != null; current = current.getSuperclass()) {
      if (BY_NAME.containsKey(current.getName())) {
        return Optional.of(BY_NAME.get(current.getName()));
      }
    }
    return BY_CLASS.stream()
        .filter(entry -> entry.getKey().isAssignableFrom(type))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
