package io.actormesh.samples.mcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.InstalledServers;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the MCP endpoint with the protocol's official TypeScript client. */
@Tag("release")
@Needs("node_http")
class McpClientTest {
  @ParameterizedTest
  @CsvSource({"auto, 2026-07-28", "legacy, 2025-11-25"})
  void listsAndCallsTools(String negotiation, String revision) {
    Path modules = InstalledServers.cache().resolve("node-http/node_modules");
    Prerequisites.require(Files.isDirectory(modules), "the MCP and tus clients for Node.js");

    try (MeshCluster mesh = McpHandlerTest.startMesh("")) {
      String output =
          Program.of("node", ModuleFiles.path("src/test/resources/mcp-client.js").toString())
              .arguments(mesh.uri("/mcp").toString(), negotiation)
              .env("NODE_PATH", modules.toString())
              .env("ASSISTANT_API_KEY", McpHandlerTest.ASSISTANT)
              .env("OPERATOR_API_KEY", McpHandlerTest.OPERATOR)
              .separateErrors()
              .run()
              .assertSuccess();

      assertThat(output.lines())
          .containsExactly(
              "help-desk speaks " + revision,
              "tickets_close: Closes a ticket.",
              "tickets_open: Opens a support ticket.",
              "tickets_search: Finds the open tickets whose title contains a text.",
              "the schema accepts a ticket: true, without an email address: false",
              "the assistant opens ticket 1",
              "the assistant closes it: error 403",
              "the operator closes it: ok",
              "the operator closes it again: error 404",
              "the operator purges: protocol error -32602");
    }
  }
}
