package io.actormesh.samples.conduit;

import static io.actormesh.runtime.view.ViewQuery.MAX_LIMIT;
import static io.actormesh.samples.conduit.Articles.SUMMARIES;
import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.view.ViewQuery;
import io.actormesh.samples.conduit.Api.AddComment;
import io.actormesh.samples.conduit.Api.Article;
import io.actormesh.samples.conduit.Api.ArticleEdit;
import io.actormesh.samples.conduit.Api.ArticleReply;
import io.actormesh.samples.conduit.Api.Comment;
import io.actormesh.samples.conduit.Api.CommentReply;
import io.actormesh.samples.conduit.Api.Comments;
import io.actormesh.samples.conduit.Api.Feed;
import io.actormesh.samples.conduit.Api.NewArticle;
import io.actormesh.samples.conduit.Api.Page;
import io.actormesh.samples.conduit.Api.Profile;
import io.actormesh.samples.conduit.Api.Search;
import io.actormesh.samples.conduit.Api.Tags;
import io.actormesh.samples.conduit.Articles.Apply;
import io.actormesh.samples.conduit.Articles.Change;
import io.actormesh.samples.conduit.Articles.Commented;
import io.actormesh.samples.conduit.Articles.Edited;
import io.actormesh.samples.conduit.Articles.Favorited;
import io.actormesh.samples.conduit.Articles.Heading;
import io.actormesh.samples.conduit.Articles.Published;
import io.actormesh.samples.conduit.Articles.State;
import io.actormesh.samples.conduit.Articles.Summary;
import io.actormesh.samples.conduit.Users.Account;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/** The operations on articles and comments for one request. */
record BlogRequest(ServiceClients clients, UserRequest user) {
  CompletionStage<Page> search(Search search) {
    ViewQuery<Summary> all = clients.view(SUMMARIES);
    var tagged = search.tag().map(tag -> all.whereContains("tags", tag)).orElse(all);
    return byUser(tagged, "author", search.author())
        .thenCompose(query -> byUser(query, "fans", search.favorited()))
        .thenCompose(query -> page(query, search.limit(), search.offset()));
  }

  private CompletionStage<ViewQuery<Summary>> byUser(
      ViewQuery<Summary> query, String field, Optional<String> name) {
    return name.isEmpty()
        ? completedFuture(query)
        : user.accounts()
            .find("username:" + name.get())
            .thenApply(found -> query.whereIn(field, found.stream().map(Account::id).toList()));
  }

  CompletionStage<Page> feed(Feed feed) {
    return user.accounts()
        .get(user.me())
        .thenApply(me -> clients.view(SUMMARIES).whereIn("author", me.following()))
        .thenCompose(query -> page(query, feed.limit(), feed.offset()));
  }

  private CompletionStage<Page> page(
      ViewQuery<Summary> query, Optional<Integer> limit, Optional<Integer> offset) {
    var rows = query.orderByDescending("createdAt").offset(offset.orElse(0)).page(limit.orElse(20));
    return rows.thenCompose(page -> render(page.rows(), null))
        .thenCombine(query.count(), Page::new);
  }

  CompletionStage<Tags> tags() {
    return clients.view(SUMMARIES).distinct("tags", String.class, MAX_LIMIT).thenApply(Tags::new);
  }

  CompletionStage<ArticleReply> publish(NewArticle draft) {
    String words = draft.title().replaceAll("\\W+", "-").toLowerCase(Locale.ROOT);
    String slug = words + "-" + UUID.randomUUID().toString().substring(24);
    Instant now = clients.clock().instant();
    var heading = new Heading(slug, draft.title(), draft.description(), now);
    var summary = new Summary(heading, user.me(), now, draft.tagList(), Set.of());
    return change(slug, new Published(summary, draft.body())).thenCompose(this::reply);
  }

  CompletionStage<ArticleReply> article(String slug) {
    return read(slug).thenCompose(this::reply);
  }

  CompletionStage<ArticleReply> edit(String slug, ArticleEdit edit) {
    return change(slug, new Edited(edit, clients.clock().instant())).thenCompose(this::reply);
  }

  CompletionStage<ArticleReply> favorite(String slug, boolean active) {
    return change(slug, new Favorited(user.me(), active)).thenCompose(this::reply);
  }

  CompletionStage<Done> remove(String slug, Change removal) {
    return change(slug, removal).thenApply(state -> Done.done());
  }

  CompletionStage<Comments> comments(String slug) {
    return read(slug)
        .thenCompose(state -> render(new TreeMap<>(state.comments())))
        .thenApply(Comments::new);
  }

  CompletionStage<CommentReply> addComment(AddComment add) {
    var comment = new Commented(user.me(), add.comment().body(), clients.clock().instant());
    return change(add.slug(), comment)
        .thenCompose(state -> render(new TreeMap<>(state.comments()).tailMap(state.lastId())))
        .thenApply(added -> new CommentReply(added.get(0)));
  }

  private CompletionStage<State> read(String slug) {
    return clients.client(Articles.CONTRACT).askWithStatus(r -> new Articles.Get(slug, r));
  }

  private CompletionStage<State> change(String slug, Change change) {
    CompletionStage<State> changed =
        clients.client(Articles.CONTRACT).askWithStatus(r -> new Apply(slug, user.me(), change, r));
    return changed.thenCompose(state -> user.visible(SUMMARIES, slug, state));
  }

  private CompletionStage<ArticleReply> reply(State state) {
    return render(state.summary().stream().toList(), state.body())
        .thenApply(all -> new ArticleReply(all.get(0)));
  }

  private CompletionStage<List<Article>> render(List<Summary> rows, @Nullable String body) {
    return user.profiles(rows.stream().map(Summary::author))
        .thenApply(by -> rows.stream().map(row -> toArticle(row, body, by)).toList());
  }

  private CompletionStage<List<Comment>> render(Map<Integer, Commented> all) {
    return user.profiles(all.values().stream().map(Commented::author))
        .thenApply(by -> all.entrySet().stream().map(each -> toComment(each, by)).toList());
  }

  private Article toArticle(Summary row, @Nullable String body, Function<String, Profile> by) {
    return new Article(
        row.heading().slug(),
        row.heading().title(),
        row.heading().description(),
        body,
        row.tags().stream().sorted().distinct().toList(),
        row.createdAt(),
        row.heading().updatedAt(),
        row.fans().contains(user.me()),
        row.fans().size(),
        by.apply(row.author()));
  }

  private static Comment toComment(
      Map.Entry<Integer, Commented> entry, Function<String, Profile> by) {
    Commented it = entry.getValue();
    return new Comment(entry.getKey(), it.at(), it.at(), it.body(), by.apply(it.author()));
  }
}
