package io.actormesh.client;

import static io.actormesh.client.Outcomes.failure;
import static io.actormesh.client.Outcomes.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The retry rules, credentials and streams of the client, against scripted servers in virtual time.
 */
class MeshClientTest {
  public sealed interface Command {}

  public record Write(ActorRef<String> replyTo) implements Command {}

  public record Read(ActorRef<Row> replyTo) implements Command {}

  public record Pay(ActorRef<String> replyTo) implements Command {}

  public record Tail(ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  public record Upload(Source<Integer, NotUsed> rows, ActorRef<String> replyTo)
      implements Command {}

  public record Row(String name) {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("shop", Command.class)
          .operation(Read.class, operation -> operation.idempotent())
          .operation(Pay.class, operation -> operation.deduplicated(Duration.ofDays(1)))
          .build();
  private static final Duration BACKOFF = Duration.ofSeconds(3);
  private static final Duration SILENCE = Duration.ofSeconds(4);
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  private final HttpClient http = HttpClient.newHttpClient();
  private final ManualTimers time = new ManualTimers();
  private final ScriptedIngress a = new ScriptedIngress();
  private final ScriptedIngress b = new ScriptedIngress();
  private final HttpServiceClient<Command> one = client(MeshClient.builder(a.url()));
  private final HttpServiceClient<Command> two = client(MeshClient.builder(a.url(), b.url()));

  MeshClientTest() throws IOException {}

  private HttpServiceClient<Command> client(MeshClient.Builder builder) {
    return builder.httpClient(http).build(time).client(CONTRACT);
  }

  @AfterEach
  void stop() throws IOException {
    a.close();
    b.close();
  }

  @Test
  void builderRejectsSettingsThatWouldOmitTheToken() {
    var authenticating = HttpClient.newBuilder().authenticator(new Authenticator() {}).build();
    assertThatThrownBy(() -> MeshClient.builder(a.url()).httpClient(authenticating))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("Authenticator", "Proxy-Authorization");
    assertThatThrownBy(
            () -> MeshClient.builder(a.url()).token(() -> "t").header("Authorization", "x").build())
        .hasMessageContaining("Both token and the header Authorization");
  }

  @Test
  void proxyThatRefusesTunnelIsNamedInTheAdvice() throws Exception {
    var call = throughProxy("https").withDeadline(Duration.ofMillis(40)).ask(Write::new);
    a.next().respond(403, "", "Connection: close");
    assertThat(failure(call).advice()).contains("proxy").doesNotContain("ingress");
  }

  @Test
  void proxyThatRequiresAuthenticationFailsTheCallAsNotStarted() throws Exception {
    for (String scheme : List.of("http", "https")) {
      var call = throughProxy(scheme).ask(Write::new);
      a.next().respond(407, "", "Proxy-Authenticate: Basic realm=x", "Connection: close");
      MeshFailure failure = failure(call);
      assertThat(failure).hasMessageContainingAll("proxy", "407");
      assertThat(failure.advice()).contains("Proxy-Authorization");
      assertThat(failure.code()).isEqualTo(FailureCode.UNAUTHENTICATED);
      assertThat(failure.started()).isEqualTo(Started.NO);
    }
  }

  @Test
  void proxyCredentialsAreSentWithTheToken() throws Exception {
    var call = throughProxy("http").withHeader("Proxy-Authorization", "Basic dTpw").ask(Write::new);
    var request = a.next();
    assertThat(request.headers())
        .containsEntry("proxy-authorization", "Basic dTpw")
        .containsEntry("authorization", "Bearer t");
    request.reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
  }

  private HttpServiceClient<Command> throughProxy(String scheme) {
    var proxy = ProxySelector.of(new InetSocketAddress(a.address(), a.url().getPort()));
    return MeshClient.builder(URI.create(scheme + "://" + b.url().getAuthority()))
        .httpClient(HttpClient.newBuilder().proxy(proxy).build())
        .token(() -> "t")
        .build(time)
        .client(CONTRACT);
  }

  @Test
  void writeFailsOverFromARefusedConnection() throws Exception {
    // A bound socket that does not listen refuses connections, and keeps its port from other tests.
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(a.address(), 0));
      var call =
          client(
                  MeshClient.builder(
                      URI.create("http://127.0.0.1:" + closed.getLocalPort()), b.url()))
              .ask(Write::new);
      b.next().reply("\"ok\"");
      assertThat(reply(call)).isEqualTo("ok");
    }
  }

