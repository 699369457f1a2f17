package io.actormesh.runtime.external;

import java.util.concurrent.CompletionStage;
import java.util.List;

/** A source of the instances of one external service. */
@FunctionalInterface
interface InstanceSource {

  /** Looks up the current instances without blocking. */
  CompletionStage<List<ExternalInstance>> lookUp();
}
