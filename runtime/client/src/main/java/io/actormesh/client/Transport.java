package io.actormesh.client;

import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state that all calls of a {@link MeshClient} share. Thread-safe. */
final class Transport {

  /** Runs token suppliers and the callbacks of futures, both of which may block. */
  static final Executor EXECUTOR =
      Executors.newCachedThreadPool(Threads.daemonFactory("actormesh-client"));

  /** Each call needs a connection, and the ingress resets connections that arrive in a flood. */
  static final int MAX_ACTIVE_CALLS = 256;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  final JsonMessages json = new JsonMessages();
  final HttpClient http;
  final @Nullable Supplier<String> tokens;
  final Timers timers;

  /**
   * The longest {@code Mesh-Deadline} that the ingress accepts, once it has rejected a longer one.
   */
  volatile long maxDeadlineMillis = Long.MAX_VALUE;

  private final List<String> urls = new ArrayList<>();
  private final Set<HttpCall> waiting = new LinkedHashSet<>();
  private int active;

  Transport(
      List<URI> urls, @Nullable HttpClient http, @Nullable Supplier<String> tokens, Timers timers) {
    urls.stream()
        .map(url -> url.toString().replaceFirst("/+$", ""))
        .distinct()
        .forEach(this.urls::add);
    this.http =
        http != null
            ? http
            : HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).executor(EXECUTOR).build();
    this.tokens = tokens;
    this.timers = timers;
  }

  /** Returns whether a call may begin now. Otherwise it begins when an active call has ended. */
  synchronized boolean admit(HttpCall call) {
    if (active == MAX_ACTIVE_CALLS) {
      waiting.add(call);
      return false;
    }
    active++;
    return true;
  }

  /** Removes a waiting or active call. Must be called once for each call. */
  synchronized void release(HttpCall call) {
    if (waiting.isEmpty()) {
      active--;
    } else if (!waiting.remove(call)) {
      HttpCall next = waiting.iterator().next();
      waiting.remove(next);
      EXECUTOR.execute(next::begin);
    }
  }

  /** Returns the URLs in order of preference: the one that failed most recently is the last. */
  synchronized List<String> urls() {
    return List.copyOf(urls);
  }

  synchronized void demote(String url) {
    urls.remove(url);
    urls.add(url);
  }
}
