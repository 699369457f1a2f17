package io.actormesh.membership.secrets;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A credential file that is read on every use. While it is unusable, its last valid content remains
 * in use, and the failure is reported. Thread-safe.
 */
public final class ReloadingFile<T> {

  private static final Logger LOG = LoggerFactory.getLogger(ReloadingFile.class);

  /** The conversion of a file to its credentials. */
  @FunctionalInterface
  public interface Parser<T> {
    T parse(CredentialFile file) throws CredentialFileException;
  }

  private final String setting;
  private final Path path;
  private final Parser<T> parser;

  @GuardedBy("this") private @Nullable T lastValid;

  private volatile @Nullable String warning;

  /** Creates the source for the file that a setting names, without reading it. */
  public ReloadingFile(String setting, Path path, Parser<T> parser) {
    this.setting = setting;
    this.path = path;
    this.parser = parser;
  }

  /**
   * Returns the current or the last valid content. This method blocks.
   *
   * @throws CredentialFileException if the file has never been valid
   */
  public synchronized T read() throws CredentialFileException {
    try {
      T content = parser.parse(CredentialFile.read(path));
      lastValid = content;
      warning = null;
      return content;
    } catch (CredentialFileException e) {
      T previous = lastValid;
      if (previous == null) {
        throw e;
      }
      String message =
          "Failed to reload "
              + setting
              + ": "
              + e.problem()
              + ". The previous content remains in use, including credentials that you have removed.";
      if (!message.equals(warning)) {
        LOG.warn("{}", message);
      }
      warning = message;
      return previous;
    }
  }

  /** Reads the file, so that a failure is reported before the next use. This method blocks. */
  public void refresh() {
    try {
      var unused = read();
    } catch (CredentialFileException neverValid) {
      // Every use of the file reports this failure.
    }
  }

  /** Returns a sentence if the last reload has failed. */
  public Optional<String> warning() {
    return Optional.ofNullable(warning);
  }
}
