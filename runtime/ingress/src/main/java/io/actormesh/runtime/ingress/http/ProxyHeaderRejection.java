package io.actormesh.runtime.ingress.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import io.actormesh.runtime.ingress.problem.ProblemJson;
import io.actormesh.runtime.time.LogThrottle;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rejects PROXY protocol headers from peers that are not trusted proxies. Thread-safe. */
public final class ProxyHeaderRejection {

  private static final Logger LOG = LoggerFactory.getLogger(ProxyHeaderRejection.class);

  private final Ticker ticker;
  private final LogThrottle logLimiter;

  public ProxyHeaderRejection(Ticker ticker) {
    this.ticker = ticker;
    this.logLimiter = LogThrottle.oncePerMinute(ticker.nowNanos());
  }

  /**
   * Logs the rejection, sends the peer a cleartext 400 response that explains it, and closes the
   * connection.
   */
  void reject(Channel channel, InetAddress peer) {
    String detail =
        peer.getHostAddress()
            + " sent a PROXY protocol header, but is not a trusted proxy. Add it to"
            + " actormesh.ingress.trusted-proxies, or disable the PROXY protocol on that peer.";
    if (logLimiter.isDue(ticker.nowNanos())) {
      LOG.warn("{}", detail);
    }
    byte[] body = ProblemJson.write(ProblemDetails.of(FailureCode.BAD_REQUEST, detail), "none");
    String head =
        "HTTP/1.1 400 Bad Request\r\nConnection: close\r\n"
            + "Content-Type: application/problem+json\r\nContent-Length: "
            + body.length
            + "\r\n\r\n";
    channel
        .writeAndFlush(Unpooled.wrappedBuffer(head.getBytes(StandardCharsets.US_ASCII), body))
        .addListener(written -> LingeringClose.start(channel));
  }
}
