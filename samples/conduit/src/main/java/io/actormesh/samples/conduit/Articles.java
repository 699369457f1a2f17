package io.actormesh.samples.conduit;

import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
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

/** One article with its comments and the users who have marked it as a favorite. */
final class Articles {
  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("articles", Command.class)
          .operation(Apply.class, op -> op.deduplicated(Duration.ofDays(1)))
          .errors(ApiError.class)
          .build();
  static final DurableEntity<Command, Change, State> ENTITY =
      DurableEntity.builder(CONTRACT, Change.class, State.class)
          .emptyState(slug -> new State(Optional.empty(), "", Map.of(), 0))
          .fold(Articles::fold)
          .onStatus(Get.class, Get::replyTo, (state, get) -> reply(published(state)))
          .onStatus(Apply.class, Apply::replyTo, Articles::apply)
          .build();
  static final View<Summary> SUMMARIES =
      View.of("articles", 1, CONTRACT, Summary.class)
          .fold(Change.class, (row, event) -> after(row, event.value()))
          .index("createdAt")
          .index("author", "createdAt")
          .index("tags", "createdAt")
          .index("fans", "createdAt");

  sealed interface Command {}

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

  private Articles() {}

  private static Optional<Summary> after(Optional<Summary> row, Change change) {
    return change instanceof Published published
        ? Optional.of(published.summary())
        : row.filter(any -> !(change instanceof Deleted)).map(summary -> summary.after(change));
  }

  private static State published(State state) {
    if (state.summary().isEmpty()) {
      throw new ApiError(404, "article", "not found");
    }
    return state;
  }

  private static EntityDecision<Change, State, State> apply(State state, Apply apply) {
    if (state.summary().isPresent() || !(apply.change() instanceof Published)) {
      authorize(published(state), apply.user(), apply.change());
    }
    return persist(apply.change(), next -> next);
  }

  private static void authorize(State state, String user, Change change) {
    if (change instanceof Uncommented removal) {
      Commented comment = state.comments().get(removal.id());
      if (comment == null) {
        throw new ApiError(404, "comment", "not found");
      }
      if (!comment.author().equals(user)) {
        throw new ApiError(403, "comment", "forbidden");
      }
    } else if (!(change instanceof Favorited || change instanceof Commented)
        && !state.summary().orElseThrow().author().equals(user)) {
      throw new ApiError(403, "article", "forbidden");
    }
  }

  private static State fold(State state, Change change) {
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
  }
}
