package io.actormesh.samples.conduit;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.view.View;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The account of one user. Its key is a random ID, because the name and the e-mail address can
 * change.
 */
final class Users {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("users", Command.class);
  static final DurableEntity<Command, Change, Account> ENTITY =
      DurableEntity.builder(CONTRACT, Change.class, Account.class)
          .emptyState(Account::empty)
          .fold(Account::after)
          .on(Get.class, Get::replyTo, (account, get) -> reply(account))
          .on(Save.class, Save::replyTo, Users::save)
          .build();
  static final View<Author> AUTHORS =
      View.of("authors", 1, CONTRACT, Author.class)
          .fold(Details.class, (row, event) -> Optional.of(event.value().author()));

  sealed interface Command {}

  record Get(String id, ActorRef<Account> replyTo) implements Command {}

  /** Stores a change, unless the account has changed since the given version. */
  record Save(String id, long version, Change change, ActorRef<Boolean> replyTo)
      implements Command {}

  sealed interface Change {}

  record Details(Author author, String email, String passwordHash) implements Change {
    List<String> uniqueKeys() {
      return List.of("username:" + author.username(), "email:" + email.toLowerCase(Locale.ROOT));
    }
  }

  record Followed(String user, boolean active) implements Change {}

  record Author(String username, Optional<String> bio, Optional<String> image) {
    static final Author NONE = new Author("", Optional.empty(), Optional.empty());
  }

  record Account(String id, long version, Details details, Set<String> following) {
    static Account empty(String id) {
      return new Account(id, 0, new Details(Author.NONE, "", ""), Set.of());
    }

    Account after(Change change) {
      return change instanceof Followed f
          ? new Account(id, version + 1, details, toggle(following, f.user(), f.active()))
          : new Account(id, version + 1, (Details) change, following);
    }
  }

  private Users() {}

  /** Returns a copy of a set of users with or without one of them. */
  static Set<String> toggle(Set<String> users, String user, boolean member) {
    return Stream.concat(users.stream(), Stream.of(user))
        .filter(each -> member || !each.equals(user))
        .collect(Collectors.toSet());
  }

  private static EntityDecision<Change, Account, Boolean> save(Account account, Save save) {
    return account.version() == save.version()
        ? persist(save.change(), next -> true)
        : reply(false);
  }
}
