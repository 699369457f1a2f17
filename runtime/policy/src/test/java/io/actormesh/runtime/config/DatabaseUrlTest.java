package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {

  @ParameterizedTest
  @CsvSource({
    "postgres://ann:secret@db/shop, jdbc:postgresql://db/shop, ann, secret",
    "postgresql://ann:p%40ss+x@db:5433/shop?ssl=true, jdbc:postgresql://db:5433/shop?sslmode=require, ann,"
        + " p@ss+x",
    "jdbc:postgresql://ann:secret@db/shop, jdbc:postgresql://db/shop, ann, secret",
    "postgres://ann:se@cret@db/shop, jdbc:postgresql://db/shop, ann, se@cret",
    "postgres://ann:one?two@db/shop, jdbc:postgresql://db/shop, ann, one?two",
    "postgres://?host=db&port=1&user=ann&password=a+b, jdbc:postgresql://db:1/, ann, a+b",
    "jdbc:postgresql://db/shop?user=ann&password=a+b&ssl, jdbc:postgresql://db/shop?ssl, ann, a b",
    "jdbc:mariadb://db/shop?password=a+%b, jdbc:mariadb://db/shop, '', a+%b",
    "'postgres://[::1]:1,db/a+b', 'jdbc:postgresql://[::1]:1,db/a%2Bb', '', ''",
    "mariadb://ann@db/shop, jdbc:mariadb://db/shop, ann, ''",
    "jdbc:h2:mem:shop;MODE=MySQL, jdbc:h2:mem:shop;MODE=MySQL, '', ''"
  })
  void credentialsAreSeparatedFromTheUrl(
      String text, String jdbcUrl, String user, String password) {
    assertThat(DatabaseUrl.parse(text)).isEqualTo(new DatabaseUrl(jdbcUrl, user, password));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "postgres://ann:secret@db/shop",
        "jdbc:postgresql://db/shop?password=secret",
        "jdbc:oracle:thin:ann/secret?x@db:1521/shop",
        "jdbc:sqlserver://db;password=secret",
        "jdbc:oracle:thin:ann/secret@db:1521/shop"
      })
  void toStringOmitsPassword(String text) {
    assertThat(DatabaseUrl.parse(text).toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "db/shop",
        "postgres://ann:se/cret@db/shop",
        "postgres://ann:%cret@db/shop",
        "postgres://db?password=a@cret",
        "jdbc:postgresql://db/shop&password=cret",
        "postgres://db/shop?application_name=a?sslmode=require",
        "postgres://db/shop?password=a&cret",
        "jdbc:postgresql://db?password=cret",
        "jdbc:postgresql://db/shop?password=a&cret"
      })
  void malformedUrlsAreRejected(String text) {
    assertThatThrownBy(() -> DatabaseUrl.parse(text))
        .hasMessageContaining("invalid database URL")
        .hasMessageNotContaining("cret")
        .hasNoCause();
  }
}
