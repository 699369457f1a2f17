package io.actormesh.runtime.tls;

import io.actormesh.runtime.secrets.CredentialFile;
import java.nio.file.Path;

/**
 * Thrown when a certificate or key file is invalid. The exception describes the problem and its
 * fix.
 */
public final class TlsFileException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The expected content of a file. */
  public enum Part {
    CERTIFICATE("certificate-file"),
    KEY("key-file"),
    AUTHORITIES("authority-file");

    private final String key;

    Part(String key) {
      this.key = key;
    }

    /**
     * Returns the last segment of the file's setting key, which is the same in every configuration
     * section.
     */
    public String key() {
      return key;
    }
  }

  private final Part part;
  private final String problem;
  private final String fix;

  TlsFileException(Part part, Path file, String problem, String fix) {
    super("the file " + CredentialFile.describe(file) + " " + problem);
    this.problem = String.valueOf(getMessage());
    this.part = part;
    this.fix = fix;
  }

  public Part part() {
    return part;
  }

  /**
   * Returns a description of the problem that includes the file path and has no trailing period.
   */
  public String problem() {
    return problem;
  }

  /** Returns the suggested fix, without a trailing period. */
  public String fix() {
    return fix;
  }

  /** Returns a one-line message with the setting key, the problem and the fix. */
  public String describe(String section) {
    return section + "." + part.key() + ": " + problem + ". " + fix + ".";
  }
}
