package io.actormesh.meshctl;

import static io.actormesh.meshctl.TextFormats.printable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;

/** One run of {@code entities verify}, which requests pages until the verification has ended. */
final class EntityVerification {

  /** The attempts for each page after the first. They outlast a failover of the database. */
  private static final int MAX_ATTEMPTS = 30;

  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

  private final CommandContext context;
  private final AdminClient client;
  private final AdminRequest request;
  private final ArrayNode results = JsonNodeFactory.instance.arrayNode();
  private long equal;
  private long different;
  private long unverifiable;

  EntityVerification(CommandContext context, AdminRequest request) {
    this.context = context;
    this.client = context.newClient();
    this.request = request;
  }

  ExitStatus run() throws InterruptedException {
    String cursor = "";
    do {
      JsonNode page = fetch(cursor);
      equal += page.path("equal").asLong();
      page.path("results").forEach(this::onResult);
      context.shell().out().flush();
      cursor = page.path("cursor").asText();
    } while (!cursor.isEmpty());
    ObjectNode total = results.objectNode().put("equal", equal).set("results", results);
    context.show(total, json -> context.println(summary()));
    return different > 0 ? ExitStatus.PROBLEMS_FOUND : ExitStatus.SUCCESS;
  }

  private JsonNode fetch(String cursor) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        return client.execute(request.with("cursor", cursor)).body();
      } catch (CommandFailure failure) {
        if (cursor.isEmpty() || attempt == MAX_ATTEMPTS) {
          throw failure;
        }
        Thread.sleep(RETRY_DELAY.toMillis());
      }
    }
  }

  private void onResult(JsonNode result) {
    String outcome = result.path("outcome").asText();
    if (outcome.equals("unverifiable")) {
      unverifiable++;
    } else {
      different++;
    }
    if (context.isJsonOutput()) {
      results.add(result);
    } else {
      String key = result.path("key").asText();
      context.println(
          printable(key + ": " + outcome + ". " + result.path("detail").asText() + "."));
    }
  }

  private String summary() {
    return equal + different + unverifiable == 0
        ? "Found no snapshot that a recovery would use."
        : ("Entities with snapshots: " + equal + " equal, ")
            + (different + " different, " + unverifiable + " unverifiable.");
  }
}
