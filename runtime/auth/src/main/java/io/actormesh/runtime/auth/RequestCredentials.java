package io.actormesh.runtime.auth;

import org.jspecify.annotations.Nullable;

/**
 * The credentials in a request's headers. The values are secrets and must never be logged.
 *
 * @param apiKey the value of the API key header, or null if it is absent
 * @param authorization the value of the {@code Authorization} header, or null if it is absent
 * @param repeated whether either header occurred more than once
 */
public record RequestCredentials(
    @Nullable String apiKey, @Nullable String authorization, boolean repeated) {

  /** Returns a fixed string, so that the credentials are never revealed. */
  @Override
  public String toString() {
    return "credentials";
  }
}
