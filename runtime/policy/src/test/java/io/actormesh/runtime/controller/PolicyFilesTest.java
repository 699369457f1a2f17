package io.actormesh.runtime.controller;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyFilesTest {

  private static final StoredPolicy FIRST =
      new StoredPolicy("greeter", List.of(new PolicyRevision(1, "{}", "ann", 5)));
  private static final StoredPolicy SECOND =
      FIRST.withRevision(new PolicyRevision(2, "{\"instances\":2}", "bob", 6));
  private static final StoredPolicy OTHER =
      new StoredPolicy("default", List.of(new PolicyRevision(7, "{}", "ann", 5)));

  @TempDir private Path home;
  private Path greeter;
  private Path quarantined;
  private PolicyFiles files;

  @BeforeEach
  void open() throws IOException {
    Path policies = Files.createDirectory(home.resolve("policies"));
    greeter = policies.resolve("greeter.policy.json");
    quarantined = policies.resolve("greeter.policy.json.aside");
    files = reopened();
  }

  /** Opens the policy directory again, as a restarted node does. */
  private PolicyFiles reopened() {
    return new PolicyFiles(Optional.of(home.resolve("policies")));
  }

  @Test
  void loadsLastSavedPolicies() {
    assertThat(files.load()).isEmpty();
    files.save(FIRST);
    files.save(SECOND);
    files.save(OTHER);
    assertThat(reopened().load()).containsExactlyInAnyOrder(SECOND, OTHER);
    assertThat(files.warnings()).isEmpty();
  }

  @Test
  void formatVersion1FileRoundTripsUnchanged() throws IOException {
    byte[] stored = stored();
    Files.write(greeter, stored);

    StoredPolicy policy = files.load().get(0);

    assertThat(policy.revisions())
        .extracting(PolicyRevision::revision, PolicyRevision::author, PolicyRevision::atMillis)
        .containsExactly(
            tuple(3L, "ann", 1_700_000_003_000L),
            tuple(2L, "somebody at the admin port", 1_700_000_002_000L),
            tuple(1L, "bob", 1_700_000_001_000L));
    assertThat(PolicyText.of("greeter", policy.current()).getInt("throttle.rate")).isEqualTo(10);
    // A node of the older release rejects files with additional fields, and would lose its
    // policies.
    assertThat(PolicyJson.write(policy)).isEqualTo(stored);
  }

  @Test
  void rewritePreservesFieldsOfLaterRelease() throws IOException {
    Files.writeString(
        greeter,
        """
        {"name":"greeter","owner":{"team":"shop"},"revisions":[
          {"revision":1,"text":"{}","author":"ann","atMillis":5,"reason":"a test","until":null}]}
        """);

    StoredPolicy changed = files.load().get(0).withRevision(new PolicyRevision(2, "{}", "bob", 6));
    files.save(changed);

    assertThat(Files.readString(greeter))
        .contains("\"owner\":{\"team\":\"shop\"}")
        .contains("\"reason\":\"a test\",\"until\":null");
  }

  @Test
  void interruptedSaveKeepsPreviousFile() throws IOException {
    files.save(FIRST);
    byte[] completeContent = Files.readAllBytes(greeter);
    Files.write(
        home.resolve("policies/greeter.policy.json.new"), Arrays.copyOf(completeContent, 20));

    assertThat(reopened().load()).containsExactly(FIRST);
    files.save(SECOND);
    assertThat(reopened().load()).containsExactly(SECOND);
  }

  @Test
  void truncatedFileIsQuarantinedWithoutAffectingOthers() throws IOException {
    files.save(OTHER);
    files.save(SECOND);
    byte[] completeContent = Files.readAllBytes(greeter);
    for (int length = 0; length < completeContent.length; length += 37) {
      // After a crash, blocks that were not yet written may read as zeros.
      byte[] zeros = Arrays.copyOf(Arrays.copyOf(completeContent, length), completeContent.length);
      for (byte[] torn : List.of(Arrays.copyOf(completeContent, length), zeros)) {
        Files.write(greeter, torn);
        PolicyFiles after = reopened();
        assertThat(after.load()).as("file truncated to %s bytes", length).containsExactly(OTHER);
        assertThat(after.unreadable()).containsOnlyKeys("greeter");
        assertThat(quarantined).hasBinaryContent(torn);
        Files.delete(quarantined);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"name\":\"greeter\",\"revisions\":[]}",
        "{\"name\":\"greeter\"}",
        "{\"name\":\"greeter\",\"revisions\":[{\"revision\":1}]}",
        "{\"format\":2,\"name\":\"greeter\",\"states\":[]}",
        "[]",
        "{} {}"
      })
  void invalidFileIsQuarantined(String content) throws IOException {
    Files.writeString(greeter, content);
    assertThat(files.load()).isEmpty();
    assertThat(files.unreadable()).containsOnlyKeys("greeter");
    assertThat(quarantined).hasContent(content);
  }

  @Test
  void saveDoesNotOverwriteQuarantinedFiles() throws IOException {
    Files.writeString(greeter, "{\"name\":\"gre");
    files.load();
    files.save(FIRST);
    assertThat(files.unreadable()).isEmpty();
    Files.writeString(greeter, "half");

    PolicyFiles after = reopened();
    assertThat(after.load()).isEmpty();
    after.save(SECOND);
    after.load();

    assertThat(quarantined).hasContent("{\"name\":\"gre");
    assertThat(Path.of(quarantined + "2")).hasContent("half");
    assertThat(reopened().load()).containsExactly(SECOND);
    assertThat(after.warnings()).hasSize(2).allMatch(each -> each.contains("Delete the old file"));
  }

  @Test
  void directoryOrBrokenLinkIsQuarantined() throws IOException {
    Files.createDirectories(greeter.resolve("within"));
    Path looping = home.resolve("policies/default.policy.json");
    Files.createSymbolicLink(looping, looping);

    assertThat(files.load()).isEmpty();
    assertThat(files.unreadable()).containsOnlyKeys("greeter", "default");
    files.save(FIRST);
    files.save(OTHER);

    assertThat(quarantined.resolve("within")).isDirectory();
    assertThat(reopened().load()).containsExactlyInAnyOrder(FIRST, OTHER);
  }

  @Test
  void repairedFileIsRestored() throws IOException {
    Files.writeString(greeter, "{");
    files.load();
    Files.write(quarantined, PolicyJson.write(SECOND));

    assertThat(files.load()).containsExactly(SECOND);
    assertThat(files.unreadable()).isEmpty();
    assertThat(quarantined).doesNotExist();
    assertThat(greeter).exists();
  }

  @Test
  void readsFilesWithByteOrderMark() throws IOException {
    String text = new String(PolicyJson.write(FIRST), UTF_8);
    for (byte[] content :
        List.of(("\uFEFF" + text).getBytes(UTF_8), ("\uFEFF" + text).getBytes(UTF_16LE))) {
      Files.write(greeter, content);
      assertThat(reopened().load()).containsExactly(FIRST);
    }
  }

  @Test
  void fullDiskKeepsPreviousFileUntilSaveSucceeds() throws IOException {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full), "/dev/full is not available");
    files.save(FIRST);
    Path tempFile =
        Files.createSymbolicLink(home.resolve("policies/greeter.policy.json.new"), full);

    files.save(SECOND);

    assertThat(files.isSaved("greeter")).isFalse();
    assertThat(files.unsaved()).containsExactly("greeter");
    assertThat(files.warnings()).singleElement().asString().contains("No space left");
    assertThat(tempFile).doesNotExist();
    assertThat(reopened().load()).containsExactly(FIRST);

    files.save(SECOND);
    assertThat(files.warnings()).isEmpty();
    assertThat(reopened().load()).containsExactly(SECOND);
  }

  private static byte[] stored() throws IOException {
    try (InputStream file =
        PolicyFilesTest.class.getResourceAsStream("/policies/d3ca69f/greeter.policy.json")) {
      return requireNonNull(file).readAllBytes();
    }
  }
}
