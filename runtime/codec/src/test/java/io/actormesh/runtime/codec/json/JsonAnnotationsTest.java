package io.actormesh.runtime.codec.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import io.actormesh.runtime.codec.Annotated;
import io.actormesh.runtime.codec.Annotated.Account;
import io.actormesh.runtime.codec.Annotated.AllowsGetters;
import io.actormesh.runtime.codec.Annotated.AllowsSetters;
import io.actormesh.runtime.codec.Annotated.Bundled;
import io.actormesh.runtime.codec.Annotated.Counter;
import io.actormesh.runtime.codec.Annotated.Credentials;
import io.actormesh.runtime.codec.Annotated.Defaults;
import io.actormesh.runtime.codec.Annotated.Email;
import io.actormesh.runtime.codec.Annotated.FieldsOnly;
import io.actormesh.runtime.codec.Annotated.Included;
import io.actormesh.runtime.codec.Annotated.Inclusions;
import io.actormesh.runtime.codec.Annotated.Inherits;
import io.actormesh.runtime.codec.Annotated.Level;
import io.actormesh.runtime.codec.Annotated.Money;
import io.actormesh.runtime.codec.Annotated.Ordered;
import io.actormesh.runtime.codec.Annotated.Profile;
import io.actormesh.runtime.codec.Annotated.Role;
import io.actormesh.runtime.codec.Annotated.Signal;
import io.actormesh.runtime.codec.Annotated.Size;
import io.actormesh.runtime.codec.Annotated.Switch;
import io.actormesh.runtime.codec.Annotated.Tick;
import io.actormesh.runtime.codec.Annotated.Values;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shapes;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the JSON of annotated types and plain classes, and compares it with that of Jackson. */
class JsonAnnotationsTest {
  private static final ObjectMapper JACKSON =
      JsonMapper.builder()
          .addModules(new Jdk8Module(), new ParameterNamesModule())
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_ABSENT, JsonInclude.Include.ALWAYS))
          .build();
  private static final Profile PROFILE = new Profile("Ann", "SECRET", "SECRET", 7);

  static Stream<Object> replies() {
    return Stream.of(
        PROFILE,
        new Inherits("Lee", "SECRET", "SECRET", "123"),
        new AllowsGetters(1, "n"),
        new AllowsSetters(),
        new Included("n", "SECRET"),
        new Bundled("n", "SECRET", new Credentials("SECRET")),
        new Ordered(1, 2),
        new Inclusions(null, Optional.empty(), List.of(), "", 0, new Email(""), false, 0L),
        new Inclusions("a", Optional.of(""), List.of("b"), "c", 1, new Email("d"), true, 2L),
        new Defaults(),
        Defaults.of(0),
        new Values(
            new Email("a@b"),
            new Money(5, "EUR"),
            Role.ADMIN,
            Level.HIGH,
            Size.SMALL,
            Map.of(Role.ADMIN, 1)),
        new Account("4711", "SECRET"),
        new FieldsOnly(),
        new Counter());
  }

  @ParameterizedTest
  @MethodSource("replies")
  void replyEqualsThatOfJackson(Object reply) throws IOException {
    String json = write(reply.getClass(), reply);

    assertThat(JACKSON.readTree(json))
        .isEqualTo(JACKSON.readTree(JACKSON.writeValueAsString(reply)));
    assertThat(json).doesNotContain("SECRET");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Profile       | {"first_name":"Ann","password":"p"}
          Profile       | {"given":"Ann","password":"p","hash":{"any":[1]},"id":7}
          Inherits      | {"last_name":"Lee","zipCode":"1","internal_note":"x","token":"t","more":[]}
          AllowsGetters | {"id":1,"name":"n","legacy":true}
          AllowsSetters | {"pin":"9"}
          Included      | {"name":"n","other":"x","more":1}
          Bundled       | {"name":"n","key":"k"}
          Defaults      | {"size":3}
          Values        | {"email":"a@b","price":"5 EUR","role":"root","level":20,"size":"small","byRole":{"admin":1}}
          Account       | {"card":"4711","hash":"h","active":false,"pin":"1","rank":2,"note":"n"}
          Account       | {"card":"4711","hash":"h"}
          FieldsOnly    | {"count":5}
          """)
  void requestIsReadAsByJackson(String name, String json) throws Exception {
    assertThat(read(type(name), json))
        .usingRecursiveComparison()
        .isEqualTo(JACKSON.readValue(json, type(name)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Profile | {"password":"p"}                        | first_name: missing
          Profile | {"first_name":"a"}                      | password: missing
          Profile | {"given":1}                             | given: expected string
          Profile | {"first_name":"a","firstName":"b"}      | firstName: duplicate field
          Profile | {"other":1}                             | other: unknown field
          Values  | {"role":"owner"}                        | role: expected one of [admin, GUEST], found 'owner'
          Values  | {"level":1}                             | level: expected one of [10, 20]
          Values  | {"size":"huge"}                         | size: expected one of [SMALL]
          Values  | {"price":"x EUR"}                       | price: rejected by Money
          Values  | {"price":{"amount":1,"currency":"EUR"}} | price: expected string
          Account | {"visits":1}                            | visits: unknown field
          Counter | {"count":2}                             | count: read-only field
          """)
  void errorNamesTheJsonField(String name, String json, String message) throws Exception {
    Class<?> type = type(name);

    assertThatThrownBy(() -> read(type, json))
        .isInstanceOfSatisfying(
            FieldProblem.class,
            e -> assertThat(e.toCodecException()).hasMessageContaining(message));
  }

  @Test
  void requestMayUseJavaNamesAndComponents() throws IOException {
    assertThat(read(Profile.class, "{\"firstName\":\"Ann\",\"password\":\"p\"}"))
        .extracting("firstName")
        .isEqualTo("Ann");
    assertThat(read(Role.class, "\"ADMIN\"")).isEqualTo(Role.ADMIN);
    assertThat(read(Level.class, "\"HIGH\"")).isEqualTo(Level.HIGH);
    assertThat(read(Email.class, "{\"address\":\"a@b\"}")).isEqualTo(new Email("a@b"));
  }

  record Swapped(@JsonProperty("b") int a, @JsonProperty("a") int b) {}

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  @JsonIgnoreProperties("passwordHash")
  record ListedByJavaName(String passwordHash) {}

  record WithGetter(int a) {
    public int getTwice() {
      return 2 * a;
    }
  }

  @Test
  void appliesNamesOrderAndExclusions() throws IOException {
    assertThat(read(Bundled.class, "{\"name\":\"n\",\"credentials\":{\"key\":\"k\"}}"))
        .extracting("credentials")
        .isNull();
    assertThat(read(Swapped.class, "{\"a\":1,\"b\":2}")).isEqualTo(new Swapped(2, 1));
    assertThat(write(ListedByJavaName.class, new ListedByJavaName("SECRET"))).isEqualTo("{}");
    assertThat(write(Ordered.class, new Ordered(1, 2))).isEqualTo("{\"b\":2,\"sum\":3,\"a\":1}");
    assertThat(write(WithGetter.class, new WithGetter(1))).isEqualTo("{\"a\":1}");
  }

  record Card(@JsonIgnore String number) {
    @Override
    public String number() {
      return number;
    }

    @JsonProperty
    String getNumber() {
      return "**" + number.substring(number.length() - 2);
    }
  }

  record Pin(@JsonIgnore String code) {
    @Override
    public String code() {
      return code;
    }

    @JsonGetter("digits")
    int getCode() {
      return code.length();
    }
  }

  static final class Token {
    private String text = "SECRET";

    public String getText() {
      return text;
    }

    @JsonProperty
    String text() {
      return "**";
    }
  }

  @Test
  void annotatedGetterReplacesTheRawValue() {
    assertThat(write(Card.class, new Card("SECRET42"))).isEqualTo("{\"number\":\"**42\"}");
    assertThat(write(Pin.class, new Pin("SECRET"))).isEqualTo("{\"digits\":6}");
    assertThat(write(Token.class, new Token())).isEqualTo("{\"text\":\"**\"}");
    assertThat(stored(Card.class).toJson(new Card("SECRET42"))).doesNotContain("SECRET");
    assertThat(stored(Pin.class).toJson(new Pin("SECRET"))).doesNotContain("SECRET");
  }

  record Post(Instant published, @JsonProperty("is_published") boolean isPublished) {}

  @Test
  void accessorOfOneFieldIsNotTheGetterOfAnother() throws IOException {
    Post post = new Post(Instant.EPOCH, true);
    String json = "{\"published\":\"1970-01-01T00:00:00Z\",\"is_published\":true}";

    assertThat(write(Post.class, post)).isEqualTo(json);
    assertThat(read(Post.class, json)).isEqualTo(post);
  }

  sealed interface Catalog {}

  @SuppressWarnings("NonApiType") // The test needs the concrete types.
  record Search(
      ArrayList<Integer> ids,
      HashSet<String> tags,
      LinkedHashSet<String> sort,
      ActorRef<String> replyTo)
      implements Catalog {}

  @Test
  void parametersFillConcreteCollections() {
    Operation<Catalog> operation = ServiceContract.of("catalog", Catalog.class).operations().get(0);

    Search search =
        (Search)
            new JsonMessages()
                .read(
                    operation, "{}".getBytes(UTF_8), Map.of("ids", "1", "tags", "a", "sort", "b"));

    assertThat(search.ids()).containsExactly(1);
    assertThat(search.tags()).containsExactly("a");
    assertThat(search.sort()).containsExactly("b");
  }

  @Test
  void enumMemberHasValueOnlyIfItHasSeveralConstants() throws IOException {
    assertThat(write(Signal.class, Tick.INSTANCE)).isEqualTo("{\"tick\":{}}");
    assertThat(read(Signal.class, "{\"tick\":{}}")).isEqualTo(Tick.INSTANCE);
    assertThat(write(Signal.class, Switch.ON)).isEqualTo("{\"switch\":{\"value\":\"on\"}}");
    assertThat(read(Signal.class, "{\"switch\":{\"value\":\"on\"}}")).isEqualTo(Switch.ON);
  }

  @Test
  void operatorsSeePrivateFieldsButNoIgnoredOnes() {
    assertThat(stored(Profile.class).toJson(PROFILE)).isEqualTo("{\"firstName\":\"Ann\",\"id\":7}");
    assertThat(stored(Account.class).toJson(new Account("4711", "h")))
        .contains("\"hash\":\"h\"", "\"visits\":3")
        .doesNotContain("pin");
  }

  record Unannotated(String firstName, String hash, String password, long id) {}

  @Test
  void storedValuesAreReadableWithAndWithoutAnnotations() {
    byte[] bytes = stored(Profile.class).encode(PROFILE);
    Unannotated plain = new Unannotated("Ann", "SECRET", "SECRET", 7);

    assertThat(stored(Unannotated.class).decode(bytes)).isEqualTo(plain);
    assertThat(stored(Profile.class).decode(stored(Unannotated.class).encode(plain)))
        .isEqualTo(PROFILE);
    assertThat(stored(Profile.class).decode(bytes)).isEqualTo(PROFILE);
  }

  sealed interface Vault {}

  record Open(@JsonIgnore Map<String, String> tokens, ActorRef<Profile> replyTo) implements Vault {}

  record Checked(@JsonIgnore String hash) {
    Checked {
      throw new IllegalArgumentException("invalid hash " + hash);
    }
  }

  @Test
  @SuppressWarnings("NullAway") // The test needs a map that cannot be encoded.
  void linkErrorsAndTapsDoNotQuoteIgnoredValues() {
    Operation<Vault> open = ServiceContract.of("vault", Vault.class).operations().get(0);
    Map<String, String> tokens = new HashMap<>();
    tokens.put(null, "SECRET");
    Open message = new Open(tokens, null);

    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      assertThatThrownBy(
              () -> codec.of(open).encodeRequest(message, UnpooledByteBufAllocator.DEFAULT, 1000))
          .hasMessageContaining("tokens: invalid value")
          .hasMessageNotContaining("SECRET");
    }
    assertThatThrownBy(() -> stored(Checked.class).decode(stored(Profile.class).encode(PROFILE)))
        .hasMessageContaining("rejected by Checked")
        .hasMessageNotContaining("SECRET");
    assertThat(new DiagnosticJson().writeMessage(open, message)).asString(UTF_8).isEqualTo("{}");
    assertThat(new DiagnosticJson().writeReply(open, PROFILE))
        .asString(UTF_8)
        .doesNotContain("SECRET");
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName(Annotated.class.getName() + "$" + name);
  }

  private static StoredCodec stored(Class<?> type) {
    return new StoredCodec(Shapes.of(type).orElseThrow());
  }

  private static String write(Class<?> type, Object value) {
    return new String(new JsonMessages().writeValue(Shapes.of(type).orElseThrow(), value), UTF_8);
  }

  private static Object read(Class<?> type, String json) throws IOException {
    try (JsonParser in = StrictJson.parser(json.getBytes(UTF_8))) {
      in.nextToken();
      return new JsonValues(JsonTarget.REQUEST).of(Shapes.of(type).orElseThrow()).read(in);
    }
  }
}
