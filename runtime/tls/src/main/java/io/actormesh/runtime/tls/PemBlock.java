package io.actormesh.runtime.tls;

import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.tls.TlsFileException.Part;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.util.ByteString;

/**
 * One block of a PEM file (RFC 7468).
 *
 * @param label the block type, such as {@code CERTIFICATE}
 * @param headers the header lines before the Base64 data, which legacy encrypted keys contain
 * @param der the decoded bytes
 */
record PemBlock(String label, String headers, ByteString der) {

  private static final Pattern BLOCK =
      Pattern.compile(
          "-----BEGIN ([A-Z0-9 ]+)-----\\s*((?:[A-Za-z0-9-]+:[^\\r\\n]*[\\r\\n]+)*)"
              + "([A-Za-z0-9+/=\\s]*)-----END \\1-----");
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN [A-Z0-9 ]+-----");

  /**
   * Returns all blocks of a file, in order.
   *
   * @param part the expected content of the file
   * @throws TlsFileException if the file cannot be read, is empty, or contains a truncated or
   *     corrupt block
   */
  static List<PemBlock> read(Part part, Path file) throws TlsFileException {
    String text;
    try {
      // The decoding is lenient, so that the caller can report a binary file as not being PEM.
      text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new TlsFileException(
          part, file, "does not exist or is not readable", "Set it to the path of a PEM file");
    }
    if (text.isBlank()) {
      throw new TlsFileException(part, file, "is empty", "Set it to the path of a PEM file");
    }
    text = new CredentialFile(file, text).content();
    List<PemBlock> blocks = new ArrayList<>();
    Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      blocks.add(block(part, file, matcher));
    }
    if (BEGIN.matcher(text).results().count() > blocks.size()) {
      throw new TlsFileException(
          part,
          file,
          "contains a corrupt or truncated PEM block; it may still be being written",
          "Replace the file atomically: write a temporary file in the same directory and rename"
              + " it");
    }
    return blocks;
  }

  private static PemBlock block(Part part, Path file, Matcher matcher) throws TlsFileException {
    try {
      byte[] der = Base64.getMimeDecoder().decode(matcher.group(3));
      return new PemBlock(matcher.group(1), matcher.group(2), ByteString.fromArray(der));
    } catch (IllegalArgumentException malformed) {
      throw new TlsFileException(
          part, file, "contains a PEM block with invalid Base64", "Regenerate the file");
    }
  }
}
