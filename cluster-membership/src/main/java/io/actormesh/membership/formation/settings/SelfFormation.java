package io.actormesh.membership.formation.settings;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Forms a cluster of one node. */
public record SelfFormation() implements ListedNodes {

  @Override
  public String describe() {
    return "self";
  }

  @Override
  public CompletionStage<List<HostPort>> contactPoints(HostPort self) {
    return ListedNodes.known(List.of(self));
  }
}
