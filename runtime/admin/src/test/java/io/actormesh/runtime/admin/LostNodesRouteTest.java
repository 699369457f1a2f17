package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.MembershipException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostNodesRouteTest {

  private final Set<String> removed = new TreeSet<>();
  private final AdminRoute route =
      new LostNodesRoute(this::declareLost, Runnable::run).routes().get(0);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes=b,c,b&confirm=true           | 202 | b c | "dryRun" : false
          nodes=b&nodes=c&confirm=true       | 202 | b c | "dryRun" : false
          nodes=b&dryRun=true                | 200 | ''  | "dryRun" : true
          nodes=b                            | 400 | ''  | run twice
          nodes=b&confirm=true&dryRun=true   | 400 | ''  | either
          nodes=b&confirm=true&dryRun        | 400 | ''  | true or false
          nodes=b&confirm=true&dryrun=true   | 400 | ''  | Unknown query parameter
          nodes=b&confirm=true&confirm=false | 400 | ''  | true or false
          confirm=true                       | 400 | ''  | names or addresses
          nodes=b,&confirm=true              | 400 | ''  | names or addresses
          nodes=b%0Ac&confirm=true           | 400 | ''  | names or addresses
          nodes=alive&confirm=true           | 409 | ''  | The node responds. Drain it.
          nodes=slow&confirm=true            | 504 | ''  | may have been declared lost
          """)
  void removesNodesOnlyForValidConfirmedRequest(
      String query, int status, String nodes, String text) {
    HttpResponse response =
        route
            .handler()
            .handle(HttpRequest.POST(route.path() + "?" + query), "")
            .toCompletableFuture()
            .join();
    assertThat(response.status().intValue()).isEqualTo(status);
    assertThat(((HttpEntity.Strict) response.entity()).getData().utf8String()).contains(text);
    assertThat(String.join(" ", removed)).isEqualTo(nodes);
  }

  @Test
  void requiresWriteRole() {
    assertThat(route.role()).isEqualTo(AdminRole.WRITE);
    // The guard admits the dry run of a policy change with the read role.
    assertThat(PolicyRequests.isDryRun(HttpRequest.POST(route.path() + "?dryRun=true"))).isFalse();
  }

  private CompletionStage<List<String>> declareLost(Set<String> nodes, boolean dryRun) {
    if (nodes.contains("alive")) {
      return CompletableFuture.failedStage(
          new MembershipException("The node responds.", "Drain it."));
    }
    if (nodes.contains("slow")) {
      return CompletableFuture.failedStage(new TimeoutException());
    }
    if (!dryRun) {
      removed.addAll(nodes);
    }
    return CompletableFuture.completedStage(List.copyOf(nodes));
  }
}
