package io.actormesh.runtime.ingress.application;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The dependencies that all requests to the application's routes share.
 *
 * @param plain whether the routes are plain handlers instead of Pekko HTTP routes
 * @param dispatcher the threads that run the routes, which the application may block
 */
record RouteEnvironment(
    ActorSystem<?> system,
    boolean plain,
    Executor dispatcher,
    IngressSettings settings,
    Ticker ticker,
    RouteResponses responses,
    RouteFailures failures) {}
