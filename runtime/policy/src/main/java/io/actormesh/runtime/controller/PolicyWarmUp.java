package io.actormesh.runtime.controller;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;

/**
 * Simulates a policy change at startup so that the first real change is fast. Every node takes part
 * in every change, so the first change would otherwise wait for each node in turn to load classes
 * and initialize its serializers.
 */
final class PolicyWarmUp {

  private static final String NAME = "rehearsal";

  /** The sample settings, which are valid for all services. */
  static final String SETTINGS = "{\"deadline\":\"1 s\"}";

  private PolicyWarmUp() {}

  /**
   * Serializes and deserializes one message of each type, and a policy in its Distributed Data
   * format.
   */
  static void run(
      ActorSystem<?> system, ActorRef<PolicyKeeper.Command> keeper, SelfUniqueAddress address)
      throws IOException {
    StoredPolicy policy = new StoredPolicy(NAME, List.of(new PolicyRevision(1, SETTINGS, NAME, 0)));
    PolicyTable.read(PolicyTable.write(LWWMap.empty(), address, policy));
    ActorRef<PolicyWriter.Command> writer = keeper.unsafeUpcast();
    PolicyChange change = new PolicyChange(NAME, SETTINGS, false, 0, NAME, Duration.ofSeconds(1));
    PolicyOutcome outcome =
        new PolicyOutcome(
            PolicyOutcome.Status.ACCEPTED,
            1,
            1,
            List.of(NAME),
            Map.of(NAME, ""),
            1,
            List.of(),
            List.of(NAME));
    PolicyPreview.Difference difference =
        new PolicyPreview.Difference(NAME, NAME, 1, "1 s", List.of(NAME));
    PolicyPreview preview =
        new PolicyPreview(List.of(NAME), List.of(NAME), List.of(difference), Map.of(NAME, ""));
    Serialization serialization = SerializationExtension.get(Adapter.toClassic(system));
    for (PolicyMessage message :
        List.of(
            new PolicyMessage.Wanted(1, change, keeper),
            new PolicyMessage.Taken(1),
            new PolicyMessage.Foresee(1, NAME, SETTINGS, keeper),
            new PolicyMessage.Foreseen(1, NAME, preview),
            new PolicyMessage.Prepare(1, policy, writer),
            new PolicyMessage.Apply(1, policy, writer),
            new PolicyMessage.Answer(1, NAME, List.of(NAME), List.of(NAME), true),
            new PolicyMessage.Done(1, outcome))) {
      Serializer serializer = serialization.findSerializerFor(message);
      serialization
          .deserialize(
              serialization.serialize(message).get(),
              serializer.identifier(),
              Serializers.manifestFor(serializer, message))
          .get();
    }
  }
}
