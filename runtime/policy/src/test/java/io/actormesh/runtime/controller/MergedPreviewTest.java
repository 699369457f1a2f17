package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.controller.PolicyPreview.Difference;
import io.actormesh.runtime.policy.EffectivePolicy;
import io.actormesh.runtime.policy.EffectivePolicy.Level;
import io.actormesh.runtime.policy.EffectivePolicy.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import scala.jdk.javaapi.CollectionConverters;

class MergedPreviewTest {

  private final MergedPreview merged =
      new MergedPreview(
          List.of(
              new MeshMember("a", "a:1", true),
              new MeshMember("b", "b:1", true),
              new MeshMember("c", "c:1", false)));

  @Test
  void completesWhenAllReachableNodesHaveResponded() {
    assertThat(merged.pendingNodes()).extracting(MeshMember::name).containsExactly("a", "b");
    merged.add("a:1", noEffect());
    merged.add("a:1", noEffect());
    assertThat(merged.isComplete()).isFalse();
    assertThat(merged.result().missing()).isEqualTo(Map.of("b", "no response", "c", "unreachable"));

    merged.add("b:1", noEffect());
    assertThat(merged.isComplete()).isTrue();
    assertThat(merged.result().missing()).isEqualTo(Map.of("c", "unreachable"));
  }

  @Test
  void prefixesNodeSpecificProblemWithNodeName() {
    merged.add("a:1", new PolicyPreview(List.of("not a number"), List.of(), List.of(), Map.of()));
    merged.add(
        "b:1",
        new PolicyPreview(List.of("not a number", "no such call"), List.of(), List.of(), Map.of()));
    assertThat(merged.result().problems()).containsExactly("not a number", "b: no such call");
  }

  @Test
  void removedOperationReturnsToTheValuesOfItsService() {
    Map<String, Value> service = Map.of("deadline", new Value("15 s", Level.DEFAULT, ""));
    Map<String, Value> operation = Map.of("deadline", new Value("1 s", Level.OPERATION, ""));

    assertThat(
            PolicyPreview.between(
                new EffectivePolicy("shop", service, Map.of("pay", operation)),
                new EffectivePolicy("shop", service, Map.of())))
        .containsExactly(
            new Difference("shop", "operations.pay.deadline", "1 s", "15 s", List.of()));
  }

  @Test
  void differenceListsAffectedNodes() {
    merged.add("a:1", changes(difference(4), difference(5L)));
    // The same number may be deserialized as an Integer instead of a Long.
    merged.add("b:1", changes(difference(5)));
    assertThat(merged.result().differences())
        .containsExactly(
            new Difference("shop", "queue", 1, 4, List.of("a")),
            new Difference("shop", "queue", 1, 5L, List.of("a", "b")));
  }

  @Test
  void omitsNoEffectWarningIfAnyNodeIsAffected() {
    merged.add("a:1", noEffect());
    assertThat(merged.result().warnings()).singleElement().asString().contains("has no effect");
    merged.add("b:1", changes(difference(4)));
    assertThat(merged.result().warnings()).isEmpty();
  }

  @Test
  void collectionsFromAnotherNodeMergeWithLocalOnes() {
    merged.add("a:1", changes(difference(List.of(Map.of("version:2.0", 10L)))));
    merged.add(
        "b:1",
        changes(
            difference(
                CollectionConverters.asScala(
                        List.of(CollectionConverters.asScala(Map.of("version:2.0", 10))))
                    .toList())));

    assertThat(merged.result().differences())
        .map(Difference::then)
        .containsExactly(List.of(Map.of("version:2.0", 10)));
  }

  private static PolicyPreview noEffect() {
    return new PolicyPreview(List.of(), List.of(PolicyPreview.NO_EFFECT), List.of(), Map.of());
  }

  private static PolicyPreview changes(Difference... differences) {
    return new PolicyPreview(List.of(), List.of(), List.of(differences), Map.of());
  }

  private static Difference difference(Object newValue) {
    return new Difference("shop", "queue", 1, newValue, List.of());
  }
}
