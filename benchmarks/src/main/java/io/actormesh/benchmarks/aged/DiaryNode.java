package io.actormesh.benchmarks.aged;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.aged.Diary.Written;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.view.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;

/** The node under test, which has the default settings and runs in the benchmark's JVM. */
public final class DiaryNode implements AutoCloseable {

  public record Row(String id, String text) {}

  /** The service with most of the history, which receives the traffic. */
  static final ServiceContract<Diary.Command> OLD = contract("old");

  /** The service with large states and long histories. */
  static final ServiceContract<Diary.Command> HEAVY = contract("heavy");

  static final ServiceContract<Diary.Command> PAGED = contract("paged");
  static final ServiceContract<Diary.Command> MAILED = contract("mailed");
  static final ServiceContract<Diary.Command> SMALL = contract("small");
  static final View<Row> LARGE_ROWS = view("large-rows", PAGED);
  static final View<Row> ADDED = view("added", SMALL);

  final LongAdder attempts = new LongAdder();
  final MeshNode node;
  volatile boolean targetDown;

  DiaryNode(String url, List<View<Row>> views) {
    Map<String, Object> settings =
        Map.of(
            "actormesh.cluster.port",
            0,
            "actormesh.admin.port",
            0,
            "actormesh.ingress.port",
            0,
            "actormesh.state.url",
            url);
    MeshNodeBuilder builder =
        MeshNode.builder()
            .config(ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()));
    for (ServiceContract<Diary.Command> service : List.of(OLD, HEAVY, PAGED, MAILED, SMALL)) {
      builder.host(
          service,
          Placement.keyed("id").storing(Written.class),
          id -> new Diary(service.name(), id));
    }
    views.forEach(builder::view);
    node =
        builder
            .consume(
                EventConsumer.fromNow("mail", MAILED, Written.class), (event, clients) -> send())
            .start();
  }

  private static ServiceContract<Diary.Command> contract(String name) {
    return ServiceContract.of(name, Diary.Command.class);
  }

  private static View<Row> view(String name, ServiceContract<?> source) {
    return View.of(name, 1, source, Row.class)
        .fold(
            Written.class, (row, event) -> Optional.of(new Row(event.key(), event.value().text())));
  }

  private CompletionStage<Boolean> send() {
    attempts.increment();
    return targetDown
        ? CompletableFuture.failedFuture(new IllegalStateException("The mail server is down"))
        : CompletableFuture.completedFuture(true);
  }

  CompletionStage<Long> write(ServiceContract<Diary.Command> service, String id, int bytes) {
    return node.asService().client(service).ask(replyTo -> new Diary.Write(id, bytes, replyTo));
  }

  CompletionStage<Long> count(ServiceContract<Diary.Command> service, String id) {
    return node.asService()
        .client(service)
        .withDeadline(Duration.ofMinutes(1))
        .ask(replyTo -> new Diary.Count(id, replyTo));
  }

  @Override
  public void close() {
    node.close();
  }
}
