package io.actormesh.durable.idempotency;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.KeyedPlacement;
import io.actormesh.runtime.node.Placement;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/**
 * An entity with deduplicated operations, which persists and replies in the way that a test asks.
 */
final class Purse extends EventSourcedBehavior<Purse.Command, Purse.Added, Long> {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("purse", Command.class)
          .operation(Add.class, op -> op.deduplicated(Duration.ofHours(1)))
          .operation(Charge.class, op -> op.deduplicated(Duration.ofHours(1)))
          .operation(Tip.class, op -> op.deduplicated(Duration.ofSeconds(1)))
          .build();

  /** The contract before its operations became deduplicated. */
  static final ServiceContract<Command> EARLIER_CONTRACT =
      ServiceContract.of("purse", Command.class);

  private static final Map<String, AtomicInteger> RUNS = new ConcurrentHashMap<>();
  private static final Map<String, CompletableFuture<Done>> GATES = new ConcurrentHashMap<>();

  sealed interface Command {}

  record Add(
      String id, long cents, Style style, Set<String> tags, ActorRef<StatusReply<Long>> replyTo)
      implements Command {}

  record Tip(String id, ActorRef<Done> replyTo) implements Command {}

  /** Persists one cent, and fails. */
  record Charge(String id, Fault fault, ActorRef<Done> replyTo) implements Command {}

  enum Fault {
    THROW,
    THROW_BEFORE_REPLY,
    FAIL_BEFORE_WRITE,
    FAIL_CONCURRENTLY,
    FAIL_AFTER_WRITE
  }

  record Get(String id, ActorRef<Long> replyTo) implements Command {}

  /** Persists one cent and releases the stash. */
  record Open(String id, ActorRef<Long> replyTo) implements Command {}

  private record Continue(Add add) implements Command {}

  private record Tick(int remaining) implements Command {}

  enum Style {
    PLAIN,
    REJECT,
    REPLY_FIRST,
    REPLY_THEN_STOP,
    /** Persists immediately, and replies when the gate opens. */
    REPLY_LATER,
    /** Persists and replies in a later message, when the gate opens. */
    PERSIST_LATER,
    PERSIST_TWICE,
    STASH,
    THROW_ONCE,
    /** Like {@link #PERSIST_LATER}, but the later message of the first run causes a restart. */
    RESTART_LATER_ONCE,
    /** Causes a restart, and another one through a message that is stashed during the recovery. */
    RESTART_TWICE,
    /** Starts 50 internal messages that each persist an event of zero cents. */
    WITH_TICKS
  }

  record Added(long cents) {}

  private final String id;
  private final ActorContext<Command> context;
  private boolean opened;

  private Purse(String id, ActorContext<Command> context) {
    super(PersistenceId.of("purse", id));
    this.id = id;
    this.context = context;
  }

  static Behavior<Command> create(String id) {
    return Behaviors.supervise(Behaviors.<Command>setup(context -> new Purse(id, context)))
        .onFailure(ArithmeticException.class, SupervisorStrategy.restart());
  }

  static KeyedPlacement placement() {
    return Placement.keyed("id").storing(Added.class);
  }

  /** Returns the number of times that any actor of a key has handled {@link Add}. */
  static AtomicInteger runs(String id) {
    return RUNS.computeIfAbsent(id, any -> new AtomicInteger());
  }

  static CompletableFuture<Done> gate(String id) {
    return GATES.computeIfAbsent(id, any -> new CompletableFuture<>());
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public EventHandler<Long, Added> eventHandler() {
    return (balance, added) -> balance + added.cents();
  }

  @Override
  public CommandHandler<Command, Added, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Add.class, this::onAdd)
        .onCommand(Continue.class, next -> onContinue(next.add()))
        .onCommand(Tick.class, this::onTick)
        .onCommand(Charge.class, this::onCharge)
        .onCommand(
            Tip.class,
            tip -> Effect().persist(new Added(1)).thenReply(tip.replyTo(), any -> Done.done()))
        .onCommand(Get.class, (balance, get) -> Effect().reply(get.replyTo(), balance))
        .onCommand(
            Open.class,
            open -> {
              opened = true;
              return Effect()
                  .persist(new Added(1))
                  .thenReply(open.replyTo(), balance -> balance)
                  .thenUnstashAll();
            })
        .build();
  }

  private Effect<Added, Long> onAdd(Long before, Add add) {
    int run = runs(id).incrementAndGet();
    Added added = new Added(add.cents());
    return switch (add.style()) {
      case PLAIN -> persistAndReply(add);
      case REJECT -> Effect().reply(add.replyTo(), StatusReply.error("rejected in run " + run));
      case REPLY_FIRST -> {
        add.replyTo().tell(StatusReply.success(before));
        yield Effect().persist(added);
      }
      case REPLY_THEN_STOP ->
          Effect().persist(added).thenStop().thenReply(add.replyTo(), StatusReply::success);
      case REPLY_LATER ->
          Effect().persist(added).thenRun((Long balance) -> replyLater(add, balance));
      case PERSIST_LATER, RESTART_LATER_ONCE -> {
        context.pipeToSelf(gate(id), (done, failure) -> new Continue(add));
        yield Effect().none();
      }
      case PERSIST_TWICE ->
          Effect().persist(added).thenRun(() -> context.getSelf().tell(new Continue(add)));
      case STASH -> opened ? persistAndReply(add) : Effect().stash();
      case RESTART_TWICE -> {
        // The message has no reply reference, so its failure cannot be attributed to a call.
        context.getSelf().tell(new Tick(0));
        throw new ArithmeticException("The command fails");
      }
      case THROW_ONCE -> {
        if (run == 1) {
          throw new IllegalStateException("The first run fails");
        }
        yield persistAndReply(add);
      }
      case WITH_TICKS -> {
        context.getSelf().tell(new Tick(50));
        yield persistAndReply(add);
      }
    };
  }

  private Effect<Added, Long> onCharge(Charge charge) {
    var persist = Effect().persist(new Added(1));
    Runnable fail = () -> MeshReplies.fail(charge.replyTo(), new IOException("The bank is down"));
    return switch (charge.fault()) {
      case THROW ->
          persist.thenRun(
              () -> {
                throw new IllegalStateException("The bank is down");
              });
      case THROW_BEFORE_REPLY ->
          persist
              .thenRun(
                  () -> {
                    throw new ArithmeticException("The bank is down");
                  })
              .thenReply(charge.replyTo(), any -> Done.done());
      case FAIL_BEFORE_WRITE -> {
        fail.run();
        yield persist;
      }
      case FAIL_CONCURRENTLY -> {
        context.getExecutionContext().execute(fail);
        yield persist;
      }
      case FAIL_AFTER_WRITE -> persist.thenRun(fail::run);
    };
  }

  private Effect<Added, Long> onContinue(Add add) {
    if (add.style() == Style.RESTART_LATER_ONCE && runs(id).get() == 1) {
      throw new ArithmeticException("The later message fails");
    }
    return persistAndReply(add);
  }

  private void replyLater(Add add, long balance) {
    var unused = gate(id).thenRun(() -> add.replyTo().tell(StatusReply.success(balance)));
  }

  private Effect<Added, Long> onTick(Tick tick) {
    if (tick.remaining() == 0) {
      throw new ArithmeticException("The later message fails");
    }
    if (tick.remaining() > 1) {
      context.getSelf().tell(new Tick(tick.remaining() - 1));
    }
    return Effect().persist(new Added(0));
  }

  private Effect<Added, Long> persistAndReply(Add add) {
    return Effect().persist(new Added(add.cents())).thenReply(add.replyTo(), StatusReply::success);
  }
}
