package io.actormesh.durable.workflows;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;

import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowBuilder;
import io.actormesh.runtime.node.WorkflowStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.pekko.pattern.StatusReply;

/** An order process whose actions record their effects, and fail as a test prescribes. */
final class OrderProcess {

  record Order(String sku, List<String> notes) {
    static Order of(String sku) {
      return new Order(sku, new ArrayList<>());
    }

    Order with(String note) {
      return new Order(sku, Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    Order approvedBy(Approval approval) {
      if (approval.by().equals("nobody")) {
        throw new StatusReply.ErrorMessage("not approved");
      }
      if (approval.by().isEmpty()) {
        throw new IllegalArgumentException("the name is empty");
      }
      return with("approved by " + approval.by());
    }
  }

  record Approval(String by) {}

  /** The actions to run before an effect, by instance and name. They may throw or block. */
  final Map<String, Callable<?>> before = new ConcurrentHashMap<>();

  private final Map<String, List<String>> effects = new ConcurrentHashMap<>();

  List<String> effectsOf(String id) {
    return effects.computeIfAbsent(id, any -> new CopyOnWriteArrayList<>());
  }

  WorkflowStep<Order> effect(String name) {
    return (order, run) -> {
      var unused = before.getOrDefault(run.id() + " " + name, () -> name).call();
      effectsOf(run.id()).add(name);
      return CompletableFuture.completedFuture(
          name.equals("charge") ? order.with("charged") : "ignored");
    };
  }

  WorkflowBuilder<Order> builder(String name) {
    return Workflow.builder(name, Order.class)
        .step("reserve", effect("reserve"))
        .undo(effect("release"))
        .step("charge", effect("charge"))
        .undo(effect("refund"))
        .giveUpAfter(ofMinutes(10), effect("void"))
        .await("approval", Approval.class, ofDays(3), Order::approvedBy)
        .delay("cooling-off", ofHours(1))
        .step("ship", effect("ship"));
  }
}
