package io.actormesh.spring.request;

import io.actormesh.runtime.node.ManagedNode;
import io.micrometer.context.ContextRegistry;
import java.security.Principal;
import java.util.function.Supplier;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

/**
 * Makes the current request of Spring WebFlux known to the mesh. Reactor's automatic context
 * propagation sets the thread-local variable whenever the request continues on another thread.
 */
public final class ReactiveRequests implements WebFilter, Ordered {

  private static final String KEY = WebRequest.class.getName();

  private final Supplier<ManagedNode> node;

  /** Creates the filter, and registers its thread-local variable. */
  public ReactiveRequests(Supplier<ManagedNode> node) {
    this.node = node;
    ContextRegistry.getInstance()
        .registerThreadLocalAccessor(KEY, SpringFramework.REACTIVE_REQUEST);
  }

  /** Returns whether Reactor propagates the request. */
  public static boolean isEffective() {
    return Hooks.isAutomaticContextPropagationEnabled();
  }

  /** Returns an order after that of Spring Security's filter, which is -100. */
  @Override
  public int getOrder() {
    return 0;
  }

  @Override
  public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
    WebRequestIds ids = WebRequestIds.of(exchange, node.get());
    return exchange
        .<Principal>getPrincipal()
        .map(principal -> new WebRequest(ids, principal))
        .defaultIfEmpty(new WebRequest(ids, null))
        .flatMap(
            request ->
                Mono.defer(() -> chain.filter(exchange))
                    .contextWrite(context -> context.put(KEY, request)));
  }
}
