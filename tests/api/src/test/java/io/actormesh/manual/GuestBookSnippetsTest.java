package io.actormesh.manual;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DecisionContext;
import io.actormesh.runtime.node.DurableEntity;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Runs the manual's example of a decision with a context. */
class GuestBookSnippetsTest {

  record Sign(String id, ActorRef<Book> replyTo) {}

  record Signed(String name, Instant at) {}

  record Book(int entries) {}

  private final DurableEntity<Sign, Signed, Book> guestBook =
      DurableEntity.builder(ServiceContract.of("guest-book", Sign.class), Signed.class, Book.class)
          .emptyState(id -> new Book(0))
          .fold((book, signed) -> new Book(book.entries() + 1))
          .on(
              Sign.class,
              Sign::replyTo,
              (book, sign, context) ->
                  persist(
                      new Signed(context.identity().orElse("anonymous"), context.now()),
                      next -> next))
          .build();

  @Test
  void decisionUsesTheSuppliedContext() {
    Instant noon = Instant.parse("2027-01-01T12:00:00Z");
    Sign sign = new Sign("lobby", TestInbox.<Book>create().getRef());

    Book book = guestBook.replay("lobby", List.of(new Signed("ann", Instant.EPOCH)));
    DecisionContext bob = DecisionContext.of("lobby").withIdentity("bob").withNow(noon);
    assertThat(guestBook.apply(book, sign, bob).events()).containsExactly(new Signed("bob", noon));
    assertThat(book.entries()).isOne();
  }
}
