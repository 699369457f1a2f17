package io.actormesh.samples.conduit;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.view.View;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * The account of one user. Its key is a random ID, because the name and the e-mail address can
 * change.
 */
final class Users extends EventSourcedBehavior<Users.Command, Users.Change, Users.Account> {
  static final ServiceContract<Command> CONTRACT = ServiceContract.of("users", Command.class);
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

  Users(String id) {
    super(PersistenceId.of("users", id));
  }

  /** Returns a copy of a set of users with or without one of them. */
  static Set<String> toggle(Set<String> users, String user, boolean member) {
    return Stream.concat(users.stream(), Stream.of(user))
        .filter(each -> member || !each.equals(user))
        .collect(Collectors.toSet());
  }

  @Override
  public Account emptyState() {
    return Account.empty(persistenceId().entityId());
  }

  @Override
  public CommandHandler<Command, Change, Account> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Get.class, (state, get) -> Effect().reply(get.replyTo(), state))
        .onCommand(Save.class, this::onSave)
        .build();
  }

  private Effect<Change, Account> onSave(Account state, Save save) {
    return state.version() == save.version()
        ? Effect().persist(save.change()).thenReply(save.replyTo(), any -> true)
        : Effect().reply(save.replyTo(), false);
  }

  @Override
  public EventHandler<Account, Change> eventHandler() {
    return Account::after;
  }
}
