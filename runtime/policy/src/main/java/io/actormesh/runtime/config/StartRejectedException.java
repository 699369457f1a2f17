package io.actormesh.runtime.config;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a component that cannot start. The node reports it as a {@code StartException}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class StartRejectedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String summary;
  private final transient List<String> findings;

  public StartRejectedException(String summary, List<String> findings, @Nullable Throwable cause) {
    super(summary + " " + String.join(". ", findings), cause);
    this.summary = summary;
    this.findings = findings;
  }

  public String summary() {
    return summary;
  }

  public List<String> findings() {
    return findings;
  }
}
