package io.actormesh.samples.conduit;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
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
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The stateless service in front of the entities. */
record Conduit(Credentials credentials) {

  Behavior<Api> behavior(ServiceClients clients) {
    return clients
        .handlers(Api.CONTRACT)
        .onAsync(
            Register.class, Register::replyTo, (m, c) -> user(m.replyTo(), c).register(m.user()))
        .onAsync(Login.class, Login::replyTo, (m, c) -> user(m.replyTo(), c).login(m.user()))
        .onAsync(
            CurrentUser.class, CurrentUser::replyTo, (m, c) -> user(m.replyTo(), c).currentUser())
        .onAsync(
            UpdateUser.class, UpdateUser::replyTo, (m, c) -> user(m.replyTo(), c).update(m.user()))
        .onAsync(
            GetProfile.class, GetProfile::replyTo, (m, c) -> user(m.replyTo(), c).profile(m.name()))
        .onAsync(
            Follow.class, Follow::replyTo, (m, c) -> user(m.replyTo(), c).follow(m.name(), true))
        .onAsync(
            Unfollow.class,
            Unfollow::replyTo,
            (m, c) -> user(m.replyTo(), c).follow(m.name(), false))
        .onAsync(Search.class, Search::replyTo, (m, c) -> blog(m.replyTo(), c).search(m))
        .onAsync(Feed.class, Feed::replyTo, (m, c) -> blog(m.replyTo(), c).feed(m))
        .onAsync(
            Publish.class, Publish::replyTo, (m, c) -> blog(m.replyTo(), c).publish(m.article()))
        .onAsync(Read.class, Read::replyTo, (m, c) -> blog(m.replyTo(), c).article(m.slug()))
        .onAsync(
            Edit.class, Edit::replyTo, (m, c) -> blog(m.replyTo(), c).edit(m.slug(), m.article()))
        .onAsync(
            Delete.class,
            Delete::replyTo,
            (m, c) -> blog(m.replyTo(), c).remove(m.slug(), new Deleted()))
        .onAsync(
            Favorite.class,
            Favorite::replyTo,
            (m, c) -> blog(m.replyTo(), c).favorite(m.slug(), true))
        .onAsync(
            Unfavorite.class,
            Unfavorite::replyTo,
            (m, c) -> blog(m.replyTo(), c).favorite(m.slug(), false))
        .onAsync(
            GetComments.class,
            GetComments::replyTo,
            (m, c) -> blog(m.replyTo(), c).comments(m.slug()))
        .onAsync(
            AddComment.class, AddComment::replyTo, (m, c) -> blog(m.replyTo(), c).addComment(m))
        .onAsync(
            DeleteComment.class,
            DeleteComment::replyTo,
            (m, c) -> blog(m.replyTo(), c).remove(m.slug(), new Uncommented(m.id())))
        .onAsync(GetTags.class, GetTags::replyTo, (m, c) -> blog(m.replyTo(), c).tags())
        .build();
  }

  private UserRequest user(ActorRef<?> replyTo, ServiceClients clients) {
    String me = MeshRequest.of(replyTo).context().map(CallContext::identity).orElse("");
    return new UserRequest(clients, credentials, me);
  }

  private BlogRequest blog(ActorRef<?> replyTo, ServiceClients clients) {
    return new BlogRequest(clients, user(replyTo, clients));
  }
}
