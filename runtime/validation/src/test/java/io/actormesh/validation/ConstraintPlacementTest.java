package io.actormesh.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.validation.Placements.Case;
import io.actormesh.validation.Placements.Command;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks each row of {@link Placements} with the steps that the ingress applies to a request. */
class ConstraintPlacementTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("placements", Command.class);
  private static final JsonMessages JSON = new JsonMessages();

  static Stream<Named<Operation<Command>>> operations() {
    return CONTRACT.operations().stream().map(each -> Named.of(each.name(), each));
  }

  @ParameterizedTest
  @MethodSource("operations")
  void constraintIsEnforcedOrReportedAndValidMessagePasses(Operation<Command> operation) {
    Case row = operation.messageType().getAnnotation(Case.class);
    MessageValidator.Enforcement enforcement = MessageValidator.DEFAULT.enforcementOf(operation);

    assertThat(violations(operation, row.valid())).isNull();
    if (row.error().isEmpty()) {
      assertThat(violations(operation, row.invalid())).isNull();
    } else {
      assertThat(violations(operation, row.invalid())).contains(row.error());
    }
    if (row.warning().length == 0) {
      assertThat(row.error()).isNotEmpty();
      assertThat(enforcement.problems()).isEmpty();
    } else {
      assertThat(enforcement.problems()).singleElement().asString().contains(row.warning());
      // The OpenAPI document is generated from the enforced constraints.
      assertThat(enforcement.enforced().values().stream().flatMap(List::stream))
          .noneMatch(each -> each.toString().equals(row.warning()[0]));
    }
  }

  private static @Nullable String violations(Operation<Command> operation, String text) {
    byte[] json = text.replace('\'', '"').getBytes(UTF_8);
    Command message =
        JSON.read(operation, operation.streamsArgument() ? new byte[0] : json, Map.of());
    String violations =
        MessageValidator.DEFAULT
            .enforcementOf(operation)
            .message()
            .map(check -> check.violations(message))
            .orElse(null);
    if (violations != null || !operation.streamsArgument()) {
      return violations;
    }
    try {
      JSON.readArgumentElement(operation, json);
      return null;
    } catch (JsonProblem rejected) {
      return rejected.getMessage();
    }
  }
}
