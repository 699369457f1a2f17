package io.actormesh.samples.conduit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.samples.conduit.Api.AddComment;
import io.actormesh.samples.conduit.Api.CurrentUser;
import io.actormesh.samples.conduit.Api.Delete;
import io.actormesh.samples.conduit.Api.DeleteComment;
import io.actormesh.samples.conduit.Api.Edit;
import io.actormesh.samples.conduit.Api.Favorite;
import io.actormesh.samples.conduit.Api.Feed;
import io.actormesh.samples.conduit.Api.Follow;
import io.actormesh.samples.conduit.Api.GetComments;
import io.actormesh.samples.conduit.Api.GetProfile;
import io.actormesh.samples.conduit.Api.GetTags;
import io.actormesh.samples.conduit.Api.Login;
import io.actormesh.samples.conduit.Api.Publish;
import io.actormesh.samples.conduit.Api.Read;
import io.actormesh.samples.conduit.Api.Register;
import io.actormesh.samples.conduit.Api.Search;
import io.actormesh.samples.conduit.Api.Unfavorite;
import io.actormesh.samples.conduit.Api.Unfollow;
import io.actormesh.samples.conduit.Api.UpdateUser;
import io.actormesh.samples.conduit.Articles.Deleted;
import io.actormesh.samples.conduit.Articles.Uncommented;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The stateless service in front of the entities. */
record Conduit(ServiceClients clients, Credentials credentials) {
  Behavior<Api> behavior() {
    return Behaviors.receive(Api.class)
        .onMessage(Register.class, m -> user(m.replyTo(), s -> s.register(m.user())))
        .onMessage(Login.class, m -> user(m.replyTo(), s -> s.login(m.user())))
        .onMessage(CurrentUser.class, m -> user(m.replyTo(), s -> s.currentUser()))
        .onMessage(UpdateUser.class, m -> user(m.replyTo(), s -> s.update(m.user())))
        .onMessage(GetProfile.class, m -> user(m.replyTo(), s -> s.profile(m.name())))
        .onMessage(Follow.class, m -> user(m.replyTo(), s -> s.follow(m.name(), true)))
        .onMessage(Unfollow.class, m -> user(m.replyTo(), s -> s.follow(m.name(), false)))
        .onMessage(Search.class, m -> blog(m.replyTo(), s -> s.search(m)))
        .onMessage(Feed.class, m -> blog(m.replyTo(), s -> s.feed(m)))
        .onMessage(Publish.class, m -> blog(m.replyTo(), s -> s.publish(m.article())))
        .onMessage(Read.class, m -> blog(m.replyTo(), s -> s.article(m.slug())))
        .onMessage(Edit.class, m -> blog(m.replyTo(), s -> s.edit(m.slug(), m.article())))
        .onMessage(Delete.class, m -> blog(m.replyTo(), s -> s.remove(m.slug(), new Deleted())))
        .onMessage(Favorite.class, m -> blog(m.replyTo(), s -> s.favorite(m.slug(), true)))
        .onMessage(Unfavorite.class, m -> blog(m.replyTo(), s -> s.favorite(m.slug(), false)))
        .onMessage(GetComments.class, m -> blog(m.replyTo(), s -> s.comments(m.slug())))
        .onMessage(AddComment.class, m -> blog(m.replyTo(), s -> s.addComment(m)))
        .onMessage(
            DeleteComment.class,
            m -> blog(m.replyTo(), s -> s.remove(m.slug(), new Uncommented(m.id()))))
        .onMessage(GetTags.class, m -> blog(m.replyTo(), s -> s.tags()))
        .build();
  }

  private <R> Behavior<Api> user(
      ActorRef<R> replyTo, Function<UserRequest, CompletionStage<R>> work) {
    String me = MeshRequest.of(replyTo).context().map(CallContext::identity).orElse("");
    MeshReplies.reply(
        replyTo, work.apply(new UserRequest(clients.onBehalfOf(replyTo), credentials, me)));
    return Behaviors.same();
  }

  private <R> Behavior<Api> blog(
      ActorRef<R> replyTo, Function<BlogRequest, CompletionStage<R>> work) {
    return user(replyTo, user -> work.apply(new BlogRequest(user.clients(), user)));
  }
}
