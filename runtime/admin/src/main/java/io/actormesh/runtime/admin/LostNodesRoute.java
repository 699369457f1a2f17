package io.actormesh.runtime.admin;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.StageFailures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.Query;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The admin API route that declares nodes permanently lost. */
final class LostNodesRoute {

  private static final Logger LOG = LoggerFactory.getLogger(LostNodesRoute.class);
  private static final String PATH = "/mesh/v1/nodes/lost";

  private final NodeRemoval removal;
  private final Executor executor;

  private record Result(List<String> nodes, boolean dryRun) {}

  LostNodesRoute(NodeRemoval removal, Executor executor) {
    this.removal = removal;
    this.executor = executor;
  }

  List<AdminRoute> routes() {
    return List.of(
        AdminRoute.of("POST", PATH, AdminRole.WRITE, (request, name) -> handle(request)));
  }

  private CompletionStage<HttpResponse> handle(HttpRequest request) {
    Set<String> nodes;
    boolean dryRun;
    try {
      Query query = QueryParameters.of(request, List.of("nodes", "confirm", "dryRun"));
      nodes = nodes(query);
      dryRun = isDryRun(query);
    } catch (IllegalArgumentException invalid) {
      return CompletableFuture.completedStage(
          JsonResponses.problem(FailureCode.BAD_REQUEST, 400, invalid.getMessage() + ".", PATH));
    }
    return removal
        .declareLost(nodes, dryRun)
        .handleAsync(
            (names, failure) -> failure == null ? success(names, dryRun) : problem(failure, dryRun),
            executor);
  }

  private static Set<String> nodes(Query query) {
    String text = String.join(",", query.getAll("nodes"));
    List<String> nodes = Stream.of(text.split(",", -1)).map(String::strip).toList();
    if (nodes.contains("") || text.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "nodes: '" + text + "' (expected: comma-separated node names or addresses)");
    }
    return new LinkedHashSet<>(nodes);
  }

  private static boolean isDryRun(Query query) {
    boolean dryRun = flag(query, "dryRun");
    if (dryRun == flag(query, "confirm")) {
      throw new IllegalArgumentException(
          "Specify either dryRun=true or confirm=true. If one of the nodes still runs behind a"
              + " network partition, singletons and entities will run twice");
    }
    return dryRun;
  }

  private static boolean flag(Query query, String name) {
    String text = query.get(name).isEmpty() ? "false" : String.join(",", query.getAll(name));
    if (!text.equals("true") && !text.equals("false")) {
      throw new IllegalArgumentException(name + ": '" + text + "' (expected: true or false)");
    }
    return text.equals("true");
  }

  private static HttpResponse success(List<String> names, boolean dryRun) {
    if (!dryRun) {
      LOG.warn("Declared nodes {} permanently lost as requested through the admin port", names);
    }
    return JsonResponses.json(dryRun ? 200 : 202, new Result(names, dryRun));
  }

  private static HttpResponse problem(Throwable failure, boolean dryRun) {
    Throwable cause = StageFailures.unwrap(failure);
    if (cause instanceof MembershipException refusal) {
      return JsonResponses.problem(
          FailureCode.BAD_REQUEST, 409, refusal.problem() + " " + refusal.fix(), PATH);
    }
    if (cause instanceof TimeoutException) {
      String outcome =
          dryRun ? "Nothing was changed." : "The nodes may have been declared lost anyway.";
      return JsonResponses.problem(
          FailureCode.DEADLINE, 504, "The request timed out. " + outcome, PATH);
    }
    throw new CompletionException(cause);
  }
}
