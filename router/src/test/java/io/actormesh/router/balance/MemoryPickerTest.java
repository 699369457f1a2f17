package io.actormesh.router.balance;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.Endpoint;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.RoutedCall;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MemoryPickerTest {

  private static final long NOW = 1_000_000_000;

  private final List<Endpoint> endpoints = TestEndpoints.ready(20);
  private final Endpoint remembered = endpoints.get(0);
  private final Endpoint other = endpoints.get(1);
  private Endpoint nextSample = remembered;
  private final Picker picker =
      new MemoryPicker(
          TestEndpoints.candidates(endpoints, 1),
          new Picker() {
            @Override
            public Optional<Endpoint> pick(RoutedCall call) {
              return nextSample.picked();
            }

            @Override
            public double score(Endpoint endpoint, RoutedCall call) {
              return endpoint.inFlight() + 1;
            }
          },
          (endpoint, call) -> endpoint.inFlight() + 1);

  @BeforeEach
  void rememberOneEndpointAndSampleBusierOne() {
    remembered.load().begin();
    assertThat(picker.pick(RoutedCall.at(NOW))).contains(remembered);
    other.load().begin();
    other.load().begin();
    nextSample = other;
  }

  @Test
  void rememberedEndpointWinsOnlyWhileItIsLessLoaded() {
    assertThat(picker.pick(RoutedCall.at(NOW))).contains(remembered);
    remembered.load().begin();
    assertThat(picker.pick(RoutedCall.at(NOW))).contains(other);
  }

  @Test
  void retrySkipsRememberedEndpointThatItHasTried() {
    assertThat(picker.pick(TestEndpoints.call(NOW, 0, remembered::equals))).contains(other);
  }

  @Test
  void unreachableRememberedEndpointIsSkipped() {
    remembered.health().mark(Contact.LOST);
    assertThat(picker.pick(RoutedCall.at(NOW))).contains(other);
  }

  @Test
  void sampledEndpointInSlowStartKeepsItsCall() {
    other.trackRecord().readySince(NOW);
    assertThat(picker.pick(RoutedCall.at(NOW))).contains(other);
  }
}
