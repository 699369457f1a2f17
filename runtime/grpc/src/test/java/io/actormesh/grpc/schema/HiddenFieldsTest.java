package io.actormesh.grpc.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.google.protobuf.WireFormat;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that gRPC clients can read and set exactly the fields that HTTP clients can. */
class HiddenFieldsTest {
  sealed interface Accounts {}

  record Save(Account account, @JsonIgnore boolean trusted, ActorRef<Account> replyTo)
      implements Accounts {}

  record Load(@JsonIgnore String id, @JsonIgnore @Nullable String user, ActorRef<Summary> replyTo)
      implements Accounts {}

  record Edit(Profile profile, ActorRef<Profile> replyTo) implements Accounts {}

  record Pay(Card card, Sku sku, ActorRef<Card> replyTo) implements Accounts {}

  record Account(
      @JsonProperty("user_name") String name,
      @JsonIgnore @Nullable String hash,
      @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password,
      @JsonProperty(access = JsonProperty.Access.READ_ONLY) boolean admin) {}

  record Summary(
      String name, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) Secret secret) {}

  record Secret(String text) {}

  static final class Profile {
    public @Nullable String theme = "dark";
    private int revision = 1;
    private final List<String> roles = new ArrayList<>(List.of("user"));

    public String getRoles() {
      return String.join(",", roles);
    }

    public String getLabel() {
      return theme + "/" + revision++;
    }
  }

  record Card(String number) {
    @JsonValue
    int lastDigit() {
      return number.charAt(number.length() - 1) - '0';
    }
  }

  record Sku(@JsonValue String code) {}

  private final SchemaClient<Accounts> client = SchemaClient.of("accounts", Accounts.class);

  @Test
  void hiddenFieldsAndTheirTypesAreNotInTheSchema() {
    assertThat(client.schema.protoText()).doesNotContain("hash", "trusted", "ecret", "revision");
    assertThat(client.fieldNames("Account")).containsExactly("name", "password", "admin");
  }

  @Test
  void repliesOmitIgnoredAndWriteOnlyFields() {
    assertThat(client.reply("Save", new Account("ann", "h4sh", "pa55", true)))
        .isIn("name: \"ann\" admin: true", "admin: true name: \"ann\"");
  }

  @Test
  void requestsCannotSetIgnoredOrReadOnlyFields() {
    ProtoWriter trusted = new ProtoWriter(0);
    trusted.tag(FieldNumbers.of("trusted"), WireFormat.WIRETYPE_VARINT);
    trusted.varint(1);

    Save save =
        (Save)
            client.decode(
                "Save",
                client.encode("Save", "account { name: 'ann' password: 'pa55' admin: true }"),
                trusted.toByteArray());

    assertThat(save.account()).isEqualTo(new Account("ann", null, "pa55", false));
    assertThat(save.trusted()).isFalse();
  }

  @Test
  void classKeepsItsInitialValuesAndRepliesThroughItsGetters() {
    Profile initial = ((Edit) client.request("Edit", "profile { label: 'x' }")).profile();
    Profile changed = ((Edit) client.request("Edit", "profile { theme: '' }")).profile();

    assertThat(client.reply("Edit", initial))
        .contains("theme: \"dark\"", "roles_output: \"user\"", "label: \"dark/1\"");
    assertThat(changed.theme).isEmpty();
  }

  @Test
  void jsonValueReplacesTheFieldsInReplies() {
    Pay pay = (Pay) client.request("Pay", "card { number: '4711' } sku { value: 'tea' }");

    assertThat(pay.card()).isEqualTo(new Card("4711"));
    assertThat(pay.sku()).isEqualTo(new Sku("tea"));
    assertThat(client.reply("Pay", pay.card())).isEqualTo("value: 1");
  }

  @Test
  void keyedServiceHasOnlyItsDeclaredRoutesAndChecksTheKey() {
    var keyed =
        new SchemaClient<>(
            ExposedService.of(
                ServiceContract.of("accounts", Accounts.class),
                http ->
                    http.withGrpcMethods()
                        .get(
                            "/accounts/{id}",
                            Load.class,
                            route -> route.entityKey("id").requestHeader("X-User", "user"))));
    Accounts load = keyed.request("Load", "id: '7'");

    assertThat(keyed.schema.requiresKey()).isTrue();
    assertThat(keyed.schema.protoText()).contains(ServiceSchema.KEY_METADATA);
    assertThat(keyed.schema.methods()).extracting(MethodSchema::name).containsExactly("Load");
    // A path parameter makes an ignored component settable, but a header does not.
    assertThat(keyed.fieldNames("LoadRequest")).containsExactly("id");
    keyed.method("Load").checkKey(load, "7");
    assertThatThrownBy(() -> keyed.method("Load").checkKey(load, "8"))
        .hasMessageStartingWith("id: must equal");
  }
}
