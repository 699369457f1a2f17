package io.actormesh.samples.conduit;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.view.View;
import io.actormesh.samples.conduit.Api.ArticleEdit;
import jakarta.validation.Valid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.jspecify.annotations.Nullable;

/** One article with its comments and the users who have marked it as a favorite. */
final class Articles
    extends EventSourcedBehavior<Articles.Command, Articles.Change, Articles.State> {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("articles", Command.class)
          .operation(Apply.class, op -> op.deduplicated(Duration.ofDays(1)))
          .errors(ApiError.class)
          .build();
  static final View<Summary> SUMMARIES =
      View.of("articles", 1, CONTRACT, Summary.class)
          .fold(Change.class, (row, event) -> after(row, event.value()))
          .index("createdAt")
          .index("author", "createdAt")
          .index("tags", "createdAt")
          .index("fans", "createdAt");

  sealed interface Command {
    ActorRef<StatusReply<State>> replyTo();
  }

  record Get(String slug, ActorRef<StatusReply<State>> replyTo) implements Command {}

  record Apply(String slug, String user, @Valid Change change, ActorRef<StatusReply<State>> replyTo)
      implements Command {}

  sealed interface Change {}

  record Published(Summary summary, String body) implements Change {}

  record Edited(@Valid ArticleEdit edit, Instant at) implements Change {}

  record Favorited(String user, boolean active) implements Change {}

  record Commented(String author, String body, Instant at) implements Change {}

  record Uncommented(int id) implements Change {}

  record Deleted() implements Change {}

  record Heading(String slug, String title, String description, Instant updatedAt) {}

  record Summary(
      Heading heading, String author, Instant createdAt, List<String> tags, Set<String> fans) {
    Summary after(Change change) {
      if (change instanceof Edited e) {
        String title = e.edit().title().orElse(heading.title());
        String description = e.edit().description().orElse(heading.description());
        var next = new Heading(heading.slug(), title, description, e.at());
        var newTags = e.edit().tagList().flatMap(list -> list).orElse(tags);
        return new Summary(next, author, createdAt, newTags, fans);
      }
      return change instanceof Favorited f
          ? new Summary(heading, author, createdAt, tags, Users.toggle(fans, f.user(), f.active()))
          : this;
    }
  }

  record State(
      Optional<Summary> summary, String body, Map<Integer, Commented> comments, int lastId) {}

  Articles(String slug) {
    super(PersistenceId.ofUniqueId("articles|" + slug));
  }

  private static Optional<Summary> after(Optional<Summary> row, Change change) {
    return change instanceof Published published
        ? Optional.of(published.summary())
        : row.filter(any -> !(change instanceof Deleted)).map(summary -> summary.after(change));
  }

  @Override
  public State emptyState() {
    return new State(Optional.empty(), "", Map.of(), 0);
  }

  @Override
  public CommandHandler<Command, Change, State> commandHandler() {
    return (state, command) -> {
      ApiError error = check(state, command);
      if (error != null) {
        return Effect().reply(command.replyTo(), StatusReply.error(error));
      }
      return (command instanceof Apply apply ? Effect().persist(apply.change()) : Effect().none())
          .thenReply(command.replyTo(), StatusReply::success);
    };
  }

  private static @Nullable ApiError check(State state, Command command) {
    Change change = command instanceof Apply apply ? apply.change() : null;
    String user = command instanceof Apply apply ? apply.user() : "";
    if (state.summary().isEmpty()) {
      return change instanceof Published ? null : new ApiError(404, "article", "not found");
    }
    if (change instanceof Uncommented removal) {
      Commented comment = state.comments().get(removal.id());
      return comment == null
          ? new ApiError(404, "comment", "not found")
          : comment.author().equals(user) ? null : new ApiError(403, "comment", "forbidden");
    }
    boolean forAnyone =
        change == null || change instanceof Favorited || change instanceof Commented;
    boolean allowed = forAnyone || state.summary().get().author().equals(user);
    return allowed ? null : new ApiError(403, "article", "forbidden");
  }

  @Override
  public EventHandler<State, Change> eventHandler() {
    return (state, change) -> {
      String body = change instanceof Published published ? published.body() : state.body();
      var comments = new TreeMap<>(state.comments());
      int lastId = state.lastId();
      if (change instanceof Edited edited) {
        body = edited.edit().body().orElse(body);
      } else if (change instanceof Commented comment) {
        comments.put(++lastId, comment);
      } else if (change instanceof Uncommented removal) {
        comments.remove(removal.id());
      }
      return new State(after(state.summary(), change), body, comments, lastId);
    };
  }
}
