package io.actormesh.runtime.controller;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.FishingOutcomes;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.typed.javadsl.DistributedData;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.Test;

/** Tests that a node receives policies through Distributed Data alone, without a direct message. */
class SharedPoliciesTest {

  private static final String CONFIG =
      """
      pekko.actor.provider = cluster
      pekko.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
      pekko.cluster.distributed-data.notify-subscribers-interval = 20 ms
      pekko.cluster.jmx.multi-mbeans-in-same-jvm = on
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private record Put(StoredPolicy policy) implements PolicyKeeper.Command {}

  @Test
  void subscribesToPoliciesAddedLater() {
    ActorTestKit kit =
        ActorTestKit.create(ConfigFactory.parseString(CONFIG).withFallback(ConfigFactory.load()));
    try {
      TestProbe<PolicyKeeper.Command> probe = kit.createTestProbe();
      var subscriber = kit.spawn(subscriber(probe));
      for (String name : List.of("first", "second", "third")) {
        StoredPolicy policy = policy(name);
        subscriber.tell(new Put(policy));
        probe.fishForMessage(
            TIMEOUT,
            "the policy " + name,
            message ->
                message.equals(new SharedPolicies.Changed(policy))
                    ? FishingOutcomes.complete()
                    : FishingOutcomes.continueAndIgnore());
      }
    } finally {
      kit.shutdownTestKit();
    }
  }

  /**
   * Returns a behavior that subscribes to every announced policy and forwards all messages to the
   * probe.
   */
  private static Behavior<PolicyKeeper.Command> subscriber(TestProbe<PolicyKeeper.Command> probe) {
    return Behaviors.setup(
        context ->
            DistributedData
                .<PolicyKeeper.Command, LWWMap<String, ByteString>>withReplicatorMessageAdapter(
                    replicator -> {
                      SharedPolicies shared = SharedPolicies.start(context.getSystem(), replicator);
                      return Behaviors.receiveMessage(
                          message -> {
                            if (message instanceof Put put) {
                              shared.put(put.policy());
                            } else if (message instanceof SharedPolicies.Names names) {
                              names.names().forEach(shared::subscribe);
                            }
                            probe.ref().tell(message);
                            return Behaviors.same();
                          });
                    }));
  }

  private static StoredPolicy policy(String name) {
    return new StoredPolicy(name, List.of(new PolicyRevision(1, "{}", "ann", 5)));
  }
}
