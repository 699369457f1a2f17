package io.actormesh.throttle.stream;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.stage.AsyncCallback;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.InHandler;
import org.apache.pekko.stream.stage.OutHandler;

/**
 * The source and the sink of a flow under test, which take seeded random steps and record every
 * signal. The steps are messages to the stream's own actor, so a seed always gives the same result.
 */
final class ScriptedStream extends GraphStage<FlowShape<Integer, Integer>> {

  static final int STEPS = 80;

  private final Inlet<Integer> in = Inlet.create("script.in");
  private final Outlet<Integer> out = Outlet.create("script.out");
  private final FlowShape<Integer, Integer> shape = FlowShape.of(in, out);
  private final SplittableRandom random;
  private final List<Runnable> completions = new ArrayList<>();
  private final List<String> signals = new ArrayList<>();
  private final List<String> history = new ArrayList<>();
  private final CompletableFuture<List<String>> result = new CompletableFuture<>();

  ScriptedStream(int seed) {
    this.random = new SplittableRandom(~seed);
  }

  /** Registers the completion of an operation, which a later step may run. */
  void later(Runnable completion) {
    completions.add(completion);
  }

  /** Runs the flow under a random supervision strategy, and returns the signals. */
  List<String> run(Flow<Integer, Integer, NotUsed> flow, ActorSystem system) throws Exception {
    Supervision.Directive directive =
        List.<Supervision.Directive>of(
                Supervision.stop(), Supervision.resume(), Supervision.restart())
            .get(random.nextInt(3));
    org.apache.pekko.japi.function.Function<Throwable, Supervision.Directive> decider =
        failure -> {
          signals.add("decide " + describe(failure));
          return directive;
        };
    Attributes attributes =
        ActorAttributes.withSupervisionStrategy(decider)
            .and(
                Attributes.createLogLevels(
                    Attributes.logLevelOff(), Attributes.logLevelOff(), Attributes.logLevelOff()));
    flow.join(this).withAttributes(attributes).run(system);
    return result.get(30, TimeUnit.SECONDS);
  }

  private static String describe(Throwable failure) {
    return failure instanceof IllegalStateException
        ? failure.toString()
        : failure.getClass().getName();
  }

  @Override
  public FlowShape<Integer, Integer> shape() {
    return shape;
  }

  @Override
  public GraphStageLogic createLogic(Attributes attributes) {
    return new Logic();
  }

  private final class Logic extends GraphStageLogic implements InHandler, OutHandler {

    private final AsyncCallback<Integer> steps = createAsyncCallback(this::step);

    Logic() {
      super(shape);
      setHandlers(in, out, this);
    }

    @Override
    public void preStart() {
      setKeepGoing(true);
      steps.invoke(0);
    }

    private void step(int step) {
      if (!signals.isEmpty()) {
        // The order of signals on different ports is not specified.
        signals.sort(Comparator.comparing(signal -> signal.matches("pull|cancel")));
        history.add("before step " + step + ": " + signals);
        signals.clear();
      }
      if (step == STEPS) {
        result.complete(List.copyOf(history));
        completeStage();
        return;
      }
      int action = random.nextInt(200);
      if (action < 70 && isAvailable(out)) {
        push(out, step);
      } else if (action < 130 && !isClosed(in) && !hasBeenPulled(in)) {
        pull(in);
      } else if (action < 195 && !completions.isEmpty()) {
        completions.remove(random.nextInt(completions.size())).run();
      } else if (action == 195) {
        fail(out, new IllegalStateException("source"));
      } else if (action == 196) {
        cancel(in);
      } else if (action > 196) {
        complete(out);
      }
      steps.invoke(step + 1);
    }

    @Override
    public void onPush() {
      signals.add("element " + grab(in));
    }

    @Override
    public void onPull() {
      signals.add("pull");
    }

    @Override
    public void onUpstreamFinish() {
      signals.add("complete");
    }

    @Override
    public void onUpstreamFailure(Throwable failure) {
      signals.add("failure " + describe(failure));
    }

    @Override
    public void onDownstreamFinish(Throwable cause) {
      signals.add("cancel");
    }
  }
}
