package io.actormesh.runtime.secrets;

import java.io.IOException;

/** An unusable credential file. The message is a clause that never quotes the file's content. */
public final class CredentialFileException extends IOException {

  private static final long serialVersionUID = 1;

  CredentialFileException(String problem) {
    super(problem);
  }

  public String problem() {
    return String.valueOf(getMessage());
  }
}
