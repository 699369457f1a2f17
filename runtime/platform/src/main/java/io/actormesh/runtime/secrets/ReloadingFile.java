package io.actormesh.runtime.secrets;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A credential file that is read on every use. Thread-safe.
 *
 * <p>While the file is unusable, the failure is reported, and only the lines of its last valid
 * version that it still contains are in use. A mistake in one line therefore cannot keep a removed
 * credential alive. If the parser rejects those lines, as it does if the only password is missing,
 * the previous content remains in use.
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

  @GuardedBy("this") private List<CredentialFile.Line> lastValidLines = List.of();

  private volatile @Nullable String warning;

  /** Creates the source for the file that a setting names, without reading it. */
  public ReloadingFile(String setting, Path path, Parser<T> parser) {
    this.setting = setting;
    this.path = path;
    this.parser = parser;
  }

  /**
   * Returns the current content or, while the file is invalid, the previously valid lines that it
   * still contains. This method blocks.
   *
   * @throws CredentialFileException if the file has never been valid
   */
  public synchronized T read() throws CredentialFileException {
    List<CredentialFile.Line> lines = List.of();
    try {
      CredentialFile file = CredentialFile.read(path);
      lines = file.lines();
      T content = parser.parse(file);
      lastValid = content;
      lastValidLines = lines;
      warning = null;
      return content;
    } catch (CredentialFileException e) {
      T previous = lastValid;
      if (previous == null) {
        throw e;
      }
      Optional<T> remaining = parseRemaining(lines);
      report(
          e,
          remaining.isPresent()
              ? "Only the previous credentials that the file still contains remain in use."
              : "The previous content remains in use.");
      T content = remaining.orElse(previous);
      lastValid = content;
      return content;
    }
  }

  /** Parses the lines of the last valid version that are among the current lines. */
  @GuardedBy("this") private Optional<T> parseRemaining(List<CredentialFile.Line> current) {
    Set<List<String>> present = current.stream().map(CredentialFile.Line::fields).collect(toSet());
    String remaining =
        lastValidLines.stream()
            .filter(line -> present.contains(line.fields()))
            .map(CredentialFile.Line::text)
            .collect(joining("\n"));
    try {
      return Optional.of(parser.parse(new CredentialFile(path, remaining)));
    } catch (CredentialFileException incomplete) {
      return Optional.empty();
    }
  }

  private void report(CredentialFileException failure, String consequence) {
    String message = "Failed to reload " + setting + ": " + failure.problem() + ". " + consequence;
    if (!message.equals(warning)) {
      LOG.warn("{}", message);
    }
    warning = message;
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
