package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.ServiceClients;
import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.annotation.ResponseStatus;

/** A service whose handlers use Spring's beans and Spring Security. */
final class Vault {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("vault", Command.class).errors(PaymentRequired.class).build();

  /** A service that passes each request on to the vault. */
  static final ServiceContract<Relay> FRONT = ServiceContract.of("front", Relay.class);

  sealed interface Command {}

  record Whoami(ActorRef<Seen> replyTo) implements Command {}

  /** Replies whether Spring Security has a user outside of {@code runAs}. */
  record HasThreadUser(ActorRef<Boolean> replyTo) implements Command {}

  /** Opens the vault, and replies with the number of times that this actor has opened it. */
  record Open(ActorRef<Integer> replyTo) implements Command {}

  record Rent(@KnownBox String box, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  /** Waits in the stash until the next {@link Release}. */
  record Hold(ActorRef<Seen> replyTo) implements Command {}

  record Release(ActorRef<Integer> replyTo) implements Command {}

  record Relay(ActorRef<Integer> replyTo) {}

  /** The values that a handler sees. */
  record Seen(
      String identity, String user, List<String> authorities, String requestId, String traceId) {

    static Seen of(ActorRef<?> replyTo) {
      MeshRequest request = MeshRequest.of(replyTo);
      Optional<CallContext> call = request.context();
      Authentication user = request.runAs(Vault::currentUser).orElse(null);
      return new Seen(
          call.map(CallContext::identity).orElse(""),
          user == null ? "" : user.getName(),
          user == null
              ? List.of()
              : user.getAuthorities().stream()
                  .map(GrantedAuthority::getAuthority)
                  .sorted()
                  .toList(),
          call.map(CallContext::requestId).orElse(""),
          call.map(CallContext::trace).map(TraceContext::traceId).orElse(""));
    }
  }

  @ResponseStatus(HttpStatus.PAYMENT_REQUIRED)
  static final class PaymentRequired extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PaymentRequired(String message) {
      super(message);
    }
  }

  @Target(ElementType.FIELD)
  @Retention(RetentionPolicy.RUNTIME)
  @Constraint(validatedBy = KnownBoxValidator.class)
  @interface KnownBox {
    String message() default "is unknown";

    Class<?>[] groups() default {};

    Class<? extends Payload>[] payload() default {};
  }

  record KnownBoxValidator(Door door) implements ConstraintValidator<KnownBox, String> {
    @Override
    public boolean isValid(String box, ConstraintValidatorContext context) {
      return door.hasBox(box);
    }
  }

  static class Door {
    @PreAuthorize("hasRole('ADMIN')")
    public void open() {}

    public boolean hasBox(String box) {
      return box.equals("b1");
    }
  }

  private Vault() {}

  static Optional<Authentication> currentUser() {
    return Optional.ofNullable(SecurityContextHolder.getContext().getAuthentication());
  }

  static Behavior<Command> create(Door door) {
    AtomicInteger opened = new AtomicInteger();
    Behavior<Command> released =
        Behaviors.receiveMessage(
            command -> {
              Hold hold = (Hold) command;
              hold.replyTo().tell(Seen.of(hold.replyTo()));
              return Behaviors.same();
            });
    return Behaviors.withStash(
        10,
        stash ->
            Behaviors.receiveMessage(
                command -> {
                  if (command instanceof Whoami whoami) {
                    whoami.replyTo().tell(Seen.of(whoami.replyTo()));
                  } else if (command instanceof Open open) {
                    int times =
                        MeshRequest.of(open.replyTo())
                            .runAs(
                                () -> {
                                  door.open();
                                  return opened.incrementAndGet();
                                });
                    open.replyTo().tell(times);
                  } else if (command instanceof HasThreadUser query) {
                    query.replyTo().tell(currentUser().isPresent());
                  } else if (command instanceof Rent rent) {
                    rent.replyTo().tell(StatusReply.error(new PaymentRequired("Pay first")));
                  } else if (command instanceof Release release) {
                    release.replyTo().tell(stash.size());
                    var unused = stash.unstashAll(released);
                  } else {
                    stash.stash(command);
                  }
                  return Behaviors.same();
                }));
  }

  static Behavior<Relay> front(ServiceClients clients) {
    return Behaviors.receiveMessage(
        relay -> {
          MeshReplies.reply(
              relay.replyTo(),
              clients.onBehalfOf(relay.replyTo()).client(CONTRACT).<Integer>ask(Open::new));
          return Behaviors.same();
        });
  }
}
