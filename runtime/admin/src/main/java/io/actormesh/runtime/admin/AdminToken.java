package io.actormesh.runtime.admin;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** An access token of the admin port with its role. */
record AdminToken(String name, AdminRole role, String text) {

  /** The principal name used for a token that has no name. */
  static final String DEFAULT_NAME = "admin";

  private static final String FORMAT =
      "<name> <role> <token> or a token alone without a comment, with the role read, operate or write, and a token of at least "
          + AdminAccess.MIN_TOKEN_LENGTH
          + " characters";

  /** A divider or an unexpanded variable, which is long enough but can be guessed. */
  private static final Pattern NOT_A_TOKEN =
      Pattern.compile("\\p{Punct}+|\\$\\{.*}|\\$\\(.*\\)|\\$[A-Z_]+|%\\w+%");

  /** Creates an unnamed token with full access. */
  static AdminToken withFullAccess(String text) {
    return new AdminToken(DEFAULT_NAME, AdminRole.WRITE, text);
  }

  /** Parses the token file, and fails at its first malformed line. */
  static List<AdminToken> parseAll(CredentialFile file) throws CredentialFileException {
    List<AdminToken> tokens = new ArrayList<>();
    for (CredentialFile.Line line : file.entries()) {
      file.checkFields(line);
      tokens.add(parse(line).orElseThrow(() -> file.malformed(line, FORMAT)));
    }
    return tokens;
  }

  private static Optional<AdminToken> parse(CredentialFile.Line line) {
    List<String> fields = line.fields();
    Optional<AdminToken> token = Optional.empty();
    // A bare token has no comment, because a name would otherwise become a token when the rest of
    // its line is commented out.
    if (fields.equals(List.of(line.text().strip()))) {
      token = Optional.of(withFullAccess(fields.get(0)));
    } else if (fields.size() == 3) {
      token =
          AdminRole.parse(fields.get(1))
              .map(role -> new AdminToken(fields.get(0), role, fields.get(2)));
    }
    return token
        .filter(parsed -> parsed.text().length() >= AdminAccess.MIN_TOKEN_LENGTH)
        .filter(parsed -> !NOT_A_TOKEN.matcher(parsed.text()).matches());
  }

  @Override
  public String toString() {
    return name;
  }

  /** Returns whether the presented token matches this token. The comparison takes constant time. */
  boolean matches(String presented) {
    return MessageDigest.isEqual(
        text.getBytes(StandardCharsets.UTF_8), presented.getBytes(StandardCharsets.UTF_8));
  }
}
