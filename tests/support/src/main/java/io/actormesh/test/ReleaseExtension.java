package io.actormesh.test;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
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
  private static final int TIMEOUT_MINUTES = 20;

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    EarlierRelease release = release(context);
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
    return release(context);
  }

  private static EarlierRelease release(ExtensionContext context) {
    return new EarlierRelease(
        context.getRequiredTestMethod().getAnnotation(UsesRelease.class).value());
  }

  /** The method is synchronized because a file lock excludes only other JVMs. */
  private static synchronized void buildUnderLock(EarlierRelease release)
      throws IOException, InterruptedException {
    Path releases = Files.createDirectories(EarlierRelease.cache());
    // Closing the channel releases the lock.
    try (FileChannel lock =
        FileChannel.open(releases.resolve(release.commit() + ".lock"), CREATE, WRITE)) {
      await("another JVM's build of release " + release.commit())
          .pollInSameThread()
          .atMost(TIMEOUT_MINUTES, MINUTES)
          .until(() -> lock.tryLock() != null);
      if (!release.isBuilt()) {
        build(release.commit(), releases.resolve(release.commit() + ".log"));
      }
    }
  }

  private static void build(String commit, Path log) throws IOException, InterruptedException {
    System.out.println("Building release " + commit + ". Log: " + log);
    Process script =
        new ProcessBuilder(SCRIPT, commit)
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(script.waitFor(TIMEOUT_MINUTES, MINUTES))
          .as(
              "The build of release %s ends within %d minutes. Log: %s",
              commit, TIMEOUT_MINUTES, log)
          .isTrue();
    } finally {
      script.descendants().forEach(ProcessHandle::destroy);
      script.destroy();
    }
    Prerequisites.require(
        script.exitValue() != MISSING_COMMIT, "the full Git history (git fetch --unshallow)");
    assertThat(script.exitValue())
        .as("Exit code of the build of release %s:%n%s", commit, Files.readString(log))
        .isZero();
  }
}
