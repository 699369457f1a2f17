package io.actormesh.membership.formation;

import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.settings.CommonSettings;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Probes other nodes to determine whether they are members of a mesh, unjoined, absent or
 * unreachable.
 */
public final class NodeProbe {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** The connect timeout of the join check, which allows for a starved JVM on this side. */
  private static final Duration SLOW_CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** The time for which a reply counts. A node on a saturated machine can need 20 s. */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(60);

  /** Random text that is larger than a jumbo frame of 9,000 bytes, even if it is compressed. */
  private static final String PADDING = randomText(10_000);

  /**
   * Matches the messages with which C libraries report a nonexistent host name. Other messages
   * indicate a name server problem.
   */
  private static final Pattern NO_SUCH_NAME =
      Pattern.compile(": .*(not known|not resolve|No address)", Pattern.CASE_INSENSITIVE);

  private final Map<String, String> settings;
  private final CompatibilityExchange exchange;

  public NodeProbe(ActorSystem<?> system) {
    this.settings = CommonSettings.of(system.settings().config());
    this.exchange = new CompatibilityExchange(system);
  }

  /**
   * Probes a node. The stage never fails. It takes 60 s if the node accepts the connection but does
   * not reply.
   *
   * @param candidate this node's address to request a promise, or null to only query the node's
   *     state
   */
  CompletionStage<ProbeResult> probe(Address node, @Nullable String candidate) {
    return probe(node, CONNECT_TIMEOUT, candidate, null, null);
  }

  /**
   * Probes a member for {@link JoinCheck} or {@link LinkPortCheck}.
   *
   * @param link the address of this node's link port if the member should test it, or null
   */
  CompletionStage<ProbeResult> probeMember(Address node, boolean padded, @Nullable String link) {
    return probe(node, SLOW_CONNECT_TIMEOUT, null, padded ? PADDING : null, link);
  }

  private CompletionStage<ProbeResult> probe(
      Address node,
      Duration connectTimeout,
      @Nullable String candidate,
      @Nullable String padding,
      @Nullable String link) {
    return connect(node, connectTimeout)
        .handle(
            (connected, failure) ->
                failure == null ? NodeStatus.UNRESPONSIVE : statusAfterFailure(failure))
        .thenCompose(
            status ->
                status == NodeStatus.UNRESPONSIVE
                    ? exchange
                        .ask(node, candidate, padding, link, REPLY_TIMEOUT)
                        .handle(
                            (reply, failure) ->
                                reply == null ? ProbeResult.of(status) : toResult(reply))
                    : CompletableFuture.completedFuture(ProbeResult.of(status)));
  }

  /** Keeps a node with incompatible settings from becoming a guest or taking part in a recovery. */
  private ProbeResult toResult(Introductions.Introduced reply) {
    return reply.toProbeResult(CommonSettings.mismatches(reply.settings(), settings).isEmpty());
  }

  /** Requests the state of a node. Fails if the node is unreachable or does not reply. */
  public CompletionStage<Introductions.Introduced> queryState(Address node) {
    return connect(node, CONNECT_TIMEOUT).thenCompose(connected -> exchange.ask(node, null));
  }

  /**
   * Returns the node status implied by a connection failure. A nonexistent host name means that the
   * node is absent, as with a container that has not been started.
   */
  static NodeStatus statusAfterFailure(Throwable failure) {
    Throwable cause = StageFailures.unwrap(failure);
    boolean absent =
        cause instanceof ConnectException
            || (cause instanceof UnknownHostException
                && NO_SUCH_NAME.matcher(String.valueOf(cause.getMessage())).find());
    return absent ? NodeStatus.ABSENT : NodeStatus.UNREACHABLE;
  }

  private static CompletableFuture<Void> connect(Address node, Duration timeout) {
    CompletableFuture<Void> connected = new CompletableFuture<>();
    try {
      AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
      var unused =
          Timers.system()
              .orTimeout(connected, timeout)
              .whenComplete((done, failure) -> close(channel));
      channel.connect(
          new InetSocketAddress(
              InetAddress.getByName(node.getHost().orElseThrow()), node.getPort().orElseThrow()),
          connected,
          new ConnectHandler());
    } catch (IOException | RuntimeException e) {
      connected.completeExceptionally(e);
    }
    return connected;
  }

  private static String randomText(int entropyBytes) {
    byte[] bytes = new byte[entropyBytes];
    new SplittableRandom(0).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void close(AsynchronousSocketChannel channel) {
    try {
      channel.close();
    } catch (IOException e) {
      // The failure can be ignored, because the probe is already complete.
    }
  }

  private static final class ConnectHandler
      implements CompletionHandler<Void, CompletableFuture<Void>> {

    @Override
    public void completed(Void result, CompletableFuture<Void> connected) {
      connected.complete(null);
    }

    @Override
    public void failed(Throwable failure, CompletableFuture<Void> connected) {
      connected.completeExceptionally(failure);
    }
  }
}
