package io.actormesh.samples.storefront;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The order history service. Each order is an event-sourced entity that stores the steps reported
 * by checkout, the warehouse and the carrier. Clients can subscribe to a live stream of an order's
 * status updates. If the entity's node crashes, a client reconnects and resumes after the last
 * update that it received.
 */
public final class Orders {

  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("orders", Command.class)
          .operation(Follow.class, OperationBuilder::idempotent)
          .operation(Report.class, OperationBuilder::idempotent)
          .build();

  public sealed interface Command {}

  /**
   * Requests a stream of the past and future status updates of an order. The stream completes when
   * the order is delivered or rejected. The call is rejected if the order does not exist.
   *
   * @param after the sequence number of the last update that the client has already received
   */
  public record Follow(
      String id,
      Optional<Integer> after,
      ActorRef<StatusReply<Source<OrderStatus, NotUsed>>> replyTo)
      implements Command {}

  /**
   * Records a step of an order. Duplicate reports are stored only once. Checkout reports the first
   * steps, and the warehouse and the carrier report the rest.
   *
   * @param note additional information about the step
   * @param customer the customer who placed the order, which only checkout reports
   */
  public record Report(
      String id,
      Step step,
      String note,
      Optional<String> customer,
      ActorRef<StatusReply<OrderStatus>> replyTo)
      implements Command {

    public Report {
      customer.ifPresent(Customers::checkName);
    }
  }

  /**
   * A status update of an order.
   *
   * @param number the sequence number within the order, starting at 1
   */
  public record OrderStatus(int number, Step step, String note) {}

  /** The steps in the life cycle of an order. */
  public enum Step {
    RESERVED,
    REFUSED,
    PLACED,
    PACKED,
    SCANNED,
    DELIVERED;

    /** Returns whether this can be the first step of an order. */
    boolean isInitial() {
      return this == RESERVED || this == REFUSED;
    }

    /** Returns whether this is the last step of an order. */
    boolean isFinal() {
      return this == REFUSED || this == DELIVERED;
    }
  }

  /** The persisted event for a reported step. */
  public record Reported(Step step, String note, Optional<String> customer) {}

  /** Messages from the status streams to the actor. They are not part of the contract. */
  private sealed interface Internal extends Command {}

  /**
   * Requests the status updates after the given sequence number. If there are none yet, the actor
   * delays its reply until the next update, unless the order has reached its final step.
   */
  private record Next(int after, ActorRef<Update> replyTo) implements Internal {}

  private record Update(List<OrderStatus> statuses, boolean finished) {}

  /** The position of a subscriber's stream in the order's history. */
  private record Position(int number, boolean finished) {}

  /** The state of the entity, which is the list of the order's status updates. */
  private record History(List<OrderStatus> statuses) {

    History plus(Reported reported) {
      List<OrderStatus> more = new ArrayList<>(statuses);
      more.add(new OrderStatus(more.size() + 1, reported.step(), reported.note()));
      return new History(more);
    }

    boolean isFinished() {
      return !statuses.isEmpty() && statuses.get(statuses.size() - 1).step().isFinal();
    }

    Optional<OrderStatus> find(Report report) {
      return statuses.stream()
          .filter(
              existing -> existing.step() == report.step() && existing.note().equals(report.note()))
          .findFirst();
    }

    Update after(int number) {
      int from = Math.max(0, Math.min(number, statuses.size()));
      return new Update(List.copyOf(statuses.subList(from, statuses.size())), isFinished());
    }
  }

  private Orders() {}

  public static Behavior<Command> create(String id) {
    return Behaviors.setup(context -> new Order(id, context));
  }

  private static final class Order extends EventSourcedBehavior<Command, Reported, History> {

    /**
     * The maximum time that a stream waits for the next status update. After this time, the stream
     * fails and the client must reconnect.
     */
    private static final Duration MAX_WAIT = Duration.ofHours(1);

    private final String id;
    private final ActorContext<Command> context;
    private final List<Next> followers = new ArrayList<>();

    Order(String id, ActorContext<Command> context) {
      super(PersistenceId.of("order", id));
      this.id = id;
      this.context = context;
    }

    @Override
    public History emptyState() {
      return new History(List.of());
    }

    @Override
    public CommandHandler<Command, Reported, History> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Follow.class, this::follow)
          .onCommand(Report.class, this::report)
          .onCommand(Next.class, this::next)
          .build();
    }

    private Effect<Reported, History> follow(History history, Follow follow) {
      return Effect()
          .reply(
              follow.replyTo(),
              history.statuses().isEmpty()
                  ? StatusReply.error("Order not found: " + id)
                  : StatusReply.success(statuses(follow.after().orElse(0))));
    }

    /**
     * Returns a stream that fetches status updates from the actor on demand. The stream keeps only
     * its position in the history, so updates do not accumulate in a buffer for a slow client.
     */
    private Source<OrderStatus, NotUsed> statuses(int after) {
      ActorRef<Command> self = context.getSelf();
      var scheduler = context.getSystem().scheduler();
      return Source.unfoldAsync(
              new Position(after, false),
              position ->
                  position.finished()
                      ? CompletableFuture.completedStage(Optional.empty())
                      : AskPattern.<Command, Update>ask(
                              self,
                              replyTo -> new Next(position.number(), replyTo),
                              MAX_WAIT,
                              scheduler)
                          .thenApply(update -> Optional.of(advance(position, update))))
          .mapConcat(statuses -> statuses);
    }

    private static Pair<Position, List<OrderStatus>> advance(Position position, Update update) {
      return Pair.create(
          new Position(position.number() + update.statuses().size(), update.finished()),
          update.statuses());
    }

    private Effect<Reported, History> report(History history, Report report) {
      Optional<OrderStatus> existing = history.find(report);
      if (existing.isPresent()) {
        return Effect().reply(report.replyTo(), StatusReply.success(existing.get()));
      }
      if (history.isFinished()) {
        return Effect()
            .reply(
                report.replyTo(),
                StatusReply.error("Order " + id + " has already been delivered or rejected"));
      }
      if (history.statuses().isEmpty() && !report.step().isInitial()) {
        return Effect().reply(report.replyTo(), StatusReply.error("Order not found: " + id));
      }
      return Effect()
          .persist(new Reported(report.step(), report.note(), report.customer()))
          .thenRun(this::notifyFollowers)
          .thenReply(
              report.replyTo(), changed -> StatusReply.success(changed.find(report).orElseThrow()));
    }

    private Effect<Reported, History> next(History history, Next next) {
      Update update = history.after(next.after());
      if (update.finished() || !update.statuses().isEmpty()) {
        next.replyTo().tell(update);
      } else {
        followers.add(next);
      }
      return Effect().none();
    }

    private void notifyFollowers(History history) {
      followers.forEach(next -> next.replyTo().tell(history.after(next.after())));
      followers.clear();
    }

    @Override
    public EventHandler<History, Reported> eventHandler() {
      return newEventHandlerBuilder().forAnyState().onAnyEvent(History::plus);
    }
  }
}
