package io.actormesh.consumers;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.model.Model;
import org.apache.maven.model.io.xpp3.MavenXpp3Reader;
import org.codehaus.plexus.util.xml.pull.XmlPullParserException;

/**
 * A local Maven repository under {@code target} that contains the artifacts of this build, in the
 * layout of {@code mvn install}. All other artifacts are symbolic links into the user's local
 * repository. This avoids downloading them again, and keeps the artifacts of an unfinished build
 * out of the user's repository.
 */
final class BuiltRepository {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private static final Path USER_REPOSITORY =
      Path.of(
          System.getProperty("maven.repo", System.getProperty("user.home") + "/.m2/repository"));

  private static final Path DIRECTORY = create();

  private BuiltRepository() {}

  /** Returns the repository's directory. Each JVM creates its own on first use. */
  static Path directory() {
    return DIRECTORY;
  }

  /** Returns the version of this build's artifacts. */
  static String version() {
    return model(ROOT.resolve("tools/bom")).getProperties().getProperty("revision");
  }

  private static Path create() {
    try {
      Path repository = Files.createTempDirectory(Path.of("target"), "repository").toAbsolutePath();
      linkEntries(USER_REPOSITORY, repository, "io");
      linkEntries(USER_REPOSITORY.resolve("io"), repository.resolve("io"), "actormesh");
      install(ROOT, repository);
      return repository;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void linkEntries(Path from, Path to, String except) throws IOException {
    Files.createDirectories(from);
    Files.createDirectories(to);
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(from, Files::isDirectory)) {
      for (Path entry : entries) {
        Path link = to.resolve(entry.getFileName());
        if (!link.endsWith(except) && Files.notExists(link)) {
          Files.createSymbolicLink(link, entry);
        }
      }
    }
  }

  private static void install(Path module, Path repository) throws IOException {
    Model model = model(module);
    for (String child : model.getModules()) {
      install(module.resolve(child), repository);
    }
    if (model.getProperties().containsKey("maven.deploy.skip")) {
      return;
    }
    String version = version();
    String name = model.getArtifactId() + "-" + version;
    Path target = repository.resolve("io/actormesh").resolve(model.getArtifactId());
    Path directory = Files.createDirectories(target.resolve(version));
    String pom = Files.readString(module.resolve("pom.xml")).replace("${revision}", version);
    Files.writeString(directory.resolve(name + ".pom"), pom);
    Path jar = module.resolve("target").resolve(name + ".jar");
    // Modules that no test depends on may not have been built.
    if (Files.exists(jar)) {
      Files.copy(jar, directory.resolve(name + ".jar"), REPLACE_EXISTING);
    }
  }

  private static Model model(Path module) {
    try (Reader pom = Files.newBufferedReader(module.resolve("pom.xml"))) {
      return new MavenXpp3Reader().read(pom);
    } catch (IOException | XmlPullParserException e) {
      throw new IllegalStateException("Failed to read the pom.xml of " + module, e);
    }
  }
}
