package io.actormesh.state;

import io.actormesh.runtime.keyed.GroupCommit;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.state.entity.EventPreparer;
import io.actormesh.state.entity.FunctionEntity;
import io.actormesh.state.entity.Reloader;
import io.actormesh.state.journal.FoldVersions;
import io.actormesh.state.journal.JournalProbes;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates the behaviors of entities that are functions. This class is public for the service
 * loader.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FunctionBehaviors implements EntityFunctions.Behaviors {

  @Override
  public <S> Behavior<Object> create(EntityFunctions<S> functions, String key, boolean hosted) {
    return Behaviors.setup(
        context -> {
          FoldVersions folds = FoldVersions.of(context.getSystem().classicSystem());
          folds.register(context.getSelf().path(), functions);
          EventPreparer preparer = new EventPreparer(context, folds.preparesEvents());
          GroupCommit link =
              hosted && folds.preparesEvents() ? GroupCommit.connect().orElse(null) : null;
          JournalProbes probes = JournalProbes.of(context.getSystem().classicSystem());
          if (link != null
              && probes.sharesDatabase()
              && folds.versionsSnapshots()
              && link.trySkipRecovery()) {
            // Pekko asks for the highest sequence number even if the recovery is disabled.
            probes
                .begin(functions.idPrefix() + key, Adapter.toClassic(context.getSelf()))
                .complete(0);
          }
          return Reloader.of(
              new FunctionEntity<>(context, functions, key, preparer, link), link != null);
        });
  }
}
