package io.actormesh.runtime.codec.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.Wire;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import java.net.URI;
import java.time.LocalDate;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the text form of URIs, currencies, locales and map keys. */
class StandardTextTest {
  sealed interface Command {}

  record Price(
      Optional<URI> link,
      Optional<Currency> currency,
      Optional<Locale> locale,
      List<Locale> locales,
      Map<LocalDate, Integer> byDay,
      Map<Locale, String> texts,
      Map<String, String> names)
      implements Command {}

  private static final Operation<Command> PRICE =
      ServiceContract.of("prices", Command.class).operations().get(0);

  private final JsonMessages json = new JsonMessages();

  static Stream<PayloadCodec> codecs() {
    return Stream.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact());
  }

  @Test
  void jsonUsesStandardTextForms() {
    String text =
        quoted(
            "{'link':'https://a.example/b?c=d#e','currency':'CHF','locale':'de-CH',"
                + "'locales':['sr-Latn-RS','es-419'],'byDay':{'2024-02-29':1},"
                + "'texts':{'fr':'bonjour'}}");
    Command read = json.read(PRICE, text.getBytes(UTF_8), Map.of());

    assertThat(read)
        .isEqualTo(
            new Price(
                Optional.of(URI.create("https://a.example/b?c=d#e")),
                Optional.of(Currency.getInstance("CHF")),
                Optional.of(new Locale("de", "CH")),
                List.of(Locale.forLanguageTag("sr-Latn-RS"), new Locale("es", "419")),
                Map.of(LocalDate.of(2024, 2, 29), 1),
                Map.of(Locale.FRENCH, "bonjour"),
                Map.of()));
    assertThat(new String(json.writeMessage(PRICE, read), UTF_8)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "'link':'a b'          | $.link     | expected uri, such as https://example.org/1: Illegal"
            + " character in path at character 2",
        "'link':7              | $.link     | expected uri, such as https://example.org/1, found an"
            + " integer",
        "'currency':'euro'     | $.currency | expected currency, such as EUR: 'euro' is not a known"
            + " ISO 4217",
        "'currency':'eur'      | $.currency | 'eur' is not a known ISO 4217",
        "'locale':'de_CH'      | $.locale   | expected locale, such as de-CH: 'de_CH' is not a"
            + " valid BCP 47",
        "'locale':'german'     | $.locale   | 'german' is not an ISO 639",
        "'locale':'xx-YY'      | $.locale   | 'xx' is not an ISO 639",
        "'locale':''           | $.locale   | 1 to 255 characters",
        "'locales':['de','-']  | $.locales[1] | '-' is not a valid BCP 47",
        "'byDay':{'29.2.24':1} | $.byDay['29.2.24'] | expected local-date, such as 2023-11-14",
        "'byDay':{'2024-02-30':1} | $.byDay['2024-02-30'] | expected local-date",
        "'texts':{'de-ch':'a','de-CH':'b'} | $.texts['de-CH'] | duplicate map key",
        "'names':{'\\ud800':'a'} | $.names | surrogate",
        "'link':'http://a/\\ud800' | $.link | an unpaired surrogate",
      })
  void invalidTextIsReportedWithPathExampleAndReason(String field, String path, String problem) {
    JsonProblem thrown =
        catchThrowableOfType(
            JsonProblem.class,
            () -> json.read(PRICE, quoted("{" + field + "}").getBytes(UTF_8), Map.of()));

    assertThat(thrown.path()).isEqualTo(path);
    assertThat(thrown.problem()).contains(problem);
  }

  @Test
  void overlongLanguageTagIsRejectedWithoutBeingEchoed() {
    String overlong = "de-u-" + "aa-bbb-".repeat(10_000) + "cc";
    assertThatThrownBy(() -> json.read(PRICE, new byte[0], Map.of("locale", overlong)))
        .isInstanceOf(JsonProblem.class)
        .message()
        .hasSizeLessThan(200);
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void encodingRejectsLocaleWithoutExactLanguageTag(PayloadCodec codec) {
    for (Locale locale : List.of(new Locale("no", "NO", "NY"), new Locale("plain english"))) {
      Command message =
          new Price(
              Optional.empty(),
              Optional.empty(),
              Optional.of(locale),
              List.of(),
              Map.of(),
              Map.of(),
              Map.of());
      assertThatThrownBy(() -> Wire.request(codec, PRICE, message))
          .isInstanceOfSatisfying(
              CodecException.class,
              thrown ->
                  assertThat(thrown.problem()).isEqualTo(CodecException.Problem.NOT_SERIALIZABLE))
          .hasMessageStartingWith("locale: ")
          .hasMessageContaining("no exact language tag");
    }
  }

  private static String quoted(String text) {
    return text.replace('\'', '"');
  }
}
