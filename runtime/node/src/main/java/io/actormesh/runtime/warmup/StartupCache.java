package io.actormesh.runtime.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The AOT cache or application class archive of this JVM. The JVM has no API that reports whether
 * it has accepted the file, so the state is derived from its options and its memory mappings.
 *
 * @param file the file that the JVM's options name, or an empty string
 */
public record StartupCache(State state, String file) {

  /** The use that the JVM makes of a cache. */
  public enum State {
    /** Classes and method profiles come from an AOT cache. */
    AOT_CACHE,
    /** Classes come from an application class archive. */
    CLASS_ARCHIVE,
    /** The options name no file, or disable it. */
    NONE,
    /** The options name a file that does not exist. */
    MISSING,
    /** The file is damaged, or was created for another jar, JDK or set of options. */
    REJECTED
  }

  private static final class Current {
    // The node's health checks load java.lang.management in any case. No MBean server is started.
    static final StartupCache INSTANCE =
        detect(ManagementFactory.getRuntimeMXBean().getInputArguments());
  }

  /** Returns the cache of this JVM. */
  public static StartupCache current() {
    return Current.INSTANCE;
  }

  private static StartupCache detect(List<String> options) {
    String cache = lastValue(options, "-XX:AOTCache=");
    String archives = lastValue(options, "-XX:SharedArchiveFile=");
    // A dynamic archive can be preceded by its base archive.
    String file =
        cache.isEmpty() ? archives.substring(archives.indexOf(File.pathSeparator) + 1) : cache;
    if (file.isEmpty()
        || lastValue(options, "-XX:AOTMode=").equals("off")
        || lastValue(options, "-Xshare:").equals("off")) {
      return new StartupCache(State.NONE, "");
    }
    if (!new File(file).exists()) {
      return new StartupCache(State.MISSING, file);
    }
    if (!System.getProperty("java.vm.info", "").contains("sharing")) {
      return new StartupCache(State.REJECTED, file);
    }
    if (!cache.isEmpty()) {
      return new StartupCache(State.AOT_CACHE, file);
    }
    // After rejecting a dynamic archive, the JVM still shares the classes of the JDK's own archive.
    return new StartupCache(isMapped(file) ? State.CLASS_ARCHIVE : State.REJECTED, file);
  }

  private static String lastValue(List<String> options, String prefix) {
    String value = "";
    for (String option : options) {
      if (option.startsWith(prefix)) {
        value = option.substring(prefix.length());
      }
    }
    return value;
  }

  /** Returns whether the file is mapped into memory, or true on systems other than Linux. */
  private static boolean isMapped(String file) {
    try {
      return new String(Files.readAllBytes(Path.of("/proc/self/maps")), UTF_8)
          .contains(Path.of(file).toRealPath() + "\n");
    } catch (IOException e) {
      return true;
    }
  }
}
