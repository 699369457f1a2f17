package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StoredPolicyTest {

  private static final StoredPolicy FIRST =
      new StoredPolicy("greeter", List.of(new PolicyRevision(1, "{}", "ann", 5)));

  @Test
  void historyIsLimitedByCountAndSize() {
    StoredPolicy policy = FIRST;
    for (int i = 2; i <= 40; i++) {
      policy = policy.withRevision(new PolicyRevision(i, "x".repeat(i), "bob", i));
    }
    assertThat(policy.current().revision()).isEqualTo(40);
    assertThat(policy.revisions()).hasSize(StoredPolicy.MAX_REVISIONS);
    assertThat(policy.revision(21)).isPresent();
    assertThat(policy.revision(20)).isEmpty();

    String large = "x".repeat(StoredPolicy.MAX_CHARACTERS);
    assertThat(policy.withRevision(new PolicyRevision(41, large, "bob", 41)).revisions())
        .hasSize(1);
  }
}
