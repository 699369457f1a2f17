package io.actormesh.manual;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Positive;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/** The code of docs/how-to/expose-a-service.md#bean-validation. */
final class ValidationSnippets {

  interface Command {}

  record Line(@NotBlank String name, @Positive int quantity) {}

  record Order(@NotEmpty List<@Valid Line> lines, ActorRef<Done> replyTo) implements Command {}
}
