package io.actormesh.testkit;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

/**
 * An auction in the style of plain Pekko: it has subscribers, and gives each bidder a reference to
 * a child actor.
 */
final class Auction {

  interface Command {}

  static final class Follow implements Command {
    final ActorRef<News> follower;

    Follow(ActorRef<News> follower) {
      this.follower = follower;
    }
  }

  record Unfollow(ActorRef<News> follower) implements Command {}

  record Enter(String bidder, ActorRef<News> follower, ActorRef<Seat> replyTo) implements Command {}

  record Followers(ActorRef<Set<ActorRef<News>>> replyTo) implements Command {}

  record Rank(List<Lot> lots, ActorRef<Ranking> replyTo) implements Command {}

  record Echo(Source<Lot, NotUsed> lots, ActorRef<Source<Lot, NotUsed>> replyTo)
      implements Command {}

  static final class Unsupported implements Command {
    final ActorRef<Done> replyTo;

    Unsupported(ActorRef<Done> replyTo) {
      this.replyTo = replyTo;
    }
  }

  private record Announce(News news) implements Command {}

  private record Gone(ActorRef<News> follower) implements Command {}

  record Lot(List<Integer> bids) {}

  record Ranking(List<Lot> lots) {}

  record Seat(ActorRef<Paddle> paddle) {}

  interface News {}

  record Raised(String bidder, int amount) implements News {}

  enum Welcome implements News {
    INSTANCE
  }

  interface Paddle {}

  record Raise(int amount, ActorRef<StatusReply<Raised>> replyTo) implements Paddle {}

  enum Leave implements Paddle {
    INSTANCE
  }

  private final ActorContext<Command> context;
  private final Set<ActorRef<News>> followers = new HashSet<>();

  private Auction(ActorContext<Command> context) {
    this.context = context;
  }

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.builder(name, Command.class)
        .operation(Follow.class, OperationBuilder::oneWay)
        .operation(Unfollow.class, OperationBuilder::oneWay)
        .build();
  }

  static Behavior<Command> create() {
    return Behaviors.setup(context -> Behaviors.receiveMessage(new Auction(context)::handle));
  }

  private Behavior<Command> handle(Command command) {
    if (command instanceof Follow follow) {
      follow(follow.follower);
    } else if (command instanceof Unfollow unfollow) {
      followers.remove(unfollow.follower());
    } else if (command instanceof Gone gone) {
      followers.remove(gone.follower());
    } else if (command instanceof Enter enter) {
      follow(enter.follower());
      enter
          .replyTo()
          .tell(new Seat(context.spawnAnonymous(paddle(enter.bidder(), context.getSelf()))));
    } else if (command instanceof Announce announce) {
      followers.forEach(follower -> follower.tell(announce.news()));
    } else if (command instanceof Followers query) {
      query.replyTo().tell(Set.copyOf(followers));
    } else if (command instanceof Rank rank) {
      rank.lots().forEach(lot -> Collections.sort(lot.bids()));
      rank.replyTo().tell(new Ranking(List.copyOf(rank.lots())));
    } else if (command instanceof Echo echo) {
      echo.replyTo().tell(echo.lots().map(Auction::sorted));
    } else {
      return Behaviors.unhandled();
    }
    return Behaviors.same();
  }

  private static Lot sorted(Lot lot) {
    Collections.sort(lot.bids());
    return new Lot(List.copyOf(lot.bids()));
  }

  private void follow(ActorRef<News> follower) {
    followers.add(follower);
    context.watchWith(follower, new Gone(follower));
    follower.tell(Welcome.INSTANCE);
  }

  private static Behavior<Paddle> paddle(String bidder, ActorRef<Command> auction) {
    return Behaviors.receive(Paddle.class)
        .onMessage(
            Raise.class,
            raise -> {
              Raised raised = new Raised(bidder, raise.amount());
              if (raise.amount() > 0) {
                auction.tell(new Announce(raised));
              }
              raise
                  .replyTo()
                  .tell(
                      raise.amount() > 0
                          ? StatusReply.success(raised)
                          : StatusReply.error("too low"));
              return Behaviors.same();
            })
        .onMessageEquals(Leave.INSTANCE, Behaviors::stopped)
        .build();
  }
}
