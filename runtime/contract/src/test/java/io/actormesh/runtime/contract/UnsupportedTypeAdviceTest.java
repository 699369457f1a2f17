package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.File;
import java.io.InputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.URL;
import java.nio.file.Path;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Verifies that each unsupported JDK type in a message is reported with a suitable replacement. */
@SuppressWarnings({"ArrayRecordComponent", "rawtypes"})
class UnsupportedTypeAdviceTest {
  sealed interface Command {}

  record Message(
      URL url,
      Path path,
      File file,
      InetAddress address,
      Pattern pattern,
      Class<?> type,
      Class raw,
      ActorRef<Object> replyTo,
      Serializable anything,
      Exception thrown,
      CharSequence text,
      Number number,
      Calendar calendar,
      TimeZone zone,
      Temporal temporal,
      Iterable<String> collection,
      Map<URL, String> byUrl,
      Map<byte[], String> byBytes,
      Map.Entry<String, String> entry,
      InputStream stream,
      Done done,
      Function<String, String> function,
      Supplier<? extends Number> supplier,
      CompletableFuture<String> later,
      Thread thread,
      Own own)
      implements Command {}

  static final class Own extends Thread {}

  @Test
  void everyUnsupportedTypeHasSpecificAdvice() {
    ContractException thrown =
        catchThrowableOfType(ContractException.class, () -> ServiceContract.of("a", Command.class));
    Map<String, String> advice =
        thrown.findings().stream()
            .collect(
                Collectors.toMap(
                    finding -> finding.where().replace("Message.", ""),
                    ContractException.Finding::fix));

    assertThat(advice)
        .containsOnlyKeys(
            List.of(Message.class.getRecordComponents()).stream()
                .map(component -> component.getName())
                .toList())
        .hasEntrySatisfying("url", fix -> assertThat(fix).startsWith("use java.net.URI"))
        .hasEntrySatisfying("path", fix -> assertThat(fix).startsWith("use a String; a file path"))
        .hasEntrySatisfying(
            "pattern", fix -> assertThat(fix).startsWith("use a String and compile"))
        .hasEntrySatisfying("type", fix -> assertThat(fix).startsWith("use an enum or a String"))
        .hasEntrySatisfying("raw", fix -> assertThat(fix).startsWith("use an enum or a String"))
        .hasEntrySatisfying("anything", fix -> assertThat(fix).startsWith("use a concrete record"))
        .hasEntrySatisfying(
            "text", fix -> assertThat(fix).startsWith("use String; or add converting("))
        .hasEntrySatisfying("byUrl", fix -> assertThat(fix).startsWith("use java.net.URI"))
        .hasEntrySatisfying("entry", fix -> assertThat(fix).startsWith("use a record with a key"))
        .hasEntrySatisfying("thread", fix -> assertThat(fix).startsWith("add converting("))
        .hasEntrySatisfying("own", fix -> assertThat(fix).startsWith("add converting("))
        .hasEntrySatisfying("byBytes", fix -> assertThat(fix).contains("text form"))
        .hasEntrySatisfying("address", fix -> assertThat(fix).startsWith("use a String"))
        .hasEntrySatisfying("stream", fix -> assertThat(fix).startsWith("use byte[]"))
        .hasEntrySatisfying(
            "function", fix -> assertThat(fix).startsWith("functions cannot be serialized"))
        .hasEntrySatisfying(
            "supplier", fix -> assertThat(fix).startsWith("functions cannot be serialized"));
  }
}
