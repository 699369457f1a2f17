package io.actormesh.runtime.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The content of a file with credentials. The file is UTF-8 with an optional byte order mark, and a
 * line ends with LF, CRLF or CR. Blank lines and lines that start with {@code #} are ignored.
 */
public final class CredentialFile {

  private static final int MAX_BYTES = 16 << 20;
  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final Pattern USUAL_PATH = Pattern.compile(".+\\.[a-z]{3,4}|(/[a-z._-]+){2,}");
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}]");
  private static final Pattern WORD_AFTER_HASH = Pattern.compile("#+[^#\\s]\\S*");

  /** A line that is neither blank nor a comment, with its number, which starts at 1. */
  public record Line(int number, String text) {

    /** Returns the words of the line, up to the first that starts with {@code #}. */
    public List<String> fields() {
      return Stream.of(text.strip().split("\\s+", -1))
          .takeWhile(field -> !field.startsWith("#"))
          .toList();
    }

    @Override
    public String toString() {
      return "line " + number;
    }
  }

  private final Path path;
  private final String text;
  private final List<Line> lines = new ArrayList<>();

  /** Parses text that the caller has read from a file. */
  public CredentialFile(Path path, String content) {
    this.path = path;
    this.text = content.startsWith(BYTE_ORDER_MARK) ? content.substring(1) : content;
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      // Files that have been concatenated have a byte order mark within them.
      String plain = line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
      if (!plain.isBlank() && !plain.strip().startsWith("#")) {
        lines.add(new Line(number, plain));
      }
    }
  }

  /** Reads a file. This method blocks. */
  public static CredentialFile read(Path path) throws CredentialFileException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(path)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (IOException unreadable) {
      // The cause is omitted, because it quotes a path that may be a misplaced secret.
      throw invalid(path, "does not exist or is not readable");
    }
    if (bytes.length > MAX_BYTES) {
      throw invalid(path, "exceeds the size limit of 16 MiB");
    }
    try {
      return new CredentialFile(path, UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException otherEncoding) {
      throw invalid(path, "is not UTF-8 text");
    }
  }

  public List<Line> lines() {
    return List.copyOf(lines);
  }

  /** Returns the text without its blank lines and comments. */
  public String content() {
    return lines.stream().map(Line::text).collect(Collectors.joining("\n"));
  }

  /** Returns the lines of a file that grants access, and fails at a comment without {@code #}. */
  public List<Line> entries() throws CredentialFileException {
    for (Line line : lines) {
      checkEntry(line);
    }
    return lines();
  }

  /** Fails if a line of a file that grants access is a comment without {@code #}. */
  public void checkEntry(Line line) throws CredentialFileException {
    if (line.text().strip().matches("(//|;).*")) {
      throw malformed(
          line, "# at the start of a comment, and neither // nor ; at the start of an entry");
    }
  }

  /** Fails if a field contains a character that a reader would overlook or take for a separator. */
  public void checkFields(Line line) throws CredentialFileException {
    if (line.fields().stream().anyMatch(INVISIBLE.asPredicate())) {
      throw malformed(
          line,
          "spaces or tabs between the fields, and no invisible character, such as a no-break space");
    }
  }

  /** Returns the lines, and fails if there is none. */
  public List<Line> requireLines() throws CredentialFileException {
    if (lines.isEmpty()) {
      throw invalid("is empty or contains only comments");
    }
    return lines();
  }

  /** Returns the only word of a file that contains a token for another server. */
  public String token() throws CredentialFileException {
    List<Line> all = requireLines();
    Line last = all.get(all.size() - 1);
    if (all.size() > 1 || last.fields().size() > 1 || !last.fields().get(0).matches("[!-~]+")) {
      throw malformed(last, "one token of printable ASCII characters in the whole file");
    }
    return last.fields().get(0);
  }

  /**
   * Returns the first line with its spaces. Password generators emit {@code #}, so a file that
   * consists of one such word is a password and not a comment.
   */
  public String password() throws CredentialFileException {
    return WORD_AFTER_HASH.matcher(text.strip()).matches()
        ? text.strip()
        : requireLines().get(0).text();
  }

  /** Returns the exception for a line that does not have the expected form. */
  public CredentialFileException malformed(Line line, String expected) {
    return new CredentialFileException(
        path + ":" + line.number() + " is not valid (expected: " + expected + ")");
  }

  /** Returns the exception for a problem of the whole file, such as "has no token". */
  public CredentialFileException invalid(String problem) {
    return invalid(path, problem);
  }

  private static CredentialFileException invalid(Path path, String problem) {
    return new CredentialFileException("the file " + describe(path) + " " + problem);
  }

  /** Returns a configured path for a message, unless it may be the secret instead of its file. */
  public static String describe(Path path) {
    boolean inDirectory =
        path.getNameCount() > 1
            && Files.isDirectory(
                path.isAbsolute() ? path.getRoot().resolve(path.getName(0)) : path.getName(0));
    return inDirectory || Files.exists(path) || USUAL_PATH.matcher(path.toString()).matches()
        ? path.toAbsolutePath().toString()
        : "(not shown, because the value may be the secret instead of a path)";
  }
}
