package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MissingReferenceConfTest {

  private static final ClassLoader LOADER = MissingReferenceConfTest.class.getClassLoader();

  @Test
  void reportsNothingIfAllReferenceFilesArePresent() {
    assertThat(MissingReferenceConf.detect(ConfigFactory.load(), LOADER)).isEmpty();
    assertThat(MissingReferenceConf.detect(ConfigFactory.defaultReferenceUnresolved(), LOADER))
        .isEmpty();
  }

  @Test
  void reportsMissingDefaultsOnOneLineIfOnlyOneFileIsKept() throws IOException {
    List<URL> files = Collections.list(LOADER.getResources("reference.conf"));
    assertThat(files).hasSizeGreaterThan(10);
    for (URL file : files) {
      assertThat(MissingReferenceConf.detect(ConfigFactory.parseURL(file), LOADER))
          .as(file.toString())
          .hasValueSatisfying(
              message ->
                  assertThat(message)
                      .containsPattern("and \\d+ more")
                      .contains(
                          "AppendingTransformer",
                          "docs/how-to/dependencies.md#packaging-an-application")
                      .doesNotContain("\n"));
    }
  }

  @Test
  void detectsMissingPekkoVersion() {
    Config unversioned = ConfigFactory.load().withoutPath("pekko.version");
    assertThat(MissingReferenceConf.detect(unversioned, LOADER))
        .hasValueSatisfying(message -> assertThat(message).contains("settings of pekko-actor:"));
  }

  @Test
  void ignoresLibrariesNotOnClassPath() {
    ClassLoader emptyLoader = new ClassLoader(null) {};
    assertThat(MissingReferenceConf.detect(ConfigFactory.empty(), emptyLoader))
        .isEqualTo(Optional.empty());
  }
}
