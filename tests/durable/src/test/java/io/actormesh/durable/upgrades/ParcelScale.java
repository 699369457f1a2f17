package io.actormesh.durable.upgrades;

import static io.actormesh.runtime.node.EntityDecision.persistAll;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static io.actormesh.test.Stages.get;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.util.Collections;
import org.apache.pekko.actor.typed.ActorRef;

/** An entity of functions, which stores the snapshot of a fold and an incomplete erasure. */
final class ParcelScale {

  sealed interface Command {}

  record Load(String id, int parcels, ActorRef<Total> replyTo) implements Command {}

  record Read(String id, ActorRef<Total> replyTo) implements Command {}

  record Loaded(int grams) {}

  /** A state whose {@code foldedByWriter} is the number of events. */
  record Total(int grams, int foldedByWriter) {}

  static final String SERVICE = "scale";
  static final String KEPT = "pallet";
  static final String ERASED = "container";

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of(SERVICE, Command.class);

  private ParcelScale() {}

  static void host(MeshNodeBuilder node) {
    node.host(
        DurableEntity.builder(CONTRACT, Loaded.class, Total.class)
            .emptyState(id -> new Total(0, 0))
            .fold(
                (total, loaded) ->
                    new Total(total.grams() + loaded.grams(), total.foldedByWriter() + 1))
            .foldVersion(3)
            .on(
                Load.class,
                Load::replyTo,
                (total, load) ->
                    persistAll(Collections.nCopies(load.parcels(), new Loaded(10)), next -> next))
            .on(Read.class, Read::replyTo, (total, read) -> reply(total))
            .build(),
        Placement.keyed("id"));
  }

  /** Stores one event of 10 g for each parcel. */
  static void load(MeshCluster mesh, String id, int parcels) {
    get(mesh.client(CONTRACT).<Total>ask(replyTo -> new Load(id, parcels, replyTo)));
  }

  static Total read(MeshCluster mesh, String id) {
    return get(mesh.client(CONTRACT).<Total>ask(replyTo -> new Read(id, replyTo)));
  }
}
