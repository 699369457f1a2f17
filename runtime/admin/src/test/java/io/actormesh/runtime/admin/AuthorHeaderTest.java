package io.actormesh.runtime.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorHeaderTest {

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "Jürgen 李, Jürgen 李",
        "UTF-8''J%C3%BCrgen%20%E6%9D%8E, Jürgen 李",
        "utf-8''ann+ops, ann+ops",
        "50%25, 50%25",
        "UTF-8''50%, UTF-8''50%",
        "UTF-8''a%0Ab%1Bc%E2%80%A8, a?b?c?"
      })
  void decodesOnlyEncodedNamesAndReplacesControlCharacters(String header, String name) {
    HttpRequest request = HttpRequest.PUT("/").addHeader(RawHeader.create("X-Author", header));

    assertThat(AuthorHeader.read(request)).isEqualTo(name);
  }
}
