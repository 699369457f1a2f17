package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.ingress.HttpCaller;
import io.actormesh.runtime.ingress.HttpFailure;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.policy.SessionPolicy;
import io.actormesh.runtime.time.Timers;
import java.net.http.HttpHeaders;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies that a node provides to its ingress.
 *
 * @param loops the event loops that serve connections
 * @param node the name of the node; calls from the ingress have the caller name {@code
 *     ingress@<node>}
 * @param gateway the gateway for calling services
 * @param observer the observer that records request metrics
 * @param ticker the time source for deadlines, latencies and the checks of open streams
 * @param clock the wall clock for checking the validity of certificates and tokens
 * @param random the source of trace IDs and request IDs; must be thread-safe
 * @param baggage supplies the current names of the request headers to propagate with calls
 * @param sessions returns the sticky session policy for a service name
 * @param adminTokens authorizes the fault and explanation headers of clients that are not local
 * @param records writes the access log and creates spans; null if both are disabled
 * @param authenticator the application's authenticator, or null
 * @param errors the application's error responses, or null
 */
public record IngressWiring(
    LinkLoops loops,
    String node,
    CallGateway gateway,
    IngressObserver observer,
    Timers ticker,
    InstantSource clock,
    RandomGenerator random,
    Supplier<PropagatedNames> baggage,
    Function<String, SessionPolicy> sessions,
    AdminTokens adminTokens,
    @Nullable RequestRecords records,
    @Nullable Function<HttpHeaders, CompletionStage<Optional<HttpCaller>>> authenticator,
    @Nullable Function<HttpFailure, HttpResponse> errors,
    ApiDeclarations declarations) {}
