package io.actormesh.runtime.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Rejects configuration files that the parser would silently misread. It replaces bytes that are
 * not UTF-8, and does not end a comment at a lone carriage return.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class ConfigEncoding {

  private static final Pattern LONE_CARRIAGE_RETURN = Pattern.compile("\r[^\r\n]");

  private ConfigEncoding() {}

  /** Parses a file and checks it. A wrong encoding is reported instead of its syntax errors. */
  public static Config parse(Supplier<Config> parser) {
    try {
      Config parsed = parser.get();
      check(parsed.origin());
      return parsed;
    } catch (ConfigException e) {
      check(e.origin());
      throw e;
    }
  }

  /** Checks the files that have contributed to a resolved configuration, including the includes. */
  public static void checkSources(Config resolved) {
    Map<String, ConfigOrigin> files = new HashMap<>();
    collect(resolved.root(), files);
    files.values().forEach(ConfigEncoding::check);
  }

  private static void collect(ConfigValue value, Map<String, ConfigOrigin> files) {
    ConfigOrigin origin = value.origin();
    if (!"reference.conf".equals(origin.resource())) {
      files.putIfAbsent(origin.withLineNumber(-1).description(), origin);
    }
    if (value instanceof ConfigObject object) {
      object.values().forEach(child -> collect(child, files));
    } else if (value instanceof ConfigList list) {
      list.forEach(element -> collect(element, files));
    }
  }

  /** Checks the local file of an origin, if it has one. */
  private static void check(@Nullable ConfigOrigin origin) {
    URL url = origin == null ? null : origin.url();
    if (url == null || !List.of("file", "jar").contains(url.getProtocol())) {
      return;
    }
    try (InputStream in = url.openStream()) {
      CharSequence text = UTF_8.newDecoder().decode(ByteBuffer.wrap(in.readAllBytes()));
      if (LONE_CARRIAGE_RETURN.matcher(text).find()) {
        throw invalid(url, "a line ends with CR alone", "Save the file with LF or CRLF line ends");
      }
    } catch (CharacterCodingException otherEncoding) {
      throw invalid(url, "the file is not UTF-8 text", "Save it as UTF-8");
    } catch (IOException removed) {
      // The application may delete a file after it has parsed it.
    }
  }

  private static ConfigurationException invalid(URL file, String problem, String fix) {
    return new ConfigurationException(
        List.of(Finding.error("configuration", file.getPath(), problem, fix)));
  }
}
