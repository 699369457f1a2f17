package io.actormesh.benchmarks.stages;

import java.util.List;
import org.apache.pekko.actor.ActorSystem;

/**
 * A benchmark of the accuracy and the throughput of the stream stages, beside Pekko's operators.
 * The arguments select the sections {@code rate} and {@code throughput}; the default is both.
 */
public final class StageBenchmark {

  private StageBenchmark() {}

  public static void main(String[] args) throws Exception {
    List<String> sections = args.length == 0 ? List.of("throughput", "rate") : List.of(args);
    ActorSystem system = ActorSystem.create("stages");
    try {
      if (sections.contains("throughput")) {
        StageThroughput.print(system);
      }
      if (sections.contains("rate")) {
        RateAccuracy.print(system);
      }
    } finally {
      system.terminate();
    }
  }
}
