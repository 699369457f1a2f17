package io.actormesh.runtime.external;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A source of the instances of one external service. */
@FunctionalInterface
interface InstanceSource {

  /** Looks up the current instances without blocking. */
  CompletionStage<List<ExternalInstance>> lookUp();
}
