package io.actormesh.durable.entities;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Scheduler;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.ExceptionHandler;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.pattern.StatusReply;

/** The HTTP API of a library, written for plain Pekko. */
final class LoanRoutes extends AllDirectives {

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Scheduler scheduler;
  private final Function<String, ActorRef<Book.Command>> books;

  LoanRoutes(ActorSystem<?> system, Function<String, ActorRef<Book.Command>> books) {
    this.scheduler = system.scheduler();
    this.books = books;
  }

  Route route() {
    ExceptionHandler conflicts =
        ExceptionHandler.newBuilder()
            .match(
                StatusReply.ErrorMessage.class,
                error -> complete(StatusCodes.CONFLICT, error.getMessage()))
            .build();
    return handleExceptions(
        conflicts,
        () ->
            pathPrefix(
                "loans",
                () ->
                    path(isbn -> post(() -> formField("reader", reader -> borrow(isbn, reader))))));
  }

  private Route borrow(String isbn, String reader) {
    CompletionStage<Done> loan =
        AskPattern.askWithStatus(
            books.apply(isbn), replyTo -> new Book.Borrow(reader, replyTo), TIMEOUT, scheduler);
    return onSuccess(loan, done -> complete(StatusCodes.CREATED));
  }
}
