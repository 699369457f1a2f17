package io.actormesh.samples.conduit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.View;
import io.actormesh.samples.conduit.Api.NewUser;
import io.actormesh.samples.conduit.Api.Password;
import io.actormesh.samples.conduit.Api.Profile;
import io.actormesh.samples.conduit.Api.ProfileReply;
import io.actormesh.samples.conduit.Api.User;
import io.actormesh.samples.conduit.Api.UserEdit;
import io.actormesh.samples.conduit.Api.UserReply;
import io.actormesh.samples.conduit.Users.Account;
import io.actormesh.samples.conduit.Users.Author;
import io.actormesh.samples.conduit.Users.Details;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The operations on users for one request.
 *
 * @param me the ID of the authenticated user, or an empty string
 */
record UserRequest(ServiceClients clients, Credentials credentials, String me) {
  Accounts accounts() {
    return new Accounts(clients.client(Users.CONTRACT), clients.client(Claims.CONTRACT));
  }

  CompletionStage<UserReply> register(NewUser user) {
    String id = UUID.randomUUID().toString();
    var author = new Author(user.username(), Optional.empty(), Optional.empty());
    return Credentials.hash(id, user.password())
        .thenCompose(hash -> save(id, old -> new Details(author, user.email(), hash)));
  }

  CompletionStage<UserReply> login(Password user) {
    var account =
        accounts()
            .find("email:" + user.email().toLowerCase(Locale.ROOT))
            .thenApply(found -> found.orElse(Account.empty("unknown")));
    return account
        .thenCompose(it -> Credentials.hash(it.id(), user.password()))
        .thenCombine(account, this::verify);
  }

  private UserReply verify(String hash, Account account) {
    if (!MessageDigest.isEqual(
        hash.getBytes(UTF_8), account.details().passwordHash().getBytes(UTF_8))) {
      throw new ApiError(401, "credentials", "invalid");
    }
    return reply(account);
  }

  CompletionStage<UserReply> currentUser() {
    return accounts().get(me).thenApply(this::reply);
  }

  CompletionStage<UserReply> update(UserEdit edit) {
    return edit.password()
        .map(password -> Credentials.hash(me, password.orElseThrow()))
        .orElse(completedFuture(""))
        .thenCompose(hash -> save(me, old -> edited(old.details(), edit, hash)));
  }

  private static Details edited(Details old, UserEdit edit, String hash) {
    String name = edit.username().flatMap(it -> it).orElse(old.author().username());
    String email = edit.email().flatMap(it -> it).orElse(old.email());
    var bio = edit.bio().orElse(old.author().bio()).filter(text -> !text.isEmpty());
    var image = edit.image().orElse(old.author().image()).filter(text -> !text.isEmpty());
    return new Details(
        new Author(name, bio, image), email, hash.isEmpty() ? old.passwordHash() : hash);
  }

  private CompletionStage<UserReply> save(String id, Function<Account, Users.Change> edit) {
    return accounts().update(id, edit).thenCompose(it -> visible(Users.AUTHORS, id, reply(it)));
  }

  /**
   * Delays a result until lists show the write. The write has succeeded even if the view is behind.
   */
  <T> CompletionStage<T> visible(View<?> view, String key, T result) {
    return clients
        .view(view)
        .awaiting(key, Duration.ofSeconds(2))
        .get(key)
        .handle((row, behind) -> result);
  }

  private UserReply reply(Account account) {
    Author it = account.details().author();
    String token = credentials.token(account.id());
    return new UserReply(
        new User(account.details().email(), token, it.username(), it.bio(), it.image()));
  }

  CompletionStage<ProfileReply> profile(String name) {
    return named(name).thenCombine(accounts().get(me), UserRequest::reply);
  }

  CompletionStage<ProfileReply> follow(String name, boolean active) {
    var other = named(name);
    return other
        .thenCompose(it -> accounts().update(me, any -> new Users.Followed(it.id(), active)))
        .thenCombine(other, (viewer, it) -> reply(it, viewer));
  }

  private CompletionStage<Account> named(String name) {
    return accounts()
        .find("username:" + name)
        .thenApply(found -> found.orElseThrow(() -> new ApiError(404, "profile", "not found")));
  }

  /** Returns the profiles of several users with one query. */
  CompletionStage<Function<String, Profile>> profiles(Stream<String> ids) {
    return clients
        .view(Users.AUTHORS)
        .getAll(ids.toList())
        .thenCombine(
            accounts().get(me),
            (all, viewer) -> id -> toProfile(id, all.getOrDefault(id, Author.NONE), viewer));
  }

  private static ProfileReply reply(Account user, Account viewer) {
    return new ProfileReply(toProfile(user.id(), user.details().author(), viewer));
  }

  private static Profile toProfile(String id, Author it, Account viewer) {
    return new Profile(it.username(), it.bio(), it.image(), viewer.following().contains(id));
  }
}
