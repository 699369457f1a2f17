package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {

  @ParameterizedTest
  @CsvSource({
    "postgres://ann:secret@db/shop, jdbc:postgresql://db/shop, ann, secret",
    "postgresql://ann:p%40ss+x@db:5433/shop?ssl=true, jdbc:postgresql://db:5433/shop?ssl=true, ann,"
        + " p@ss+x",
    "jdbc:postgresql://ann:secret@db/shop, jdbc:postgresql://db/shop, ann, secret",
    "postgres://ann:se@cret@db/shop, jdbc:postgresql://db/shop, ann, se@cret",
    "mariadb://ann@db/shop, jdbc:mariadb://db/shop, ann, ''",
    "jdbc:h2:mem:shop;MODE=MySQL, jdbc:h2:mem:shop;MODE=MySQL, '', ''"
  })
  void credentialsAreSeparatedFromTheUrl(
      String text, String jdbcUrl, String user, String password) {
    assertThat(DatabaseUrl.parse(text)).contains(new DatabaseUrl(jdbcUrl, user, password));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://ann:secret@db/shop",
        "jdbc:postgresql://db/shop?password=secret",
        "jdbc:sqlserver://db;password=secret",
        "jdbc:oracle:thin:ann/secret@db:1521/shop"
      })
  void toStringOmitsPassword(String text) {
    assertThat(DatabaseUrl.parse(text).orElseThrow().toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "db/shop", "postgres://ann:se/cret@db/shop", "postgres://ann:%zz@db/shop"})
  void malformedUrlsAreRejected(String text) {
    assertThat(DatabaseUrl.parse(text)).isEmpty();
  }
}
