package io.actormesh.runtime.durable.partition;

import io.actormesh.membership.lease.LeasedWork;
import io.actormesh.runtime.keyed.PartitionOwnership;
import java.util.function.BooleanSupplier;

/**
 * The entities of a keyed service on this node, as work under the majority lease.
 *
 * @param fenced returns whether a database rejects the service's writes after a takeover
 */
record LeasedEntities(PartitionOwnership ownership, BooleanSupplier fenced) implements LeasedWork {

  @Override
  public boolean isFenced() {
    return fenced.getAsBoolean();
  }

  @Override
  public boolean isRunning() {
    return ownership.hasEntities();
  }

  @Override
  public void stop() {
    ownership.stopAllEntities();
  }

  @Override
  public void resume() {
    ownership.resumeEntities();
  }
}
