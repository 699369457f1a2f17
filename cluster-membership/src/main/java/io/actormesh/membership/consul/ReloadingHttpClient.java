package io.actormesh.membership.consul;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.tls.ClientFiles;
import io.actormesh.runtime.tls.ReloadingCredentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that is rebuilt when its certificate files change, because the TLS context of an
 * {@link HttpClient} cannot be replaced. The files are checked when the client is used, so there is
 * no background task to stop. This class is thread-safe.
 */
public final class ReloadingHttpClient {

  private final Supplier<HttpClient> latest;
  private final @Nullable ReloadingCredentials credentials;
  private final Duration interval;
  private final Executor reloadExecutor;
  private final InstantSource clock;
  private final AtomicLong lastCheckMillis;

  private ReloadingHttpClient(
      Supplier<HttpClient> latest,
      @Nullable ReloadingCredentials credentials,
      Duration interval,
      Executor reloadExecutor,
      InstantSource clock) {
    this.latest = latest;
    this.credentials = credentials;
    this.interval = interval;
    this.reloadExecutor = reloadExecutor;
    this.clock = clock;
    this.lastCheckMillis = new AtomicLong(clock.millis());
  }

  /**
   * Reads the files and creates the initial client.
   *
   * @param section the configuration section; used in error and log messages
   * @param builder supplies a builder that is fully configured except for TLS
   * @param reloadExecutor the executor that reloads the files
   * @throws MembershipException if a file is invalid
   */
  public static ReloadingHttpClient of(
      String section,
      ClientFiles files,
      Supplier<HttpClient.Builder> builder,
      Executor reloadExecutor) {
    InstantSource clock = InstantSource.system();
    if (files.isEmpty()) {
      HttpClient client = builder.get().build();
      return new ReloadingHttpClient(() -> client, null, Duration.ZERO, reloadExecutor, clock);
    }
    try {
      ReloadingCredentials credentials =
          ReloadingCredentials.load(
              section, files.files(), ReloadingCredentials.WARN_BEFORE, clock);
      return new ReloadingHttpClient(
          credentials.derived(each -> builder.get().sslContext(each.context()).build()),
          credentials,
          files.reloadInterval(),
          reloadExecutor,
          clock);
    } catch (TlsFileException e) {
      throw new MembershipException(
          section + "." + e.part().key() + ": " + e.problem() + ".", e.fix() + ".");
    }
  }

  /** Returns the client to use for the next request. */
  public HttpClient get() {
    if (credentials != null) {
      long now = clock.millis();
      long before = lastCheckMillis.get();
      if (now - before > interval.toMillis() && lastCheckMillis.compareAndSet(before, now)) {
        reloadExecutor.execute(credentials::refresh);
      }
    }
    return latest.get();
  }

  /** Returns warnings about failed reloads and expiring certificates, one sentence each. */
  public List<String> warnings() {
    return credentials == null ? List.of() : credentials.warnings();
  }
}
