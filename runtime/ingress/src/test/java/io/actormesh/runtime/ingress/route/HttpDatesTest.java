package io.actormesh.runtime.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpDatesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2027-01-08T02:02:03.9+01:00 | Fri, 08 Jan 2027 01:02:03 GMT",
        "0001-01-01T00:00:00Z        | Mon, 01 Jan 1601 00:00:00 GMT",
        "+999999999-01-01T00:00:00Z  | Fri, 31 Dec 9999 23:59:59 GMT"
      })
  void everyInstantBecomesAValidHttpDate(String instant, String date) {
    assertThat(HttpDates.format(instant)).isEqualTo(date);
  }
}