  @Test
  void writeFailsOverFromAnIngressThatNeverCompletesItsHandshake() throws Exception {
    var call =
        client(MeshClient.builder(URI.create("https://" + a.url().getAuthority()), b.url()))
            .ask(Write::new);
    time.runNext(SILENCE);
    b.next().reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
  }

  @Test
  void drainingIngressIsLeftImmediatelyAndAvoided() throws Exception {
    var call = two.ask(Write::new);
    a.next().fail(FailureCode.DRAINING, "no", "Retry-After: 1");
    b.next().reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
    var next = two.ask(Write::new);
    b.next().reply("\"next\"");
    assertThat(reply(next)).isEqualTo("next");
  }

  @Test
  void ingressThatClosesItsConnectionsIsAvoidedBeforeItStops() throws Exception {
    var call = two.ask(Write::new);
    a.next().respond(200, "\"ok\"", "Content-Type: application/json", "Connection: close");
    assertThat(reply(call)).isEqualTo("ok");
    var next = two.ask(Write::new);
    b.next().reply("\"next\"");
    assertThat(reply(next)).isEqualTo("next");
  }

  @Test
  void callsBeyondTheLimitWaitWithinTheirDeadlines() throws Exception {
    var token = new CompletableFuture<String>();
    var client = client(MeshClient.builder(a.url()).token(token::join));
    var active =
        Stream.generate(() -> client.ask(Write::new)).limit(Transport.MAX_ACTIVE_CALLS).toList();
    var impatient = client.withDeadline(Duration.ofSeconds(1)).ask(Write::new);
    time.runNext(BACKOFF);
    MeshFailure failure = failure(impatient);
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure).hasMessageContaining("256 other calls");
    var waiting = client.ask(Write::new);
    active.forEach(call -> call.cancel(false));
    token.complete("token");
    a.next().reply("\"ok\"");
    assertThat(reply(waiting)).isEqualTo("ok");
  }

  @Test
  void writeIsNotRepeatedAfterALostConnection() throws Exception {
    var call = two.ask(Write::new);
    a.next().socket().close();
    MeshFailure failure = failure(call);
    assertThat(failure.code()).isEqualTo(FailureCode.ENDPOINT_LOST);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    assertThat(failure.attempts()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {502, 503, 429, 404, 200, 303})
  void foreignResponseIsNeitherRepeatedNorQuoted(int status) throws Exception {
    var call = two.ask(Write::new);
    a.next().respond(status, "<html>secret</html>", "Location: " + b.url());
    MeshFailure failure = failure(call);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    assertThat(failure)
        .hasMessageContaining("HTTP status " + status)
        .hasMessageNotContaining("secret");
  }

  @Test
  void writeFailsOverFromARedirectThatHasNotRunIt() throws Exception {
    var call = two.ask(Write::new);
    a.next().respond(308, "", "Location: " + a.url() + "/moved");
    b.next().reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
  }

  @Test
  void deduplicatedCallKeepsItsKeyAndReportsAllAttempts() throws Exception {
    var call = two.ask(Pay::new);
    var first = a.next();
    first.socket().close();
    var second = b.next();
    second.fail(FailureCode.FORBIDDEN, "no");
    MeshFailure failure = failure(call);
    assertThat(second.headers().get("idempotency-key"))
        .isNotNull()
        .isEqualTo(first.headers().get("idempotency-key"));
    assertThat(failure.code()).isEqualTo(FailureCode.FORBIDDEN);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    var unused = two.ask(Pay::new);
    assertThat(b.next().headers().get("idempotency-key"))
        .isNotEqualTo(first.headers().get("idempotency-key"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Retry-After: 2",
        "Date: Mon, 04 Jan 2027 10:00:00 GMT\r\nRetry-After: Mon, 04 Jan 2027 10:00:02 GMT"
      })
  void rateLimitDelaysAllUrlsUnlessTheDeadlineIsTooClose(String header) throws Exception {
    var call = two.ask(Write::new);
    a.next().fail(FailureCode.RATE_LIMIT, "no", header);
    assertThat(time.runNext(BACKOFF)).isGreaterThan(Duration.ofSeconds(2));
    var second = a.next();
    assertThat(second.headers().get("mesh-deadline")).matches("7\\d{3}ms");
    second.fail(FailureCode.RATE_LIMIT, "no", "Retry-After: 9");
    MeshFailure failure = failure(call);
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure.retryAfter()).contains(Duration.ofSeconds(9));
  }

  @Test
  void idempotentCallAlsoAsksAnotherIngressIfOneIsSilent() throws Exception {
    var call = two.ask(Read::new);
    var silent = a.next();
    time.runNext(SILENCE);
    b.next().reply("{\"added\":{\"in\":[2]},\"name\":\"tea\"}");
    assertThat(reply(call)).isEqualTo(new Row("tea"));
    silent.awaitClose();
  }

  @Test
  void slowCallIsNotAbandonedForItsHedge() throws Exception {
    var call = two.ask(Pay::new);
    var slow = a.next();
    time.runNext(SILENCE);
    b.next().fail(FailureCode.IDEMPOTENCY_KEY_IN_USE, "maybe");
    slow.reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
  }

  @Test
  void writeToASilentIngressEndsAtItsDeadlineAndTheNextAvoidsIt() throws Exception {
    var call = two.ask(Write::new);
    var silent = a.next();
    time.runNext(SILENCE);
    time.runNext(DEADLINE);
    MeshFailure failure = failure(call);
    assertThat(failure.code()).isEqualTo(FailureCode.DEADLINE);
    assertThat(failure.started()).isEqualTo(Started.MAYBE);
    silent.awaitClose();
    var next = two.ask(Write::new);
    b.next().reply("\"next\"");
    assertThat(reply(next)).isEqualTo("next");
  }

  @Test
  void cancelingAbortsTheRequest() throws Exception {
    var call = one.ask(Write::new);
    var request = a.next();
    call.cancel(false);
    request.awaitClose();
  }

  @Test
  void expiredTokenIsRenewedOnceAndNeverQuoted() throws Exception {
    var count = new AtomicInteger();
    var call =
        client(MeshClient.builder(a.url()).token(() -> "secret" + count.incrementAndGet()))
            .ask(Write::new);
    a.next().fail(FailureCode.EXPIRED_CREDENTIALS, "no");
    var second = a.next();
    assertThat(second.headers()).containsEntry("authorization", "Bearer secret2");
    second.respond(
        401, "{\"code\":\"MESH-EXPIRED-CREDENTIALS\",\"started\":\"no\",\"detail\":\"secret2\"}");
    assertThat(failure(call))
        .hasMessageStartingWith("MESH-EXPIRED")
        .hasMessageNotContaining("secret");
    assertThat(
            failure(client(MeshClient.builder(a.url()).token(() -> "secret\nx")).ask(Write::new)))
        .hasMessageContaining("Invalid token")
        .hasMessageNotContaining("secret");
  }

  @Test
  void failingTokenSupplierIsRetried() throws Exception {
    var count = new AtomicInteger();
    var call =
        client(
                MeshClient.builder(a.url(), b.url())
                    .token(
                        () -> {
                          if (count.incrementAndGet() < 3) {
                            throw new IllegalStateException("down");
                          }
                          return "token";
                        }))
            .ask(Write::new);
    time.runNext(BACKOFF);
    time.runNext(BACKOFF);
    a.next().reply("\"ok\"");
    assertThat(reply(call)).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void exceptionOfTheTokenSupplierIsTheCause(boolean blockedAtDeadline) throws Exception {
    var down = new IllegalStateException("down");
    var calls = new CountDownLatch(2);
    var token = new CompletableFuture<String>();
    var client =
        client(
            MeshClient.builder(a.url())
                .token(
                    () -> {
                      calls.countDown();
                      if (calls.getCount() > 0) {
                        throw down;
                      }
                      return token.join();
                    }));
    // The first backoff takes at least 50 ms, so the short deadline leaves no time for a retry.
    var call =
        client.withDeadline(blockedAtDeadline ? DEADLINE : Duration.ofMillis(60)).ask(Write::new);
    if (blockedAtDeadline) {
      time.runNext(BACKOFF);
      assertThat(calls.await(60, TimeUnit.SECONDS)).isTrue();
      time.runNext(DEADLINE);
    }
    MeshFailure failure = failure(call);
    token.complete("late");
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure.getCause()).isSameAs(down);
    assertThat(failure)
        .hasMessageContaining("The token supplier failed")
        .hasMessageNotContainingAny("Tried", "API key");
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 301, 404, 500})
  void urlOfAnotherServerIsAvoidedAfterAWrite(int status) throws Exception {
    var call = two.ask(Write::new);
    a.next().respond(status, "<html>");
    assertThat(failure(call))
        .hasMessageContaining(a.url() + " returned")
        .hasMessageNotContaining(failure(call).code().fix());
    var next = two.ask(Write::new);
    b.next().reply("\"next\"");
    assertThat(reply(next)).isEqualTo("next");
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 301, 404})
  void repeatableCallTriesEachUrlOfAnotherServerOnce(int status) throws Exception {
    var call = two.ask(Pay::new);
    a.next().respond(status, "<html>");
    b.next().respond(status, "<html>");
    assertThat(failure(call).attempts()).hasSize(2);
  }

  @Test
  void callFailsOnceEveryCertificateIsInvalid() throws Exception {
    // The selector fails each connection before it exists, as a handshake would, but without keys.
    var untrusted =
        new ProxySelector() {
          @Override
          public List<Proxy> select(URI url) {
            throw new IllegalStateException(new CertificateException("untrusted"));
          }

          @Override
          public void connectFailed(URI url, SocketAddress address, IOException error) {}
        };
    var mesh =
        MeshClient.builder(a.url(), b.url())
            .httpClient(HttpClient.newBuilder().proxy(untrusted).build())
            .build(time);
    MeshFailure failure = failure(mesh.client(CONTRACT).ask(Write::new));
    assertThat(failure.started()).isEqualTo(Started.NO);
    assertThat(failure.attempts()).hasSize(2);
    assertThat(failure).hasMessageContainingAll("untrusted", "httpClient");
  }

  @Test
  void refusedConnectionNamesTheUrlInsteadOfTheEndpoints() throws Exception {
    try (Socket closed = new Socket()) {
      closed.bind(new InetSocketAddress(a.address(), 0));
      var url = URI.create("http://127.0.0.1:" + closed.getLocalPort());
      var call =
          client(MeshClient.builder(url)).withDeadline(Duration.ofMillis(60)).ask(Write::new);
      assertThat(failure(call))
          .hasMessageContainingAll("connect to " + url, "host and port")
          .hasMessageNotContaining("/mesh/v1");
    }
  }

  @Test
  void oversizedStringIsNotBlamedOnTheContract() {
    var replies =
        new Replies(
            "shop",
            CONTRACT.operationOf(new Write(PlaceholderRef.INSTANCE.unsafeUpcast())),
            new JsonMessages(),
            null);
    byte[] json = new byte[20_000_003];
    Arrays.fill(json, (byte) 'x');
    json[0] = '"';
    json[json.length - 1] = '"';
    assertThatThrownBy(() -> replies.decode(json))
        .hasMessageContainingAll("20000000", "smaller value")
        .hasMessageNotContaining("versions");
  }

  @Test
  @SuppressWarnings("NullAway") // Passes null deliberately.
  void invalidArgumentsAreNamed() {
    assertThatThrownBy(() -> MeshClient.builder(a.url(), URI.create("http://me:secret@b?secret")))
        .hasMessageContaining("URL: http://***@b?*** (");
    assertThatThrownBy(() -> one.withIdempotencyKey("1-Überweisung"))
        .hasMessageContaining("U+00DC at index 2");
    assertThatThrownBy(() -> one.withHeader("Accept-Encoding", "gzip"))
        .hasMessageContaining("Omit it");
    assertThatThrownBy(() -> one.withIdempotencyKey(null)).hasMessage("key");
    assertThatThrownBy(() -> one.forKey(null)).hasMessage("key");
  }

  @Test
  void deadlineCoversABlockedTokenSupplier() throws Exception {
    var token = new CompletableFuture<String>();
    var call = client(MeshClient.builder(a.url()).token(token::join)).ask(Write::new);
    time.runNext(DEADLINE);
    assertThat(failure(call).started()).isEqualTo(Started.NO);
    token.complete("late");
  }

  @Test
  void unrelatedObjectIsNotAReply() throws Exception {
    var call = one.ask(Read::new);
    a.next().reply("{\"message\":\"failed\"}");
    assertThat(failure(call).code()).isEqualTo(FailureCode.REPLY_NOT_READABLE);
  }

  @Test
  void unknownCodeOfANewerServerKeepsItsOutcome() throws Exception {
    var call = one.ask(Write::new);
    a.next()
        .respond(409, "{\"code\":\"MESH-NEW\",\"status\":409,\"started\":\"yes\",\"more\":[{}]}");
    assertThat(failure(call))
        .hasMessageContaining("MESH-NEW")
        .extracting(MeshFailure::started)
        .isEqualTo(Started.YES);
  }

  @Test
  void currentTraceIsPropagatedUnlessTheCallerSuppliesOne() throws Exception {
    var span =
        SpanContext.create(
            "1".repeat(32), "2".repeat(16), TraceFlags.getSampled(), TraceState.getDefault());
    Context.root()
        .with(Span.wrap(span))
        .wrap(
            (Callable<?>)
                () -> {
                  var unused = one.ask(Write::new);
                  assertThat(a.next().headers())
                      .containsEntry(
                          "traceparent",
                          "00-" + span.getTraceId() + "-" + span.getSpanId() + "-01");
                  unused = one.withHeader("TraceParent", "own").ask(Write::new);
                  return assertThat(a.next().headers()).containsEntry("traceparent", "own");
                })
        .call();
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "partial line", "unframed", "silent"})
  void cutStreamNeverLooksComplete(String cut) throws Exception {
    var call = one.ask(Tail::new);
    var request = a.next();
    if (cut.equals("unframed")) {
      request.write(
          "HTTP/1.1 200 X\r\nConnection: close\r\nContent-Type: application/x-ndjson\r\n\r\n1\n2\n");
    } else {
      request.startStream("1\n\n2\n" + (cut.equals("partial line") ? "3" : ""));
    }
    var elements = MeshClient.toStream(reply(call)).iterator();
    assertThat(List.of(elements.next(), elements.next())).containsExactly(1, 2);
    var rest = CompletableFuture.supplyAsync(elements::hasNext, Transport.EXECUTOR);
    switch (cut) {
      case "partial line" -> request.chunk("");
      case "silent" -> time.runNext(Duration.ofMinutes(1));
      default -> request.socket().close();
    }
    assertThatThrownBy(() -> reply(rest)).hasMessageContaining("cut off");
  }

  @Test
  void closingAStreamCancelsIt() throws Exception {
    var call = one.ask(Tail::new);
    var request = a.next();
    request.startStream("1\n2\n");
    var source = reply(call);
    assertThatThrownBy(() -> MeshClient.toStream(source.take(1)))
        .hasMessageContaining("without further operators");
    try (var stream = MeshClient.toStream(source)) {
      assertThat(stream.findFirst()).contains(1);
    }
    request.awaitClose();
    assertThatThrownBy(() -> MeshClient.toStream(source)).hasMessageContaining("only once");
  }

  @Test
  void bodyIsSentAtMostOnce() {
    var body = new OneShotBody(new byte[] {1});
    List<CompletableFuture<byte[]>> reads = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      var sink = HttpResponse.BodySubscribers.ofByteArray();
      body.subscribe(
          new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
              sink.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer bytes) {
              sink.onNext(List.of(bytes));
            }

            @Override
            public void onError(Throwable error) {
              sink.onError(error);
            }

            @Override
            public void onComplete() {
              sink.onComplete();
            }
          });
      reads.add(sink.getBody().toCompletableFuture());
    }
    assertThat(reads.get(0).join()).containsExactly(1);
    assertThatThrownBy(reads.get(1)::join).hasMessageContaining("must not be sent again");
  }

  @Test
  void misuseIsRefusedWithoutQuotingCredentials() {
    assertThatThrownBy(() -> MeshClient.builder()).hasMessageContaining("one or more URLs");
    assertThatThrownBy(() -> MeshClient.builder(URI.create("http://me:secret@127.0.0.1")))
        .hasMessageNotContaining("secret");
    assertThatThrownBy(
            () ->
                MeshClient.builder(a.url())
                    .httpClient(
                        HttpClient.newBuilder()
                            .followRedirects(HttpClient.Redirect.NORMAL)
                            .build()))
        .hasMessageContaining("NEVER");
    assertThatThrownBy(() -> one.withHeader("X-API-Key", "secret\n"))
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> one.withHeader("Idempotency-Key", "k"))
        .hasMessageContaining("withIdempotencyKey");
    assertThatThrownBy(() -> one.forKey("..")).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> one.ask(Upload::new, Source.single(1)))
        .hasMessageContaining("streamed argument");
  }

  @Test
  void damagedProblemDocumentsNeverThrow() {
    byte[] valid =
        "{\"code\":\"MESH-BAD-REQUEST\",\"status\":400,\"detail\":\"ä\",\"started\":\"no\",\"errors\":[{\"field\":\"a\",\"message\":\"b\"}],\"limit\":{\"name\":\"n\",\"value\":1},\"error\":\"e\",\"data\":{}}"
            .getBytes(UTF_8);
    var replies = new Replies("shop", CONTRACT.operations().get(0), new JsonMessages(), null);
    var random = new SplittableRandom(1);
    for (int i = 0; i < 1000; i++) {
      byte[] damaged =
          Arrays.copyOf(valid, i % 2 == 0 ? valid.length : 1 + random.nextInt(valid.length));
      damaged[random.nextInt(damaged.length)] = valid[random.nextInt(valid.length)];
      replies
          .problem(ProblemJson.of(damaged), null)
          .ifPresent(failure -> assertThat(failure.service()).isEqualTo("shop"));
    }
  }
}
