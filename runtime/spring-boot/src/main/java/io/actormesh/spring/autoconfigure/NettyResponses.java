package io.actormesh.spring.autoconfigure;

import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Closes Reactor Netty's connections after their current response, and rejects new requests, during
 * a shutdown. The graceful shutdown waits only for the requests that are in flight when it starts.
 * Under load, a connection can deliver another request before it is closed, and that request would
 * run without a response.
 */
final class NettyResponses extends ShutdownStep implements WebFilter, Ordered {

  private final ApplicationContext context;
  private volatile boolean draining;

  NettyResponses(ApplicationContext context) {
    // The graceful shutdown then waits for every accepted request.
    super(BEFORE_GRACEFUL_SHUTDOWN);
    this.context = context;
  }

  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE;
  }

  @Override
  public void start() {
    super.start();
    draining = false;
  }

  @Override
  void onStop() {
    // An application on another server can have Reactor Netty for its WebClient.
    draining =
        WebServers.of(context)
            .filter(server -> server.getClass().getSimpleName().equals("NettyWebServer"))
            .isPresent();
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    // A separate management server inherits this filter, but must keep answering probes.
    if (!context.equals(exchange.getApplicationContext())) {
      return chain.filter(exchange);
    }
    ServerHttpResponse response = exchange.getResponse();
    response.beforeCommit(
        () -> {
          if (draining
              && !"websocket".equalsIgnoreCase(exchange.getRequest().getHeaders().getUpgrade())) {
            response.getHeaders().set(HttpHeaders.CONNECTION, "close");
          }
          return Mono.empty();
        });
    if (draining) {
      response.setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
      return response.setComplete();
    }
    return chain.filter(exchange);
  }
}
