package io.actormesh.samples.mcp;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;

/** A node that serves three operations of a help desk as MCP tools. */
public final class McpApp {
  private static final String CONFIG =
      """
      actormesh.services.tickets {
        access.rules = [{ deny = ["identity:assistant"], operations = [close, purge] }]
      }
      actormesh.ingress {
        auth.required = on
        auth.api-keys.keys {
          assistant.environment = ASSISTANT_API_KEY
          operator.environment = OPERATOR_API_KEY
        }
      }
      """;

  private McpApp() {}

  public static void main(String[] args) {
    MeshNode node = declare(MeshNode.builder()).start();
    System.out.println("Connect to http://localhost:" + node.httpPort().orElseThrow() + "/mcp");
  }

  static MeshNodeBuilder declare(MeshNodeBuilder node) {
    var tools = new OperationTools("tickets/open", "tickets/search", "tickets/close");
    return node.config(ConfigFactory.parseString(CONFIG))
        .hostWith(Tickets.CONTRACT, Tickets::create)
        .expose(Tickets.CONTRACT, http -> http.status(Tickets.NoSuchTicket.class, 404))
        .route("POST /mcp", new McpHandler("help-desk", "1.0.0", tools));
  }
}
