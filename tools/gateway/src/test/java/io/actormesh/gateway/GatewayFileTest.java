package io.actormesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  void ruleOfAnIncludedFileIsFound() throws IOException {
    Files.writeString(
        folder.resolve("rules.conf"),
        "\n\nactormesh.ingress.access.rules = [\n  # The API\n" + RULE + "\n]");

    assertThat(read("include \"rules\"\nactormesh.ingress.access.rules = [RULE]").discardedLists())
        .singleElement()
        .asString()
        .contains("rules.conf:5", "gateway.conf:3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "actormesh.ingress.access.rules = [RULE]\nactormesh.ingress.access.rules += RULE",
        "actormesh.ingress.access.rules = [\nRULE]\nactormesh.ingress.access.rules = ${actormesh.ingress.access.rules} [\nRULE]",
        "shared = [RULE]\nactormesh.ingress.access.rules = ${shared} [RULE]",
        "# actormesh.ingress.access.rules = [RULE]\nnote = \"\"\"a\n[{ b\"\"\"\nactormesh.ingress.access.rules = [RULE]",
        "actormesh.ingress.proxy += { matches = [\n{ path = /a }], respond = 404 }",
        "actormesh.external.a.endpoints = [{ address = \"a:1\" }]\nactormesh.external.a.endpoints = [{ address = \"b:1\" }]"
      })
  void listThatTakesEffectIsAccepted(String text) throws IOException {
    assertThat(read(text).discardedLists()).isEmpty();
  }

  @Test
  void ruleOutsideOfTheRootSectionFailsTheCheck() throws IOException {
    assertThatThrownBy(read("ingress.access.rules = [RULE]")::strictNode)
        .hasMessageContaining("Did you mean actormesh.ingress?");
  }
}
