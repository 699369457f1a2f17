package io.actormesh.runtime.codec;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;
import static com.fasterxml.jackson.annotation.JsonProperty.Access.WRITE_ONLY;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records, classes and enums with Jackson annotations. */
// Only the codecs use many of these members.
@SuppressWarnings({"UnusedVariable", "UnusedMethod", "FieldCanBeLocal", "NullAway"})
public final class Annotated {
  private Annotated() {}

  public record Profile(
      @JsonProperty("first_name") @JsonAlias("given") String firstName,
      @JsonIgnore String hash,
      @JsonProperty(access = WRITE_ONLY) String password,
      @JsonProperty(access = READ_ONLY) long id) {}

  @JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
  @JsonIgnoreProperties(value = "internal_note", ignoreUnknown = true)
  interface Conventions {
    @JsonIgnore
    String token();
  }

  public record Inherits(
      String lastName, String internalNote, String token, @JsonProperty("zipCode") String zip)
      implements Conventions {}

  @JsonIgnoreProperties(
      value = {"id", "legacy"},
      allowGetters = true)
  public record AllowsGetters(int id, String name) {}

  @JsonIgnoreProperties(value = "pin", allowSetters = true)
  public static final class AllowsSetters {
    public String pin = "1234";
    public String name = "n";
  }

  @JsonIncludeProperties("name")
  public record Included(String name, String other) {}

  @JsonIgnoreType
  public record Credentials(String key) {}

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIgnore
  @interface Sensitive {}

  public record Bundled(String name, @Sensitive String key, Credentials credentials) {}

  @JsonPropertyOrder({"b", "sum"})
  public record Ordered(int a, int b) {
    @JsonProperty
    int sum() {
      return a + b;
    }
  }

  public record Inclusions(
      @JsonInclude(Include.ALWAYS) @Nullable String always,
      @JsonInclude(Include.NON_NULL) Optional<String> nonNull,
      @JsonInclude(Include.NON_EMPTY) List<String> list,
      @JsonInclude(Include.NON_EMPTY) String text,
      @JsonInclude(Include.NON_EMPTY) int zero,
      @JsonInclude(Include.NON_EMPTY) Email email,
      @JsonInclude(Include.NON_DEFAULT) boolean flag,
      @JsonInclude(Include.NON_DEFAULT) Long count) {}

  @JsonInclude(Include.NON_DEFAULT)
  public static final class Defaults {
    public int size = 10;
    public String sort = "name";
    public List<String> tags = List.of("all");

    public static Defaults of(int size) {
      Defaults defaults = new Defaults();
      defaults.size = size;
      return defaults;
    }
  }

  public record Email(@JsonValue String address) {}

  public static final class Money {
    private final int amount;
    private final String currency;

    public Money(int amount, String currency) {
      this.amount = amount;
      this.currency = currency;
    }

    @JsonCreator
    static Money parse(String text) {
      int space = text.indexOf(' ');
      return new Money(Integer.parseInt(text.substring(0, space)), text.substring(space + 1));
    }

    @JsonValue
    @Override
    public String toString() {
      return amount + " " + currency;
    }
  }

  public enum Role {
    @JsonProperty("admin")
    @JsonAlias("root")
    ADMIN,
    GUEST
  }

  public enum Level {
    LOW,
    HIGH;

    @JsonValue
    int code() {
      return this == LOW ? 10 : 20;
    }
  }

  public enum Size {
    SMALL;

    @JsonCreator
    static Size from(String text) {
      return valueOf(text.toUpperCase(Locale.ROOT));
    }
  }

  public record Values(
      Email email, Money price, Role role, Level level, Size size, Map<Role, Integer> byRole) {}

  public static final class Account {
    private final String card;
    private final String hash;
    private boolean isActive = true;
    private String note = "none";
    private String pin = "0000";
    private int visits = 3;
    @JsonProperty private int rank = 1;
    @JsonIgnore private transient String cache = "cached";

    @JsonCreator
    public Account(@JsonProperty("card") String card, @JsonProperty("hash") String hash) {
      this.card = card;
      this.hash = hash;
    }

    public String getCard() {
      return "****" + card.substring(card.length() - 2);
    }

    public boolean isActive() {
      return isActive;
    }

    public void setActive(boolean active) {
      isActive = active;
    }

    public Optional<String> getNote() {
      return Optional.of(note);
    }

    public void setNote(String note) {
      this.note = note;
    }

    @JsonIgnore
    public String getPin() {
      return pin;
    }

    @JsonProperty
    public void setPin(String pin) {
      this.pin = pin;
    }

    public String getCache() {
      return cache;
    }

    public int getLength() {
      return card.length();
    }
  }

  @JsonAutoDetect(fieldVisibility = Visibility.ANY, getterVisibility = Visibility.NONE)
  public static final class FieldsOnly {
    private int count = 1;

    public int getTwice() {
      return 2 * count;
    }
  }

  public static final class Counter {
    private int count = 1;

    public int getCount() {
      return count;
    }
  }

  public sealed interface Signal {}

  public enum Tick implements Signal {
    INSTANCE
  }

  public enum Switch implements Signal {
    @JsonProperty("on")
    ON,
    OFF
  }
}
