package io.actormesh.runtime.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathTextTest {

  @Property(tries = 300, seed = "1")
  void decodesEncodedTextOrRejectsInvalidCharacters(
      @ForAll @StringLength(min = 1, max = 20) String text) {
    Assume.that(StandardCharsets.UTF_8.newEncoder().canEncode(text));
    String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8);
    boolean valid = text.chars().noneMatch(c -> Character.isISOControl(c) || c == '\uFFFD');
    if (valid) {
      assertThat(PathText.query("a=" + encoded)).isEqualTo(Map.of("a", List.of(text)));
    } else {
      assertThatThrownBy(() -> PathText.query("a=" + encoded))
          .isInstanceOf(InvalidRequestException.class);
    }
  }

  @Property(tries = 300, seed = "1")
  void arbitraryInputIsParsedOrRejectedWith400(@ForAll String text) {
    try {
      assertThat(PathText.query(text)).isNotNull();
      assertThat(PathText.segments("/" + text)).isNotNull();
    } catch (InvalidRequestException e) {
      assertThat(e.problem().status()).isEqualTo(400);
    }
  }

  @Test
  void parametersMayBeRepeatedOrEmpty() {
    assertThat(PathText.query("a=1&b&a=2&&c="))
        .isEqualTo(Map.of("a", List.of("1", "2"), "b", List.of(""), "c", List.of("")));
  }

  @Test
  void plusIsDecodedAsSpaceOnlyInQuery() {
    assertThat(PathText.query("a=b+c")).isEqualTo(Map.of("a", List.of("b c")));
    assertThat(PathText.segments("/b+c")).containsExactly("b+c");
  }

  @Test
  void onlyUnencodedSlashesSeparateSegments() {
    assertThat(PathText.segments("/a%2Fb//c/")).containsExactly("a/b", "", "c", "");
    assertThat(PathText.segments("/")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/%", "/%4", "/%zz", "/%C3", "/%FF", "/a/%00", "/a/..", "/%2E%2E/x", "/."})
  void rejectsInvalidPath(String path) {
    assertThatThrownBy(() -> PathText.segments(path)).isInstanceOf(InvalidRequestException.class);
  }
}
