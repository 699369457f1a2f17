package io.actormesh.runtime.entity.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeDigestsTest {

  @TempDir Path folder;

  private static String digest(Path... entries) {
    return new CodeDigests(List.of(entries)).digest();
  }

  private Path jar(String name, String code, String classPath, long time) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
    Path jar = folder.resolve(name);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      JarEntry entry = new JarEntry("Fold.class");
      entry.setTime(time);
      out.putNextEntry(entry);
      out.write(code.getBytes(UTF_8));
    }
    return jar;
  }

  @Test
  void digestOfJarsDependsOnlyOnTheirContent() throws IOException {
    Path library = jar("library.jar", "library", "", 0);
    String first = digest(jar("a.jar", "single", "", 0), library);

    assertThat(digest(library, jar("b.jar", "single", "", 1L << 40))).isEqualTo(first);
    assertThat(digest(jar("a.jar", "double", "", 0), library)).isNotEqualTo(first);
  }

  @Test
  void libraryThatAManifestNamesCounts() throws IOException {
    Path application = jar("application.jar", "main", "library.jar ${absent}.jar", 0);
    String first = digest(application, jar("library.jar", "single", "application.jar", 0));
    assertThat(digest(application)).isEqualTo(first);

    var unused = jar("library.jar", "double", "application.jar", 0);

    assertThat(digest(application)).isNotEqualTo(first);
  }

  @Test
  void onlyTheClassesOfADirectoryCount() throws IOException {
    Path code = Files.createDirectories(folder.resolve("shop")).resolve("Fold.class");
    Files.writeString(code, "single");
    String first = digest(folder);

    Files.writeString(folder.resolve("node.log"), "started");
    assertThat(digest(folder)).isEqualTo(first);

    Files.writeString(code, "double");
    assertThat(digest(folder)).isNotEqualTo(first);
  }

  @Test
  void classOnTheClassPathHasTheDigestOfTheProcess() {
    assertThat(CodeDigests.of(CodeDigestsTest.class)).isEqualTo(CodeDigests.ofProcess());
  }
}
