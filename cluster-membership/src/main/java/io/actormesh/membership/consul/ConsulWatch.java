package io.actormesh.membership.consul;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Follows the instances of one service with blocking queries. Only one lookup may be pending. */
public final class ConsulWatch {

  /**
   * The time after which Consul answers without a change. It bounds how long a dead connection goes
   * unnoticed.
   */
  private static final Duration WAIT = Duration.ofSeconds(10);

  /** Consul adds up to a sixteenth of the wait as jitter. */
  private static final Duration MAX_WAIT = WAIT.plus(WAIT.dividedBy(16));

  private final ConsulClient client;
  private final String service;

  /** The index of the latest result, or 0 if the next query must not block. */
  private volatile long index;

  public ConsulWatch(ConsulClient client, String service) {
    this.client = client;
    this.service = service;
  }

  /** Returns whether the next lookup waits for a change. */
  public boolean isWatching() {
    return index > 0;
  }

  /** Returns the instances. Fails in the same way as {@link ConsulClient#passingInstances}. */
  public CompletionStage<List<ConsulInstance>> lookUp() {
    long previous = index;
    index = 0;
    CompletionStage<HttpResponse<String>> query =
        previous == 0
            ? client.queryHealth(service, "", Duration.ZERO)
            : client.queryHealth(
                service, "index=" + previous + "&wait=" + WAIT.toSeconds() + "s&", MAX_WAIT);
    return query.thenCompose(
        response ->
            client
                .parseOrCheckAcl(service, response)
                .thenApply(
                    instances -> {
                      long received =
                          response.headers().firstValueAsLong("X-Consul-Index").orElse(0);
                      // The index goes backward after a snapshot has been restored.
                      index = received < previous ? 0 : received;
                      return instances;
                    }));
  }
}
