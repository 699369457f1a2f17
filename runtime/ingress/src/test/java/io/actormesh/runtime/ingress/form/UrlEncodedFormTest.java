package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UrlEncodedFormTest {

  private final List<String> fields = new ArrayList<>();

  @Test
  void splitsEachFieldAtItsFirstEqualsSign() {
    parse("&a=1=2&&b&=c&d=&e=%26+x&");
    assertThat(fields).containsExactly("a:1=2", "b:", ":c", "d:", "e:& x");
  }

  @Test
  void emptySequencesDoNotCountAsFields() {
    parse("a&&".repeat(1_000));
    assertThat(fields).hasSize(1_000);
  }

  @Test
  void rejectsTooManyFieldsBeforeCreatingAny() {
    assertThatThrownBy(() -> parse("a&".repeat(1_001)))
        .hasMessageContaining("more than 1000 fields");
    assertThat(fields).isEmpty();
  }

  private void parse(String form) {
    UrlEncodedForm.parse(
        form.getBytes(UTF_8), null, (name, value) -> fields.add(name + ":" + value));
  }
}
