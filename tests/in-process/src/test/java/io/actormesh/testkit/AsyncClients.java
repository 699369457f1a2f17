package io.actormesh.testkit;

import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.protocol.ProtocolVersion;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpServer;

/**
 * Clients of other libraries that complete their stages on their own threads, and their servers.
 */
final class AsyncClients implements AutoCloseable {
  private static final String LOOPBACK = "127.0.0.1";

  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final LoopResources loop = LoopResources.create("async-clients", 1, true);
  private final DisposableServer httpServer =
      HttpServer.create()
          .host(LOOPBACK)
          .port(0)
          .runOn(loop)
          .handle((request, response) -> response.send())
          .bindNow();

  /** A Redis server that answers OK to every command. Each command starts with an asterisk. */
  private final DisposableServer redisServer =
      TcpServer.create()
          .host(LOOPBACK)
          .port(0)
          .runOn(loop)
          .handle(
              (in, out) ->
                  out.sendString(
                      in.receive()
                          .asString()
                          .map(text -> text.replaceAll("[^*]", "").replace("*", "+OK\r\n"))))
          .bindNow();

  private final URI uri = URI.create("http://" + LOOPBACK + ":" + httpServer.port() + "/");
  private final HttpClient jdkClient =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final RedisClient redisClient =
      RedisClient.create(RedisURI.create(LOOPBACK, redisServer.port()));
  private final RedisAsyncCommands<String, String> redis;

  AsyncClients() {
    redisClient.setOptions(ClientOptions.builder().protocolVersion(ProtocolVersion.RESP2).build());
    redis = redisClient.connect().async();
    // The first requests load many classes, which must not count against the deadline of a call.
    CompletableFuture.allOf(jdkHttp(), reactorNetty()).orTimeout(1, TimeUnit.MINUTES).join();
  }

  CompletableFuture<?> jdkHttp() {
    return jdkClient.sendAsync(
        HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding());
  }

  CompletableFuture<?> reactorNetty() {
    return reactor.netty.http.client.HttpClient.newConnection()
        .runOn(loop)
        .get()
        .uri(uri)
        .response()
        .toFuture();
  }

  CompletionStage<?> lettuce() {
    return redis.ping();
  }

  CompletionStage<String> resilience4jRetry(Supplier<CompletionStage<String>> attempt) {
    return Retry.of("test", RetryConfig.custom().waitDuration(Duration.ofMillis(1)).build())
        .executeCompletionStage(scheduler, attempt);
  }

  @Override
  public void close() {
    redisClient.shutdown();
    redisServer.disposeNow();
    httpServer.disposeNow();
    loop.dispose();
    scheduler.shutdownNow();
  }
}
