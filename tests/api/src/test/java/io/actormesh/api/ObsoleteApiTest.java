package io.actormesh.api;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a program that uses superseded API compiles without warnings. */
class ObsoleteApiTest {

  /** The library of {@code ApiStatus}, on which applications do not depend. */
  private static final Pattern ANNOTATIONS = Pattern.compile("jetbrains.annotations");

  private static final String PROGRAM =
      """
      import io.actormesh.runtime.call.Baggage;
      import io.actormesh.runtime.call.CallContext;
      import io.actormesh.runtime.client.CallOptions;
      import io.actormesh.runtime.host.CallContexts;
      import io.actormesh.runtime.ingress.RouteOptions;
      import org.apache.pekko.actor.typed.ActorRef;

      class Program {
        void run(ActorRef<String> replyTo, RouteOptions route, Baggage b) {
          CallContext.current();
          CallContexts.of(replyTo);
          route.fileName("file", "name").fileType("file", "type");
          new CallOptions(null, null, null, null, null, 0, null, b, null, false, null);
          new CallOptions(null, null, null, null, null, 0, null, b, null, false, null, 0);
          new CallOptions(null, null, null, null, null, 0, null, b, null, false, null, 0, "k");
          new CallOptions(null, null, null, null, null, 0, null, b, null, false, null, 0, "k", "i");
        }
      }
      """;

  @ParameterizedTest(name = "with the annotation library: {0}")
  @ValueSource(booleans = {true, false})
  void compilesWithWarningsAsErrors(boolean withAnnotations, @TempDir Path folder)
      throws IOException {
    List<String> entries = List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    assertThat(entries).anyMatch(ANNOTATIONS.asPredicate());
    String classPath =
        entries.stream()
            .filter(entry -> Files.exists(Path.of(entry)))
            .filter(entry -> withAnnotations || !ANNOTATIONS.matcher(entry).find())
            .collect(joining(File.pathSeparator));
    Path source = Files.writeString(folder.resolve("Program.java"), PROGRAM);
    ByteArrayOutputStream output = new ByteArrayOutputStream();

    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(
                null,
                output,
                output,
                "-Xlint:all",
                "-Werror",
                "-proc:none",
                "-cp",
                classPath,
                source.toString());

    assertThat(output.toString(Charset.defaultCharset())).isEmpty();
    assertThat(status).isZero();
  }
}
