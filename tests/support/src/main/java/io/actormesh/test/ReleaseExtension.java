package io.actormesh.test;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The JUnit extension behind {@link UsesRelease}. */
final class ReleaseExtension implements BeforeEachCallback, ParameterResolver {

  private static final String SCRIPT = "../../build-config/build-earlier-release";

  /** The script's exit code for a commit that is not in the Git history. */
  private static final int MISSING_COMMIT = 3;

  /** The timeout of a build, which includes the download of the release's dependencies. */
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    EarlierRelease release = new EarlierRelease();
    if (!release.isBuilt()) {
      buildUnderLock(release);
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == EarlierRelease.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return new EarlierRelease();
  }

  /** The method is synchronized because a file lock excludes only other JVMs. */
  private static synchronized void buildUnderLock(EarlierRelease release) throws IOException {
    Path releases = Files.createDirectories(EarlierRelease.cache());
    // Closing the channel releases the lock.
    try (FileChannel lock =
        FileChannel.open(releases.resolve(release.commit() + ".lock"), CREATE, WRITE)) {
      await("another JVM's build of release " + release.commit())
          .pollInSameThread()
          .atMost(TIMEOUT)
          .until(() -> lock.tryLock() != null);
      if (!release.isBuilt()) {
        build(release.commit(), releases.resolve(release.commit() + ".log"));
      }
    }
  }

  private static void build(String commit, Path log) {
    System.out.println("Building release " + commit + ". Log: " + log);
    Program.Result script = Program.of(SCRIPT, commit).log(log).timeout(TIMEOUT).run();
    Prerequisites.require(
        script.exitCode() != MISSING_COMMIT, "the full Git history (git fetch --unshallow)");
    script.assertSuccess();
  }
}
