package io.actormesh.runtime.warmup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The AOT cache or application class archive of this JVM. The JVM has no API that reports whether
 * it has accepted the file, so the state is derived from its options and its memory mappings.
 *
 * @param file the file that the JVM's options name, or an empty string
 */
public record StartupCache(State state, String file) {

  private static final Logger LOG = LoggerFactory.getLogger(StartupCache.class);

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
    static final List<String> OPTIONS = ManagementFactory.getRuntimeMXBean().getInputArguments();
    static final StartupCache INSTANCE = detect(OPTIONS);
  }

  /** Returns the cache of this JVM. */
  public static StartupCache current() {
    return Current.INSTANCE;
  }

  /** Records the jars of a training run, if the JVM creates an AOT cache when it exits. */
  public static void recordJars() throws IOException {
    String cache = lastValue(Current.OPTIONS, "-XX:AOTCacheOutput=");
    if (!cache.isEmpty()) {
      TrainedJars.write(cache, System.getProperty("java.class.path", ""));
    }
  }

  /** Returns the reason not to start, if the JVM runs outdated classes from its AOT cache. */
  public Optional<String> outdatedClasses() {
    if (state != State.AOT_CACHE) {
      return Optional.empty();
    }
    return TrainedJars.findChanged(file, System.getProperty("java.class.path", ""))
        .map(
            jar ->
                "The AOT cache "
                    + file
                    + " is outdated, because the classes in "
                    + jar
                    + " have changed. This JVM has accepted it and would run the old classes"
                    + " (JDK-8377932). Delete the cache, or create it again with "
                    + trainingCommand());
  }

  /**
   * Logs a warning if the JVM cannot use its file.
   *
   * @param recommend whether to recommend a file if the JVM has none
   */
  public void log(boolean recommend) {
    String kind = usesAot() ? "AOT cache" : "class archive";
    if (state == State.MISSING) {
      LOG.warn(
          "The {} {} does not exist, so this node starts more slowly. Create it for this jar with {}",
          kind,
          file,
          trainingCommand());
    } else if (state == State.REJECTED) {
      LOG.warn(
          "The JVM has rejected the {} {}, so this node starts more slowly. It is outdated or"
              + " damaged, or does not match this JVM's collector, heap size, agents or module"
              + " options. Create it again with this JDK, jar and options: {}",
          kind,
          file,
          trainingCommand());
    } else if (state == State.NONE && recommend) {
      LOG.info(
          "This node has no {}, which would shorten its startup. Create one with {}. See"
              + " docs/operations/sizing.md#class-archives",
          kind,
          trainingCommand());
    }
  }

  private boolean usesAot() {
    return file.isEmpty()
        ? Runtime.version().feature() >= 25
        : file.equals(lastValue(Current.OPTIONS, "-XX:AOTCache="));
  }

  private String trainingCommand() {
    String option = usesAot() ? "AOTCacheOutput" : "ArchiveClassesAtExit";
    String target = !file.isEmpty() ? file : usesAot() ? "app.aot" : "app.jsa";
    return "\"MESH_TRAINING=on java -XX:" + option + "=" + target + " ...\"";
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
