package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SessionTest {

  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void tokenRestoresSession() {
    Session session = Session.of(null, random);
    assertThat(session.begun()).isFalse();
    session.bind(0, -5);
    Session restored = Session.of(session.token(), random);
    assertThat(restored.bound()).isEqualTo(-5);
    assertThat(restored.key()).isEqualTo(session.key());
  }

  @Test
  void concurrentFirstCallsBindToSameEndpoint() {
    Session session = Session.of("", random);
    session.bind(0, 7);
    session.bind(0, 8);
    assertThat(session.bound()).isEqualTo(7);
    session.bind(7, 8);
    assertThat(session.bound()).isEqualTo(8);
  }

  @Test
  void invalidTokenStartsNewSession() {
    String token = Session.of("", random).token();
    assertThat(Session.of(token.toUpperCase(java.util.Locale.ROOT) + "!", random).token())
        .isNotEqualTo(token);
    assertThat(Session.of("../../etc", random).key()).isNotZero();
  }
}
