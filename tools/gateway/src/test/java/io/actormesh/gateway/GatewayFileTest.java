package io.actormesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GatewayFileTest {

  private static final String ROUTE = "actormesh.ingress.proxy = [{ prefix = /, respond = 204 }]\n";
  private static final String RULE = "{ deny = [anyone], routes = [\"/api/*\"] }";

  @TempDir Path folder;

  private GatewayFile read(String text) throws IOException {
    return GatewayFile.read(
        Files.writeString(folder.resolve("gateway.conf"), ROUTE + text.replace("RULE", RULE))
            .toFile());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "actormesh.ingress.access.rules = [RULE]\nactormesh.ingress.access.rules = [RULE]",
        "base = [RULE], actormesh.ingress.access.rules = ${base}\nactormesh.ingress.access.rules = [RULE]",
        "actormesh.ingress.access.rules = [RULE]\nactormesh.ingress.access = null",
        "actormesh { ingress { access.rules += RULE } }\nactormesh.ingress.access { rules = [] }",
        "actormesh.ingress { access { rules: [RULE] } } # [{\n\"actormesh\".ingress.access.rules = [RULE]"
      })
  void discardedRuleIsNamedWithBothLines(String text) throws IOException {
    GatewayFile file = read(text);

    assertThat(file.discardedLists())
        .singleElement()
        .asString()
        .contains("actormesh.ingress.access.rules", "gateway.conf:2", "gateway.conf:3");
    assertThatThrownBy(file::strictNode).hasMessageContaining("has no effect");
  }

  @Test
  void listOfOneRouteIsFoundOnTheSameLine() throws IOException {
    String route =
        "actormesh.ingress.proxy += { path = /a, respond = 404, response-headers.remove = [a], response-headers { remove = [b] } }";

    assertThat(read(route).discardedLists())
        .singleElement()
        .asString()
        .contains("proxy[].response-headers.remove");
  }

  @Test
  void defaultsOfAnIncludedFileCanBeOverridden() throws IOException {
    String lists =
        "actormesh { ingress.baggage = [a], external.a.endpoints = [{ address = \"a:1\" }] }";
    Files.writeString(
        folder.resolve("defaults.json"),
        "{ \"actormesh\": {\n \"ingress\"\n : { \"baggage\": [\"b\"] } } }");
    Files.writeString(folder.resolve("defaults.conf"), "\uFEFF" + lists);

    assertThat(read("include required(\"defaults\")\n" + lists).discardedLists()).isEmpty();
  }

  @Test
  void ruleOfAnIncludedFileIsFound() throws IOException {
    Files.writeString(
        folder.resolve("rules.conf"),
        "\n\nactormesh.ingress.access.rules = [\n  # The API\n" + RULE + "\n]");

    assertThat(read("include \"rules\"\nactormesh.ingress.access.rules = [RULE]").discardedLists())
        .singleElement()
        .asString()
        .contains("rules.conf:3", "gateway.conf:3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "actormesh.ingress.access.rules = [RULE]\nactormesh.ingress.access.rules += RULE",
        "actormesh.ingress.access.rules = [\nRULE]\nactormesh.ingress.access.rules = ${actormesh.ingress.access.rules} [\nRULE]",
        "shared = [RULE]\nactormesh.ingress.access.rules = ${shared} [RULE]",
        "# actormesh.ingress.access.rules = [RULE]\nnote = \"\"\"a\n[{ b\"\"\"\nactormesh.ingress.access.rules = [RULE]",
        "actormesh.ingress.proxy += { matches = [\n{ path = /a }], respond = 404 }",
        "actormesh.ingress.baggage = [a]\nactormesh.ingress.baggage = ${?NO_SUCH_VARIABLE}",
        "actormesh.ingress.baggage = []\nactormesh.ingress.baggage = [a]",
        "actormesh.ingress { proxy += { path = /a, hosts = [a], respond = 404 }, proxy += { path = /a, hosts = [b], respond = 404 } }"
      })
  void listThatTakesEffectIsAccepted(String text) throws IOException {
    assertThat(read(text).discardedLists()).isEmpty();
  }

  @Test
  void discardedAccessRuleStopsTheStart() throws IOException {
    GatewayFile file =
        read("actormesh.ingress.access.rules = [RULE]\nactormesh.ingress.access.rules = [RULE]");

    assertThatThrownBy(file::requireAccessRules).hasMessageContaining("access.rules");
  }

  @Test
  void ruleOutsideOfTheRootSectionFailsTheCheck() throws IOException {
    assertThatThrownBy(read("ingress.access.rules = [RULE]")::strictNode)
        .hasMessageContaining("Did you mean actormesh.ingress?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules = [", "include \"missing\""})
  void correctionOfANestedIncludeIsDetected(String invalid) throws IOException {
    Path nested =
        Files.writeString(
            Files.createDirectory(folder.resolve("sites")).resolve("a.conf"), invalid);
    Path file = Files.writeString(folder.resolve("gateway.conf"), "include \"sites/a.conf\"");
    WatchedFiles watched = new WatchedFiles();
    assertThatThrownBy(() -> GatewayFile.read(file.toFile(), watched::add))
        .isInstanceOf(ConfigException.class);
    assertThat(List.of(watched.poll(), watched.poll())).containsOnly(false);

    Files.writeString(
        invalid.contains("missing") ? nested.resolveSibling("missing.conf") : nested, "");

    assertThat(List.of(watched.poll(), watched.poll())).containsExactly(false, true);
  }

  @Test
  void certificatesOfSitesAreFound() throws IOException {
    assertThat(
            read("actormesh.ingress.tls.certificates += { certificate-file = a.pem, key-file = a.key }")
                .tlsFiles()
                .map(File::getName))
        .contains("a.pem", "a.key");
  }
}
