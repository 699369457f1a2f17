package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import io.actormesh.runtime.codec.mapping.MappingCheck;
import io.actormesh.runtime.codec.mapping.MappingProblem;
import io.actormesh.runtime.contract.ServiceContract;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Test;

/** Tests the errors and warnings for Jackson annotations that do not take effect. */
class MappingCheckTest {
  sealed interface Supported {}

  record Everything(
      Annotated.Profile profile,
      Annotated.Inherits inherits,
      Annotated.Bundled bundled,
      Annotated.Ordered ordered,
      Annotated.Inclusions inclusions,
      Annotated.Values values,
      Annotated.Account account,
      Annotated.FieldsOnly fields,
      Annotated.Signal signal,
      @JsonFormat(shape = JsonFormat.Shape.STRING) Instant at,
      @JsonSerialize @JsonDeserialize(as = ArrayList.class) List<String> list,
      @JsonIgnore @JsonView(Object.class) Revealing ignored) {}

  record Exchange(Everything value, @JsonProperty("replyTo") ActorRef<Everything> replyTo)
      implements Supported {}

  @Test
  void supportedAndRedundantAnnotationsAreNotReported() {
    assertThat(check(Supported.class)).isEqualTo(new MappingCheck(List.of(), List.of()));
  }

  sealed interface Differing {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  @JsonSubTypes(@JsonSubTypes.Type(value = Cat.class, name = "CAT"))
  sealed interface Pet {}

  record Cat(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate born) implements Pet {}

  static final class Bean implements Differing {
    @JsonProperty transient int cached;

    public Object getIgnoredInRequests() {
      return cached;
    }
  }

  static final class Page {
    @JsonAnyGetter
    public Map<String, String> extras() {
      return Map.of();
    }

    public Object getAnything() {
      return "";
    }
  }

  record Adopt(Pet pet, Revealing onlyInRequests, ActorRef<Page> replyTo) implements Differing {}

  @Test
  void unsupportedAnnotationIsReportedOnceAsWarning() {
    MappingCheck check = check(Differing.class);

    assertThat(check.errors()).isEmpty();
    assertThat(check.warnings().stream().map(MappingProblem::where))
        .containsExactlyInAnyOrder(
            "Pet",
            "Pet",
            "Cat.born",
            "Bean.cached",
            "Page.extras()",
            "Page.getAnything()",
            "Revealing",
            "Revealing.salary",
            "Revealing.owner",
            "Revealing.narrowed");
    assertThat(check.warnings().toString()).contains("Cat.born: @JsonFormat(pattern)", "Fix: ");
  }

  sealed interface Invalid {}

  @JsonFilter("public")
  record Revealing(
      @JsonView(Object.class) int salary,
      @JsonIgnoreProperties("name") Annotated.Included owner,
      @JsonSerialize(as = CharSequence.class) String narrowed) {}

  record Untyped(String secret) {
    @JsonValue
    Object json() {
      return "***";
    }
  }

  enum Twice {
    @JsonProperty("a")
    A,
    @JsonAlias("a")
    B
  }

  record Clash(int id, @JsonProperty("id") int key, Twice twice, ActorRef<Revealing> replyTo)
      implements Invalid {}

  record Get(ActorRef<Untyped> replyTo) implements Invalid {}

  @Test
  void conflictingNamesAndPossibleDisclosureAreErrors() {
    assertThat(check(Invalid.class).errors().stream().map(MappingProblem::where))
        .containsExactlyInAnyOrder(
            "Clash.key",
            "Twice.B",
            "Revealing",
            "Revealing.salary",
            "Revealing.owner",
            "Revealing.narrowed",
            "Untyped.json");
  }

  sealed interface Masking {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonSerialize(using = NullSerializer.class)
  @interface Masked {}

  @Masked
  record Iban(String text) {}

  record Pin(@JsonValue @Masked String digits) {}

  enum Grade {
    A;

    @JsonValue
    @Masked
    String label() {
      return "a";
    }
  }

  record Card(
      @JsonSerialize(using = NullSerializer.class) String number,
      @JsonSerialize(contentUsing = NullSerializer.class) List<String> codes,
      @JsonSerialize(keyUsing = NullSerializer.class) Map<String, String> limits,
      @Masked String bundled,
      String accessed,
      @JsonFormat(pattern = "yyyy") LocalDate born,
      @JsonFormat(pattern = "dd.MM.yyyy") LocalDate issued,
      Iban iban,
      Pin pin,
      Grade grade) {
    @Masked
    @Override
    public String accessed() {
      return accessed;
    }
  }

  static final class Declined extends RuntimeException {
    private static final long serialVersionUID = 1;

    @Masked final String number;

    Declined(String number) {
      this.number = number;
    }
  }

  record Show(ActorRef<StatusReply<Card>> replyTo) implements Masking {}

  @Test
  void maskThatRepliesWouldIgnoreIsAnError() {
    var contract = ServiceContract.builder("test", Masking.class).errors(Declined.class).build();
    assertThat(MappingCheck.of(contract.operations()).errors().stream().map(MappingProblem::where))
        .containsExactlyInAnyOrder(
            "Card.number",
            "Card.codes",
            "Card.limits",
            "Card.bundled",
            "Card.accessed",
            "Card.born",
            "Iban",
            "Pin.digits",
            "Grade.label()",
            "Declined.number");
  }

  private static MappingCheck check(Class<?> protocol) {
    return MappingCheck.of(ServiceContract.of("test", protocol).operations());
  }
}
