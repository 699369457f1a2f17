package io.actormesh.test.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import io.netty.buffer.ByteBufAllocator;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the nested classes in real test JVMs. Neither Surefire nor the runner finds them. */
@Tag("full")
class LaneTest {

  private static final Duration GENEROUS = Duration.ofMinutes(1);

  @TempDir Path directory;

  private String suiteName = "all";

  @Test
  void everyOutcomeIsCountedAndTheOutputIsSaved() throws Exception {
    List<ClassResult> results = run("", GENEROUS, Mixed.class, BrokenSetUp.class);

    assertThat(results.get(0).passed()).isEqualTo(1);
    assertThat(results.get(0).failures()).singleElement().asString().contains("fails", "wrong sum");
    assertThat(results.get(0).skips()).containsExactly("no database");
    assertThat(results.get(1).failures()).singleElement().asString().contains("no port");
    assertThat(output(Mixed.class)).contains("basedir " + directory, Mixed.class.getName());
    assertThat(directory.resolve("logs").toFile().list()).as("JVMs").hasSize(1);
  }

  @Test
  void exitOfTheJvmFailsOnlyItsClass() throws Exception {
    List<ClassResult> results = run("", GENEROUS, Exits.class, Mixed.class);

    assertThat(results.get(0).failures()).singleElement().asString().contains("exited with code 0");
    assertThat(output(Exits.class)).contains("STARTED: exits()");
    assertThat(results.get(1).passed()).isEqualTo(1);
  }

  @Test
  void classThatHangsIsStopped() throws Exception {
    List<ClassResult> results = run("", Duration.ofMillis(200), Hangs.class);

    assertThat(results.get(0).failures()).singleElement().asString().contains("did not respond");
  }

  @Test
  void jvmThatCannotStartFailsItsClass() throws Exception {
    List<ClassResult> results = run("-XX:+NoSuchOption", GENEROUS, Mixed.class);

    assertThat(results.get(0).failures()).singleElement().asString().contains("failed to start");
  }

  @Test
  void gateRunsTheQuickAndTheExtendedTests() throws Exception {
    suiteName = "ci";

    ClassResult result = run("", GENEROUS, Slow.class).get(0);

    assertThat(result.passed()).isEqualTo(2);
    assertThat(result.failures()).isEmpty();
    assertThat(output(Slow.class)).contains("quick()", "selected()");
  }

  @Test
  void releaseCheckRunsOnlyItsOwnTests() throws Exception {
    suiteName = "release";

    ClassResult result = run("", GENEROUS, Slow.class).get(0);

    assertThat(result.passed()).isEqualTo(1);
    assertThat(result.failures()).isEmpty();
    assertThat(output(Slow.class)).contains("packaging()");
  }

  @Test
  void bufferThatIsNeverReleasedIsFound() throws Exception {
    List<ClassResult> results = run("", GENEROUS, Leaking.class, Mixed.class);

    assertThat(results.get(0).failures()).isEmpty();
    assertThat(leakOf(Leaking.class)).get().asString().contains("ByteBuf.release()");
    assertThat(leakOf(Mixed.class)).isEmpty();
  }

  private Optional<String> leakOf(Class<?> type) throws IOException {
    return Leaks.find(new TestClass(module(""), type.getName(), TestJvm.of(module("")), Set.of()));
  }

  private List<ClassResult> run(String options, Duration timeout, Class<?>... types)
      throws InterruptedException {
    TestModule module = module(options);
    TestJvm jvm = TestJvm.of(module);
    List<TestClass> classes =
        Stream.of(types).map(type -> new TestClass(module, type.getName(), jvm, Set.of())).toList();
    Suite suite = new Suite(suiteName, true, Optional.empty(), timeout, OptionalLong.empty());
    List<ClassResult> results = new ArrayList<>();
    new Lane(suite, directory.resolve("logs"), (test, result) -> results.add(result))
        .drain(new Schedule(classes, Durations.parse(List.of(), suiteName)));
    return results;
  }

  private TestModule module(String options) {
    List<String> classPath =
        List.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1));
    return new TestModule("m", directory, classPath, "-XX:TieredStopAtLevel=1 " + options, "");
  }

  private String output(Class<?> type) throws Exception {
    return Files.readString(module("").outputOf(type.getName()));
  }

  static class Mixed {
    @Test
    void passes() {
      System.out.println("basedir " + System.getProperty("basedir"));
    }

    @Test
    void fails() {
      fail("wrong sum");
    }

    @Test
    void aborts() {
      abort("no database");
    }

    @Test
    @Tag("soak")
    void isExcluded() {
      fail("excluded");
    }
  }

  static class Slow {
    @Test
    void quick() {}

    @Test
    @Tag("extended")
    void selected() {}

    @Test
    @Tag("full")
    void omitted() {
      fail("omitted");
    }

    @Test
    @Tag("release")
    void packaging() {}
  }

  static class Leaking {
    @Test
    void leaks() throws IOException {
      Path output = Path.of("target/surefire-reports", getClass().getName() + "-output.txt");
      while (!Files.readString(output).contains("LEAK")) {
        ByteBufAllocator.DEFAULT.directBuffer().writeByte(1);
        System.gc();
      }
    }
  }

  static class BrokenSetUp {
    @BeforeAll
    static void setUp() {
      fail("no port");
    }

    @Test
    void neverRuns() {}
  }

  static class Exits {
    @Test
    void exits() {
      System.exit(0);
    }
  }

  static class Hangs {
    @Test
    void hangs() throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }
}
