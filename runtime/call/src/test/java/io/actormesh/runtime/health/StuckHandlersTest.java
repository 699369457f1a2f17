package io.actormesh.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.host.dispatch.Handler;
import io.actormesh.runtime.host.dispatch.HandlerWatchdog;
import io.actormesh.runtime.host.dispatch.RunningHandler;
import io.actormesh.runtime.telemetry.StuckHandlerCount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StuckHandlersTest {

  private final List<String> warned = new ArrayList<>();
  private final List<String> informed = new ArrayList<>();
  private final StuckHandlers stuck = new StuckHandlers(warned::add, informed::add);

  @Test
  void handlerIsLoggedOnceAndAgainWhenItReturns() {
    List<RunningHandler> handlers = List.of(running("cart-7"));

    stuck.update(handlers, 0);
    stuck.update(handlers, 1);

    assertThat(warned)
        .singleElement()
        .asString()
        .contains("service carts", "operation Checkout", "key 'cart-7'", "\tat ");
    assertThat(informed).isEmpty();

    stuck.update(List.of(), 2);

    assertThat(informed).singleElement().asString().contains("returned", "cart-7");
    assertThat(stuck.warnings()).isEmpty();
    assertThat(stuck.counts()).isEmpty();
  }

  @Test
  void hundredsOfHandlersAreCountedButOnlyTenPerMinuteAreLogged() {
    List<RunningHandler> handlers =
        IntStream.range(0, 300).mapToObj(i -> running("k" + i)).toList();

    stuck.update(handlers, 0);

    assertThat(warned).hasSize(StuckHandlers.MAX_LOGGED + 1);
    assertThat(stuck.counts()).containsExactly(new StuckHandlerCount("carts", "Checkout", 300));
    assertThat(stuck.warnings()).singleElement().asString().contains("300 handlers", "'k4'; at ");

    stuck.update(List.of(running("later")), Duration.ofMinutes(1).toNanos());

    assertThat(informed).hasSize(StuckHandlers.MAX_LOGGED);
    assertThat(warned).last().asString().contains("'later'");
  }

  @Test
  void keyCanNeitherForgeALogLineNorEscapeTheDetails() {
    stuck.update(List.of(running("secret\nERROR Details: x")), 0);

    assertThat(warned.get(0)).contains("'secret?ERROR Details: x'");
    assertThat(stuck.warnings().get(0).summary())
        .contains("carts", "Checkout")
        .doesNotContain("secret", ".java");
  }

  private static RunningHandler running(String key) {
    HandlerWatchdog watchdog = new HandlerWatchdog(() -> 0);
    var unused = watchdog.enter(new Entity("carts", key), "Checkout");
    return watchdog.running().get(0);
  }

  private record Entity(String service, String key) implements Handler {
    @Override
    public boolean isExclusive() {
      return true;
    }

    @Override
    public String operationOf(Object subject) {
      return subject.toString();
    }

    @Override
    public long timeoutNanosOf(Object subject) {
      return 0;
    }
  }
}
