package io.actormesh.runtime.secrets;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CredentialFileTest {

  @TempDir Path folder;

  private CredentialFile read(String text) throws IOException {
    return CredentialFile.read(Files.writeString(folder.resolve("file"), text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"s3", "s3\n", "s3\r\n", "\uFEFFs3", "\uFEFF# note\r\r  \rs3\r", "#old\ns3\n\n"})
  void commentsBlankLinesLineEndsAndByteOrderMarkAreNotPartOfASecret(String text)
      throws IOException {
    assertThat(read(text).token()).isEqualTo("s3");
    assertThat(read(text).password()).isEqualTo("s3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \n", "\uFEFF", "# s3", "########"})
  void fileWithoutASecretIsAnError(String text) throws IOException {
    assertThatThrownBy(read(text)::token).hasMessageContaining("is empty");
    assertThatThrownBy(read(text)::password).hasMessageContaining("is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"#x9!k", " two words # three "})
  void passwordKeepsItsSpacesAndNumberSigns(String password) throws IOException {
    assertThat(read(password + "\n").password()).isEqualTo(password);
  }

  @Test
  void errorsQuoteNeitherTheContentNorASecretInPlaceOfThePath() throws IOException {
    Path wide = Files.writeString(folder.resolve("wide"), "s3cret", UTF_16);

    assertThatThrownBy(read("\n#\nmy s3cret")::token)
        .hasMessageContaining("file:3")
        .hasMessageNotContaining("s3cret");
    assertThatThrownBy(() -> CredentialFile.read(wide)).hasMessageContaining("wide is not UTF-8");
    assertThatThrownBy(() -> CredentialFile.read(Path.of("/s3cret/x+y=")))
        .hasMessageNotContaining("s3cret");
  }

  @Test
  void failedReloadKeepsTheLastValidContentUntilTheFileIsRepaired() throws IOException {
    Path path = Files.writeString(folder.resolve("token"), "first");
    ReloadingFile<String> file = new ReloadingFile<>("a.token-file", path, CredentialFile::token);
    file.refresh();

    Files.delete(path);
    assertThat(file.read()).isEqualTo("first");
    assertThat(file.warning()).get().asString().contains("a.token-file", "does not exist");

    Files.writeString(path, "second");
    assertThat(file.read()).isEqualTo("second");
    assertThat(file.warning()).isEmpty();
  }

  @Test
  void noBreakSpaceBetweenFieldsIsRejected() {
    CredentialFile file = new CredentialFile(Path.of("tokens"), "ann\u00a0read\u00a0token");
    assertThatThrownBy(() -> file.checkFields(file.lines().get(0)))
        .hasMessageContaining("no-break space");
  }
}
