package io.actormesh.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a program with only the client's jars can use the contracts of the manual. */
class ClientContractsTest {

  private static final Path GUIDE = Path.of("../consumer/src/test/java/com/example/hello");

  /** A class of each jar that the client brings. */
  private static final List<String> CLIENT_CLASSES =
      List.of(
          "io.actormesh.client.MeshClient",
          "io.actormesh.runtime.codec.json.JsonMessages",
          "io.actormesh.runtime.contract.ServiceContract",
          "org.apache.pekko.Done",
          "org.apache.pekko.actor.typed.ActorRef",
          "org.apache.pekko.stream.javadsl.Source",
          "org.reactivestreams.Publisher",
          "scala.Option",
          "com.typesafe.config.Config",
          "com.fasterxml.jackson.annotation.JsonProperty",
          "com.fasterxml.jackson.core.JsonParser",
          "com.fasterxml.jackson.databind.ObjectMapper",
          "com.fasterxml.jackson.dataformat.cbor.CBORParser",
          "org.slf4j.Logger");

  private static URL location(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  private static void assertInitialize(URL program, List<String> classes) throws Exception {
    List<URL> jars = new ArrayList<>(List.of(program));
    for (String name : CLIENT_CLASSES) {
      jars.add(location(Class.forName(name)));
    }
    try (var client =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      for (String name : classes) {
        assertThatCode(() -> Class.forName(name, true, client)).as(name).doesNotThrowAnyException();
      }
    }
  }

  @Test
  void contractsOfTheSnippetsLoad() throws Exception {
    List<String> holders = new ArrayList<>();
    String prefix = getClass().getPackageName() + ".";
    for (Path file :
        JavaSnippetsTest.files(
            Path.of(location(getClass()).toURI()).resolve(prefix.replace('.', '/')), ".class")) {
      String name = prefix + file.getFileName().toString().replace(".class", "");
      if (List.of(Class.forName(name, false, getClass().getClassLoader()).getDeclaredFields())
          .stream()
          .anyMatch(field -> field.getName().equals("CONTRACT"))) {
        holders.add(name);
      }
    }

    // A contract of generated messages needs the gRPC module.
    holders.remove(GrpcSnippets.class.getName());
    assertThat(holders).contains(Counter.class.getName());
    assertInitialize(location(getClass()), holders);
  }

  @Test
  void contractsOfTheGuideLoad(@TempDir Path classes) throws Exception {
    List<String> names = List.of("Greeter", "Guest", "Reception", "Invitations");
    List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", classes.toString()));
    names.forEach(name -> arguments.add(GUIDE.resolve(name + ".java").toString()));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();

    assertInitialize(
        classes.toUri().toURL(), names.stream().map(name -> "com.example.hello." + name).toList());
  }

  @Test
  void noPageKeepsAContractInTheClassOfItsEntity() throws IOException {
    Pattern together =
        Pattern.compile(
            "DurableEntity\\.builder\\(CONTRACT|host\\((\\w+)\\.CONTRACT, .*storing.* \\1::new");
    for (Path page : JavaSnippetsTest.files(Path.of("../../docs"), ".md")) {
      assertThat(together.matcher(Files.readString(page)).results().map(match -> match.group()))
          .as(page.toString())
          .isEmpty();
    }
  }
}
