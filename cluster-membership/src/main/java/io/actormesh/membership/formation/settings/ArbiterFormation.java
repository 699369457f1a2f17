package io.actormesh.membership.formation.settings;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Finds the other nodes only through the arbiter, whose rows every round of probes includes. */
public record ArbiterFormation() implements ListedNodes {

  @Override
  public String describe() {
    return "the arbiter";
  }

  @Override
  public CompletionStage<List<HostPort>> contactPoints(HostPort self) {
    return ListedNodes.known(List.of(self));
  }
}
