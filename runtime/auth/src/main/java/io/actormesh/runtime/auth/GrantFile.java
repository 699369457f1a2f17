package io.actormesh.runtime.auth;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A polled file in which each line grants access. Only the file's valid lines are in effect, so a
 * mistake never keeps a removed credential alive, and an unreadable file grants nothing.
 * Thread-safe.
 */
final class GrantFile<T> {

  private static final Logger LOG = LoggerFactory.getLogger(GrantFile.class);

  /** The number of polls after which a file that keeps changing is applied as it is. */
  private static final int MAX_UNSTABLE_POLLS = 4;

  /** The parser of one line. */
  @FunctionalInterface
  interface LineParser<T> {
    T parse(CredentialFile file, CredentialFile.Line line) throws CredentialFileException;
  }

  /** The lines of the file, or the reason why it is unreadable. */
  private record Version(List<CredentialFile.Line> lines, @Nullable String problem) {}

  private final String setting;
  private final Path path;
  private final int maxEntries;
  private final LineParser<T> parser;

  private Version applied;
  private Version polled;
  private int unstablePolls;
  private volatile List<T> entries;
  private volatile @Nullable String warning;

  /**
   * Reads a file.
   *
   * @throws CredentialFileException if the file is unreadable or a line is malformed
   */
  GrantFile(String setting, Path path, int maxEntries, LineParser<T> parser)
      throws CredentialFileException {
    this.setting = setting;
    this.path = path;
    this.maxEntries = maxEntries;
    this.parser = parser;
    CredentialFile file = CredentialFile.read(path);
    List<T> parsed = new ArrayList<>();
    for (CredentialFile.Line line : file.entries()) {
      parsed.add(parser.parse(file, line));
    }
    this.entries = List.copyOf(parsed);
    this.applied = new Version(file.lines(), null);
    this.polled = applied;
  }

  List<T> entries() {
    return entries;
  }

  /** Returns a warning while the file is unreadable or has a malformed line. */
  Optional<String> warning() {
    return Optional.ofNullable(warning);
  }

  /**
   * Applies a change after two successive calls have read the same content, because a file that is
   * being replaced is briefly missing or incomplete. This method blocks.
   *
   * @return whether a change has been applied
   */
  synchronized boolean poll() {
    Version previous = polled;
    CredentialFile file = new CredentialFile(path, "");
    try {
      file = CredentialFile.read(path);
      polled = new Version(file.lines(), null);
    } catch (CredentialFileException unreadable) {
      polled = new Version(List.of(), unreadable.problem());
    }
    if (polled.equals(applied)) {
      unstablePolls = 0;
      return false;
    }
    if (!polled.equals(previous) && ++unstablePolls < MAX_UNSTABLE_POLLS) {
      return false;
    }
    unstablePolls = 0;
    applied = polled;
    apply(file, polled.problem());
    return true;
  }

  private void apply(CredentialFile file, @Nullable String unreadable) {
    String problem = unreadable;
    List<T> valid = new ArrayList<>();
    for (CredentialFile.Line line : file.lines()) {
      try {
        file.checkEntry(line);
        if (valid.size() == maxEntries) {
          throw file.malformed(line, "at most " + maxEntries + " entries in the file");
        }
        valid.add(parser.parse(file, line));
      } catch (CredentialFileException malformed) {
        problem = problem == null ? malformed.problem() : problem;
      }
    }
    entries = List.copyOf(valid);
    warning =
        problem == null
            ? null
            : "Failed to reload "
                + setting
                + ": "
                + problem
                + ". "
                + (valid.isEmpty()
                    ? "All its credentials are revoked."
                    : "Only the valid lines are in use.");
    warning().ifPresent(text -> LOG.warn("{}", text));
  }
}
