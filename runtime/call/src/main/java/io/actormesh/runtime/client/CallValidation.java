package io.actormesh.runtime.client;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FieldError;
import io.actormesh.runtime.failure.InvalidRequest;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.stream.RequestStreams;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The constraints of a service's messages, which the calling node enforces. Immutable. */
final class CallValidation<C> {

  private static final Logger LOG = LoggerFactory.getLogger(CallValidation.class);

  private final Map<Operation<C>, MessageValidator.Check> messages = new HashMap<>();
  private final Map<Operation<C>, MessageValidator.Check> elements = new HashMap<>();

  CallValidation(ServiceContract<C> contract, MessageValidator validator) {
    for (Operation<C> operation : contract.operations()) {
      MessageValidator.Enforcement enforcement = validator.enforcementOf(operation);
      enforcement.message().ifPresent(check -> messages.put(operation, check));
      enforcement.element().ifPresent(check -> elements.put(operation, check));
    }
  }

  /** Returns a message whose streamed argument fails at its first invalid element. */
  C withCheckedElements(Operation<C> operation, C message) {
    MessageValidator.Check check = elements.get(operation);
    Source<Object, NotUsed> stream = check == null ? null : operation.argument(message);
    return check == null || stream == null
        ? message
        : operation.withArgument(
            message, RequestStreams.derived(stream.map(check::require), stream));
  }

  /** Returns the failure of a call whose message is invalid, or null if the message is valid. */
  @Nullable MeshFailure validate(Call<C> call) {
    MessageValidator.Check check = messages.get(call.target.operation());
    if (check == null) {
      return null;
    }
    try {
      List<FieldError> errors = check.errors(call.message);
      return errors.isEmpty()
          ? null
          : new InvalidRequest(
              call.detail(
                  FailureCode.BAD_REQUEST,
                  Started.NO,
                  MessageValidator.Check.describe(errors),
                  null),
              errors);
    } catch (RuntimeException | StackOverflowError e) {
      LOG.debug("Failed to validate a message for {}", call.target.path(), e);
      return failure(call, FailureCode.INTERNAL, "Failed to validate the message: " + e);
    }
  }

  private static MeshFailure failure(Call<?> call, FailureCode code, String message) {
    return MeshFailure.of(call.detail(code, Started.NO, message, null));
  }
}
