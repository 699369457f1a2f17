package io.actormesh.meshctl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that specify the settings of a policy. */
final class PolicySettings {

  private static final String STANDARD_INPUT = "-";

  @Option(
      names = {"-f", "--file"},
      paramLabel = "<file>",
      description =
          "Reads the settings from a HOCON, JSON or YAML file in UTF-8. Use '-' for standard input.")
  private String file = "";

  @Option(
      names = "--format",
      paramLabel = "<format>",
      description =
          "The format of the settings: hocon, json or yaml. Required for standard input, and for a"
              + " file whose extension is not .conf, .hocon, .json, .yaml or .yml.")
  private @Nullable SettingsFormat format;

  @Option(
      names = {"-s", "--set"},
      paramLabel = "<settings>",
      description =
          "Inline settings in the format of actormesh.services.<name>, for example"
              + " 'deadline = 2 s'.")
  private String text = "";

  @Option(
      names = "--merge",
      description =
          "Merges the settings into the existing run-time settings. A null value deletes a key.")
  private boolean merge;

  /** Returns the request that uploads the settings. */
  AdminRequest request(String policy, CommandEnvironment environment) {
    if (file.isEmpty() == text.isEmpty()) {
      throw new CommandFailure(
          ExitStatus.USAGE,
          "Specify exactly one of --set and --file, for example --set 'deadline = 2 s' or --file"
              + " greeter.conf");
    }
    String type = format().mediaType();
    String settings = text.isEmpty() ? read(environment) : text;
    return AdminRequest.of(merge ? "PATCH" : "PUT", "policies", policy)
        .header("Content-Type", type)
        .body(settings);
  }

  private SettingsFormat format() {
    if (format != null) {
      return format;
    }
    if (file.isEmpty()) {
      return SettingsFormat.HOCON;
    }
    return SettingsFormat.ofFile(file)
        .orElseThrow(
            () ->
                new CommandFailure(
                    ExitStatus.USAGE,
                    "The format of "
                        + source()
                        + " is unknown. Add --format hocon, --format json or --format yaml."));
  }

  private String source() {
    return file.equals(STANDARD_INPUT) ? "standard input" : file;
  }

  private String read(CommandEnvironment environment) {
    try {
      byte[] content =
          file.equals(STANDARD_INPUT)
              ? environment.in().readAllBytes()
              : Files.readAllBytes(Path.of(file));
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    } catch (CharacterCodingException e) {
      throw new CommandFailure(
          ExitStatus.USAGE, source() + " is not valid UTF-8 text. Save the settings as UTF-8.");
    } catch (NoSuchFileException e) {
      throw new CommandFailure(ExitStatus.USAGE, "File not found: " + file);
    } catch (IOException e) {
      throw new CommandFailure(ExitStatus.USAGE, "Failed to read " + file + ": " + e);
    }
  }
}
