package io.actormesh.samples.conduit;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.samples.conduit.Claims.Claim;
import io.actormesh.samples.conduit.Users.Account;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads and changes accounts, and keeps their names and e-mail addresses unique; see
 * docs/how-to/idempotency-keys.md#unique-keys.
 */
record Accounts(ServiceClient<Users.Command> users, ServiceClient<Claims.Command> claims) {

  CompletionStage<Account> get(String id) {
    return id.isEmpty() ? completedFuture(Account.empty(id)) : users.ask(r -> new Users.Get(id, r));
  }

  /** Returns the account with a unique key, such as {@code username:ann}. */
  CompletionStage<Optional<Account>> find(String key) {
    return claims
        .ask(Claims.Get::new, key)
        .thenCompose(claim -> get(claim.owner()))
        .thenApply(
            owner -> Optional.of(owner).filter(it -> it.details().uniqueKeys().contains(key)));
  }

  /** Changes an account. After a lost race, it starts again until the request's deadline. */
  CompletionStage<Account> update(String id, Function<Account, Users.Change> edit) {
    return get(id)
        .thenCompose(read -> tryUpdate(read, edit.apply(read)))
        .thenCompose(saved -> saved ? get(id) : update(id, edit));
  }

  private CompletionStage<Boolean> tryUpdate(Account read, Users.Change change) {
    CompletionStage<Boolean> claimed = completedFuture(true);
    for (String key : read.after(change).details().uniqueKeys()) {
      if (!read.details().uniqueKeys().contains(key)) {
        claimed = and(claimed, () -> claim(key, read.id()));
      }
    }
    return and(claimed, () -> save(read, change));
  }

  private CompletionStage<Boolean> claim(String key, String id) {
    return claims.ask(Claims.Get::new, key).thenCompose(read -> take(key, read, id));
  }

  private CompletionStage<Boolean> take(String key, Claim read, String id) {
    CompletionStage<Boolean> free =
        read.owner().isEmpty() || read.owner().equals(id)
            ? completedFuture(true)
            : get(read.owner()).thenCompose(owner -> fence(owner, key));
    return and(free, () -> claims.ask(r -> new Claims.Take(key, read, id, r)));
  }

  /** Increases the version of an account that lacks the key, so that its pending write fails. */
  private CompletionStage<Boolean> fence(Account owner, String key) {
    if (owner.details().uniqueKeys().contains(key)) {
      throw new ApiError(409, key.substring(0, key.indexOf(':')), "has already been taken");
    }
    return and(pause(), () -> save(owner, owner.details()));
  }

  private CompletionStage<Boolean> save(Account read, Users.Change change) {
    return users.ask(r -> new Users.Save(read.id(), read.version(), change, r));
  }

  private static CompletionStage<Boolean> and(
      CompletionStage<Boolean> first, Supplier<CompletionStage<Boolean>> next) {
    return first.thenCompose(ok -> ok ? next.get() : first);
  }

  /** Gives a pending write time to finish, so that rivals do not keep fencing each other. */
  private static CompletionStage<Boolean> pause() {
    long millis = ThreadLocalRandom.current().nextLong(500, 1000);
    return new CompletableFuture<Boolean>().completeOnTimeout(true, millis, MILLISECONDS);
  }
}
