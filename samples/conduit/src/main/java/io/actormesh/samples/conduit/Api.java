package io.actormesh.samples.conduit;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** The requests, the responses and the routes of the HTTP API. */
sealed interface Api {
  ServiceContract<Api> CONTRACT =
      ServiceContract.builder("conduit", Api.class)
          .operation(AddComment.class, OperationBuilder::forwardIdempotencyKey)
          .errors(ApiError.class)
          .build();

  static void routes(RouteBuilder<Api> http) {
    http.post("/api/users", Register.class, r -> r.status(201))
        .post("/api/users/login", Login.class)
        .get("/api/user", CurrentUser.class)
        .put("/api/user", UpdateUser.class)
        .get("/api/profiles/{name}", GetProfile.class)
        .post("/api/profiles/{name}/follow", Follow.class)
        .delete("/api/profiles/{name}/follow", Unfollow.class)
        .get("/api/articles", Search.class)
        .get("/api/articles/feed", Feed.class)
        .post("/api/articles", Publish.class, r -> r.status(201))
        .get("/api/articles/{slug}", Read.class)
        .put("/api/articles/{slug}", Edit.class)
        .delete("/api/articles/{slug}", Delete.class)
        .post("/api/articles/{slug}/favorite", Favorite.class)
        .delete("/api/articles/{slug}/favorite", Unfavorite.class)
        .get("/api/articles/{slug}/comments", GetComments.class)
        .post("/api/articles/{slug}/comments", AddComment.class, r -> r.status(201))
        .delete("/api/articles/{slug}/comments/{id}", DeleteComment.class)
        .get("/api/tags", GetTags.class);
  }

  record Register(@Valid NewUser user, ActorRef<UserReply> replyTo) implements Api {}

  record Login(@Valid Password user, ActorRef<UserReply> replyTo) implements Api {}

  record CurrentUser(ActorRef<UserReply> replyTo) implements Api {}

  record UpdateUser(@Valid UserEdit user, ActorRef<UserReply> replyTo) implements Api {}

  record GetProfile(String name, ActorRef<ProfileReply> replyTo) implements Api {}

  record Follow(String name, ActorRef<ProfileReply> replyTo) implements Api {}

  record Unfollow(String name, ActorRef<ProfileReply> replyTo) implements Api {}

  record Search(
      Optional<String> tag,
      Optional<String> author,
      Optional<String> favorited,
      Optional<Integer> limit,
      Optional<Integer> offset,
      ActorRef<Page> replyTo)
      implements Api {}

  record Feed(Optional<Integer> limit, Optional<Integer> offset, ActorRef<Page> replyTo)
      implements Api {}

  record Publish(@Valid NewArticle article, ActorRef<ArticleReply> replyTo) implements Api {}

  record Read(String slug, ActorRef<ArticleReply> replyTo) implements Api {}

  record Edit(String slug, @Valid ArticleEdit article, ActorRef<ArticleReply> replyTo)
      implements Api {}

  record Delete(String slug, ActorRef<Done> replyTo) implements Api {}

  record Favorite(String slug, ActorRef<ArticleReply> replyTo) implements Api {}

  record Unfavorite(String slug, ActorRef<ArticleReply> replyTo) implements Api {}

  record GetComments(String slug, ActorRef<Comments> replyTo) implements Api {}

  record AddComment(String slug, @Valid NewComment comment, ActorRef<CommentReply> replyTo)
      implements Api {}

  record DeleteComment(String slug, int id, ActorRef<Done> replyTo) implements Api {}

  record GetTags(ActorRef<Tags> replyTo) implements Api {}

  record NewUser(
      @NotBlank @Size(max = 100) String username,
      @NotBlank @Email @Size(max = 190) String email,
      @NotBlank @Size(min = 8, max = 200) String password) {}

  record Password(@NotBlank @Email String email, @NotBlank String password) {}

  /**
   * The changes to an account. An omitted field is empty, and an explicit null is an empty inner
   * value.
   */
  record UserEdit(
      Optional<Optional<@NotBlank @Size(max = 100) String>> username,
      Optional<Optional<@NotBlank @Email @Size(max = 190) String>> email,
      Optional<Optional<@NotBlank @Size(min = 8, max = 200) String>> password,
      Optional<Optional<@Size(max = 2000) String>> bio,
      Optional<Optional<@Size(max = 2000) String>> image) {}

  record NewArticle(
      @NotBlank @Size(max = 150) String title,
      @NotBlank @Size(max = 1000) String description,
      @NotBlank String body,
      @Size(max = 20) List<@NotBlank @Size(max = 60) String> tagList) {}

  record ArticleEdit(
      Optional<@Size(min = 1, max = 150) String> title,
      Optional<@Size(min = 1, max = 1000) String> description,
      Optional<@Size(min = 1) String> body,
      Optional<Optional<@NotNull @Size(max = 20) List<@NotBlank @Size(max = 60) String>>>
          tagList) {}

  record NewComment(@NotBlank @Size(max = 2000) String body) {}

  @JsonInclude
  record User(
      String email, String token, String username, Optional<String> bio, Optional<String> image) {}

  @JsonInclude
  record Profile(
      String username, Optional<String> bio, Optional<String> image, boolean following) {}

  record Article(
      String slug,
      String title,
      String description,
      @Nullable String body,
      List<String> tagList,
      Instant createdAt,
      Instant updatedAt,
      boolean favorited,
      int favoritesCount,
      Profile author) {}

  record Comment(int id, Instant createdAt, Instant updatedAt, String body, Profile author) {}

  record UserReply(User user) {}

  record ProfileReply(Profile profile) {}

  record ArticleReply(Article article) {}

  record Page(List<Article> articles, long articlesCount) {}

  record CommentReply(Comment comment) {}

  record Comments(List<Comment> comments) {}

  record Tags(List<String> tags) {}
}
