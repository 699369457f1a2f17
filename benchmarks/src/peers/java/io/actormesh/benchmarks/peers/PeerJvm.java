package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.calls.ClosedLoop;
import io.actormesh.benchmarks.calls.Echo;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;

/**
 * A JVM of one contender: {@code serve <contender> <first port>} or {@code call <contender>
 * <ports>}. Obeys its standard input, a line each, and ends with it: {@code run <outstanding>
 * <seconds>} makes calls.
 */
public final class PeerJvm {

  /** Begins the lines that are for the parent. */
  static final String ANSWER = "> ";

  private PeerJvm() {}

  public static void main(String[] arguments) throws Exception {
    Peer peer = Peer.valueOf(arguments[1]);
    List<Integer> ports = Arrays.stream(arguments[2].split(",", -1)).map(Integer::valueOf).toList();
    if (arguments[0].equals("serve")) {
      answer(Integer.toString(peer.transport().serve(ports.get(0))));
      obey(number -> CompletableFuture.failedFuture(new IllegalStateException("It serves alone")));
    } else {
      IntFunction<CompletionStage<Echo.Said>> calls = peer.transport().calls(ports);
      answer("ready");
      obey(calls);
    }
    System.exit(0);
  }

  private static void obey(IntFunction<CompletionStage<Echo.Said>> calls) throws Exception {
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String order; (order = orders.readLine()) != null; ) {
      String[] words = order.split(" ", -1);
      ClosedLoop.Result result =
          ClosedLoop.run(calls, Integer.parseInt(words[1]), Double.parseDouble(words[2]));
      answer(
          String.format(
              Locale.ROOT,
              "%d %d %.1f %.1f %.0f",
              result.latencyNanos().getTotalCount(),
              result.failures(),
              result.micros(50),
              result.micros(99),
              result.perSecond()));
    }
  }

  private static void answer(String text) {
    System.out.println(ANSWER + text);
  }
}
