package io.actormesh.validation;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.GroupSequence;
import jakarta.validation.Payload;
import jakarta.validation.Valid;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.DecimalMin;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import jakarta.validation.groups.ConvertGroup;
import jakarta.validation.groups.Default;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.IntSupplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;

/** The table of {@link ConstraintPlacementTest}: one message for each placement of a constraint. */
@SuppressWarnings("ArrayRecordComponent") // Arrays are among the placements.
final class Placements {

  private Placements() {}

  /** The JSON of a message or stream element, with single quotes, and the expected results. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Case {
    String valid();

    String invalid();

    /** Returns a part of the error for the invalid message, or nothing if the message passes. */
    String error() default "";

    /** Returns parts of the startup warning, of which the first names the constraint. */
    String[] warning() default {};
  }

  sealed interface Command {}

  record Line(@Positive int qty) {}

  record StrictLine(@Positive(groups = Strict.class) int qty) {}

  record Broken(@Email int code) {}

  record Box<T>(@Valid T value) {}

  record Tree(Optional<@Valid Line> line, List<@Valid Tree> children) {}

  sealed interface Payment {}

  record Card(@Positive int qty) implements Payment {}

  record Cash() implements Payment {}

  interface HasAccessor {
    @Positive int x();
  }

  interface HasGetter {
    @Positive int getCount();
  }

  abstract static class Base {
    @Positive public int x;
  }

  interface Strict {}

  interface Stricter extends Strict {}

  @GroupSequence({Default.class, Strict.class})
  interface Ordered {}

  @NotBlank @Size(max = 3) @Constraint(validatedBy = {})
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Code {
    String message() default "must be a code";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
  }

  @Constraint(validatedBy = {EvenNumber.class, EvenSupplier.class, EvenText.class})
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Even {
    String message() default "must be even";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
  }

  public static final class EvenNumber implements ConstraintValidator<Even, Integer> {
    @Override
    public boolean isValid(Integer value, ConstraintValidatorContext context) {
      return value % 2 == 0;
    }
  }

  public static final class EvenSupplier implements ConstraintValidator<Even, IntSupplier> {
    @Override
    public boolean isValid(IntSupplier value, ConstraintValidatorContext context) {
      return value.getAsInt() % 2 == 0;
    }
  }

  public record EvenText(int divisor) implements ConstraintValidator<Even, String> {
    @Override
    public boolean isValid(String value, ConstraintValidatorContext context) {
      return value.length() % divisor == 0;
    }
  }

  // Members

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ")
  record OnComponent(@Positive int x) implements Command {}

  @Case(valid = "{'x':'ab'}", invalid = "{'x':'ac'}", error = "x: ")
  record Repeated(@Pattern(regexp = "a.") @Pattern(regexp = ".b") String x) implements Command {}

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", warning = "@Positive on x")
  record OnAccessor(int x) implements Command {
    @Override
    @Positive public int x() {
      return x;
    }
  }

  @Case(
      valid = "{'x':1}",
      invalid = "{'x':-1}",
      warning = {"@AssertTrue on ordered", "getter"})
  record OnMethod(int x) implements Command {
    @AssertTrue boolean ordered() {
      return x > 0;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "ordered: ")
  record OnGetter(int x) implements Command {
    @AssertTrue boolean isOrdered() {
      return x > 0;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", warning = "@Positive on x")
  record OnInterfaceAccessor(int x) implements Command, HasAccessor {}

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "count: ")
  record OnInterfaceGetter(int x) implements Command, HasGetter {
    @Override
    public int getCount() {
      return x;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", warning = "@Positive on x")
  record OnConstructor(int x) implements Command {
    OnConstructor(@Positive int x) {
      this.x = x;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ")
  static final class OnSuperclassField extends Base implements Command {}

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", warning = "@Positive on setX")
  static final class OnSetter implements Command {
    private int x;

    public int getX() {
      return x;
    }

    public void setX(@Positive int x) {
      this.x = x;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ", warning = "@NotNull on replyTo")
  record OnReplyReference(@Positive int x, @NotNull ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "{'x':[1]}", invalid = "{'x':[-1]}", error = "x[0]: ")
  static final class OnFieldAndGetter implements Command {
    private List<@Positive Integer> x = List.of();

    public Optional<@NotNull List<Integer>> getX() {
      return Optional.of(x);
    }

    public void setX(List<Integer> x) {
      this.x = x;
    }
  }

  // Containers

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ")
  record InOptional(Optional<@Positive Integer> x) implements Command {}

  @Case(valid = "{'x':[[1]]}", invalid = "{'x':[[-1]]}", error = "x[0][0]: ")
  record InNestedLists(List<List<@Positive Integer>> x) implements Command {}

  @Case(valid = "{'x':{'a':1}}", invalid = "{'x':{' ':1}}", error = "x[' ']: ")
  record OnMapKey(Map<@NotBlank String, Integer> x) implements Command {}

  @Case(valid = "{'x':['a']}", invalid = "{'x':['a','b']}", error = "x: ")
  record OnArray(@Size(max = 1) String[] x) implements Command {}

  @Case(valid = "{'x':[['a']]}", invalid = "{'x':[['']]}", warning = "@NotBlank on x[][]")
  record OnArrayElement(List<@NotBlank String[]> x) implements Command {}

  @Case(valid = "{'x':[1]}", invalid = "{'x':[-1]}", warning = "@Positive on x[]")
  record OnWildcardBound(List<? extends @Positive Integer> x) implements Command {}

  @Case(valid = "{'x':[1]}", invalid = "{'x':[-1]}", error = "x[]: ")
  record InConvertedCollection(SortedSet<@Positive Integer> x) implements Command {}

  // Cascades

  @Case(valid = "{'x':{'qty':1}}", invalid = "{'x':{'qty':-1}}", error = "x.qty: ")
  record Cascaded(@Valid Line x) implements Command {}

  @Case(
      valid = "{'x':{'qty':1}}",
      invalid = "{'x':{'qty':-1}}",
      warning = {"@Positive on qty", "NotCascaded.x"})
  record NotCascaded(Line x) implements Command {}

  @Case(valid = "{'x':[{'qty':1}]}", invalid = "{'x':[{'qty':-1}]}", error = "x[0].qty: ")
  record ValidList(@Valid List<Line> x) implements Command {}

  @Case(valid = "{'x':[{'qty':1}]}", invalid = "{'x':[{'qty':-1}]}", error = "x[0].qty: ")
  record ValidArray(@Valid Line[] x) implements Command {}

  @Case(valid = "{'x':{'qty':1}}", invalid = "{'x':{'qty':-1}}", error = "x.qty: ")
  record ValidOptional(@Valid Optional<Line> x) implements Command {}

  @Case(valid = "{'x':{'a':{'qty':1}}}", invalid = "{'x':{'a':{'qty':-1}}}", error = "x['a'].qty: ")
  record ValidMap(@Valid Map<String, Line> x) implements Command {}

  @Case(valid = "{'x':[{'qty':1}]}", invalid = "{'x':[{'qty':-1}]}", warning = "@Positive on qty")
  record ValidOptionalList(@Valid Optional<List<Line>> x) implements Command {}

  @Case(
      valid = "{'x':{'a':[{'qty':1}]}}",
      invalid = "{'x':{'a':[{'qty':-1}]}}",
      warning = "@Positive on qty")
  record ValidMapOfLists(@Valid Map<String, List<Line>> x) implements Command {}

  @Case(
      valid = "{'x':[[{'qty':1}]]}",
      invalid = "{'x':[[{'qty':-1}]]}",
      warning = "@Positive on qty")
  record ValidInnerList(List<@Valid List<Line>> x) implements Command {}

  @Case(
      valid = "{'x':[[{'qty':1}]]}",
      invalid = "{'x':[[{'qty':-1}]]}",
      warning = "@Positive on qty")
  record ValidMatrix(@Valid Line[][] x) implements Command {}

  @Case(
      valid = "{'x':{'a':{'qty':1}}}",
      invalid = "{'x':{'a':{'qty':-1}}}",
      warning = "@Positive on qty")
  record ValidMapKey(Map<@Valid String, Line> x) implements Command {}

  @Case(valid = "{'x':[{'qty':1}]}", invalid = "{'x':[{'qty':-1}]}", error = "x[0].qty: ")
  record OptionalListOfValid(Optional<List<@Valid Line>> x) implements Command {}

  @Case(
      valid = "{'x':{'a':[{'qty':1}]}}",
      invalid = "{'x':{'a':[{'qty':-1}]}}",
      error = "x['a'][0].qty: ")
  record MapOfListsOfValid(Map<String, List<@Valid Line>> x) implements Command {}

  @Case(
      valid = "{'x':{'value':[{'qty':1}]}}",
      invalid = "{'x':{'value':[{'qty':-1}]}}",
      error = "x.value[0].qty: ")
  record ValidGeneric(@Valid Box<List<Line>> x) implements Command {}

  @Case(
      valid = "{'x':{'value':{'qty':1}}}",
      invalid = "{'x':{'value':{'qty':-1}}}",
      warning = {"@Positive on qty", "HV000197"})
  record ValidTypeArgument(Box<@Valid Line> x) implements Command {}

  @Case(
      valid = "{'x':{'children':[{'line':{'qty':1}}]}}",
      invalid = "{'x':{'children':[{'line':{'qty':-1}}]}}",
      error = "x.children[0].line.qty: ")
  record Recursive(@Valid Tree x) implements Command {}

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "line.qty: ")
  record CascadedGetter(int x) implements Command {
    @Valid Line getLine() {
      return new Line(x);
    }
  }

  @Case(
      valid = "{'x':{'card':{'qty':1}}}",
      invalid = "{'x':{'card':{'qty':-1}}}",
      error = "x.qty: ")
  record SealedSubtype(@Valid Payment x) implements Command {}

  @Case(
      valid = "{'x':{'card':{'qty':1}}}",
      invalid = "{'x':{'card':{'qty':-1}}}",
      warning = {"@Positive on qty", "Card"})
  record SealedSubtypeNotCascaded(Payment x) implements Command {}

  // Groups

  @Case(
      valid = "{'x':1}",
      invalid = "{'x':-1}",
      warning = {"@Positive on x", "group"})
  record InOtherGroup(@Positive(groups = Strict.class) int x) implements Command {}

  @Case(valid = "{'x':{'qty':1}}", invalid = "{'x':{'qty':-1}}", error = "x.qty: ")
  record InInheritedGroup(@Valid @ConvertGroup(to = Stricter.class) StrictLine x)
      implements Command {}

  @Case(valid = "{'x':{'qty':1}}", invalid = "{'x':{'qty':-1}}", error = "x.qty: ")
  record InSequence(@Valid @ConvertGroup(to = Ordered.class) StrictLine x) implements Command {}

  @Case(
      valid = "{'x':{'qty':1}}",
      invalid = "{'x':{'qty':-1}}",
      warning = {"@Positive on qty", "group"})
  record ConvertedToOtherGroup(@Valid @ConvertGroup(to = Strict.class) Line x) implements Command {}

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ")
  @GroupSequence({RedefinedDefault.class, Strict.class})
  record RedefinedDefault(@Positive(groups = Strict.class) int x) implements Command {}

  // Composed, custom and class-level constraints

  @Case(valid = "{'x':'abc'}", invalid = "{'x':'abcd'}", error = "x: ")
  record Composed(@Code String x) implements Command {}

  @Case(valid = "{'x':2}", invalid = "{'x':1}", error = "x: ")
  record NotNullSafe(@Even Integer x) implements Command {}

  @Case(valid = "{'x':2}", invalid = "{'x':1}", error = "must be even")
  @Even record OnClass(int x) implements Command, IntSupplier {
    @Override
    public int getAsInt() {
      return x;
    }
  }

  @Case(valid = "{'x':7}", invalid = "{'x':-7}", error = "x: ")
  record GuardedConstructor(@Positive int x) implements Command {
    GuardedConstructor {
      if (Math.abs(x) != 7) {
        throw new IllegalArgumentException("x");
      }
    }
  }

  // Unusable constraints next to an enforced constraint

  @Case(
      valid = "{'x':1,'y':'a'}",
      invalid = "{'x':-1,'y':'a'}",
      error = "x: ",
      warning = {"@Size on y", "HV000030"})
  record SizeOfOptional(@Positive int x, @Size(max = 3) Optional<String> y) implements Command {}

  @Case(
      valid = "{'x':1,'y':1}",
      invalid = "{'x':-1,'y':1}",
      error = "x: ",
      warning = {"@NotBlank on y", "HV000030"})
  record NoValidator(@Positive int x, @NotBlank Integer y) implements Command {}

  @Case(
      valid = "{'x':1,'y':{'a':[1]}}",
      invalid = "{'x':-1,'y':{'a':[1]}}",
      error = "x: ",
      warning = {"@Email on y[][]", "HV000030"})
  record NoElementValidator(@Positive int x, Map<String, List<@Email Integer>> y)
      implements Command {}

  @Case(
      valid = "{'x':1,'y':[[1]]}",
      invalid = "{'x':-1,'y':[[1]]}",
      error = "x: ",
      warning = {"@Email on y[][][]", "HV000030"})
  record NoDeepElementValidator(@Positive int x, Optional<List<List<@Email Integer>>> y)
      implements Command {}

  @Case(
      valid = "{'x':1,'y':{'value':'a'}}",
      invalid = "{'x':-1,'y':{'value':'a'}}",
      error = "x: ",
      warning = {"@NotBlank on y[]", "HV000197"})
  record NoExtractor(@Positive int x, Box<@NotBlank String> y) implements Command {}

  @Case(
      valid = "{'x':1,'y':'a'}",
      invalid = "{'x':-1,'y':'a'}",
      error = "x: ",
      warning = {"@Pattern on y", "Unclosed character class"})
  record InvalidPattern(@Positive int x, @Pattern(regexp = "[") String y) implements Command {}

  @Case(
      valid = "{'x':1,'y':'a'}",
      invalid = "{'x':-1,'y':'a'}",
      error = "x: ",
      warning = "@Size on y")
  record InvalidBounds(@Positive int x, @Size(min = 3, max = 1) String y) implements Command {}

  @Case(
      valid = "{'x':1,'y':1}",
      invalid = "{'x':-1,'y':1}",
      error = "x: ",
      warning = "@DecimalMin on y")
  record InvalidDecimal(@Positive int x, @DecimalMin("one") int y) implements Command {}

  @Case(
      valid = "{'x':1,'y':1}",
      invalid = "{'x':-1,'y':1}",
      error = "x: ",
      warning = {"@Code on y", "HV000030"})
  record ComposedOnWrongType(@Positive int x, @Code Integer y) implements Command {}

  @Case(
      valid = "{'x':1,'y':'a'}",
      invalid = "{'x':-1,'y':'a'}",
      error = "x: ",
      warning = {"@Even on y", "HV000064"})
  record ValidatorWithoutConstructor(@Positive int x, @Even String y) implements Command {}

  @Case(
      valid = "{'x':1,'y':1}",
      invalid = "{'x':-1,'y':1}",
      error = "x: ",
      warning = {"@Even on the class", "HV000030"})
  @Even record ClassWithoutValidator(@Positive int x, int y) implements Command {}

  @Case(
      valid = "{'x':1,'y':[{'code':1}]}",
      invalid = "{'x':-1,'y':[{'code':1}]}",
      error = "x: ",
      warning = {"@Email on code", "Broken"})
  record UnusableInNestedType(@Positive int x, List<@Valid Broken> y) implements Command {}

  @Case(
      valid = "{'x':1}",
      invalid = "{'x':-1}",
      error = "count: ",
      warning = "@NotBlank on getSize")
  record UnusableBesideGetter(int x) implements Command, HasGetter {
    @Override
    public int getCount() {
      return x;
    }

    @NotBlank int getSize() {
      return x;
    }
  }

  @Case(valid = "{'x':1}", invalid = "{'x':-1}", error = "x: ", warning = "@NotBlank on y")
  static final class UnusableBesideSuperclass extends Base implements Command {
    @NotBlank public int y;
  }

  @Case(
      valid = "{'x':1}",
      invalid = "{'x':-1}",
      warning = {"@Positive on x", "HV000054"})
  @GroupSequence(Strict.class)
  record InvalidSequence(@Positive int x) implements Command {}

  // Stream elements

  @Case(valid = "{'qty':1}", invalid = "{'qty':-1}", error = "x[].qty: ")
  record StreamOfObjects(Source<Line, NotUsed> x, ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "{'qty':1}", invalid = "{'qty':-1}", error = "x[].qty: ")
  record StreamOfValid(Source<@Valid Line, NotUsed> x, ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "{'qty':1}", invalid = "{'qty':-1}", error = "x[].qty: ")
  record ValidStream(@Valid @NotNull Source<Line, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(valid = "'a'", invalid = "' '", error = "x[]: ")
  record StreamOfScalars(Source<@NotBlank String, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(valid = "{'card':{'qty':1}}", invalid = "{'card':{'qty':-1}}", error = "x[].qty: ")
  record StreamOfSubtypes(Source<Payment, NotUsed> x, ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "[1]", invalid = "[1,2]", error = "x[]: ")
  record StreamOfSizedLists(Source<@Size(max = 1) List<Integer>, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(valid = "[1]", invalid = "[1,-1]", error = "x[][1]: ")
  record StreamOfConstrainedLists(
      Source<List<@Positive Integer>, NotUsed> x, ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "{'a':[{'qty':1}]}", invalid = "{'a':[{'qty':-1}]}", error = "x[]['a'][0].qty: ")
  record StreamOfListsOfValid(
      Source<Map<String, List<@Valid Line>>, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(
      valid = "[{'qty':1}]",
      invalid = "[{'qty':-1}]",
      warning = {"@Positive on qty", "StreamOfLists.x"})
  record StreamOfLists(Source<List<Line>, NotUsed> x, ActorRef<Done> replyTo) implements Command {}

  @Case(valid = "{'qty':1}", invalid = "{'qty':-1}", error = "x[].qty: ")
  record StreamInOtherGroup(
      Source<@Valid @ConvertGroup(to = Strict.class) StrictLine, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(
      valid = "1",
      invalid = "-1",
      warning = {"@NotBlank on x[]", "HV000030"})
  record StreamWithoutValidator(Source<@NotBlank Integer, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}

  @Case(valid = "{'qty':1}", invalid = "{'qty':-1}", error = "x[].qty: ", warning = "@Size on x")
  record SizeOfStream(@Size(max = 3) Source<Line, NotUsed> x, ActorRef<Done> replyTo)
      implements Command {}
}
