package io.actormesh.test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The JDK of the container image, in the places in which {@code need_jdk} finds or installs it. */
@Needs("jdk_25")
public final class Jdk25 {

  private Jdk25() {}

  /** Returns the home directory, and skips or fails the calling test if there is none. */
  public static Path home() {
    List<File> candidates = new ArrayList<>(List.of(new File(System.getProperty("java.home"))));
    File[] installed = new File("/usr/lib/jvm").listFiles();
    candidates.addAll(installed == null ? List.of() : List.of(installed));
    String cache =
        System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
    candidates.add(new File(cache, "actormesh/jdk-25/lib/jvm"));
    Optional<Path> home = candidates.stream().map(File::toPath).filter(Jdk25::isJdk25).findFirst();
    Prerequisites.require(home.isPresent(), "JDK 25");
    return home.orElseThrow();
  }

  private static boolean isJdk25(Path home) {
    try {
      return Files.isExecutable(home.resolve("bin/javac"))
          && Files.readString(home.resolve("release")).contains("JAVA_VERSION=\"25");
    } catch (IOException e) {
      return false;
    }
  }
}
