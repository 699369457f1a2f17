package io.actormesh.spring.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.when;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.spring.MeshNodeCustomizer;
import io.actormesh.spring.autoconfigure.Counters;
import io.actormesh.spring.autoconfigure.MeshAutoConfiguration;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshStubs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntSupplier;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

/** Runs several cached contexts, whose nodes all exist at the same time. */
@Tag("extended")
@SpringBootTest(
    classes = TestContextsTest.Application.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE)
class TestContextsTest {

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(MeshAutoConfiguration.class)
  static class Application {
    @Bean
    MeshNodeCustomizer services() {
      return node -> Counters.host(node.expose(Counters.CONTRACT));
    }

    @Bean
    IntSupplier visits(ServiceClient<Counters.Increment> counters) {
      return () -> Counters.increment(counters, "home").value();
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class ContractBean {
    @Bean
    ServiceContract<Counters.Increment> counters() {
      return Counters.CONTRACT;
    }
  }

  @Test
  void contextHasFreePortsAndAnEmptyStore(@Autowired MeshNode node, @Autowired IntSupplier visits) {
    assertThat(List.of(node.clusterPort(), node.adminPort(), node.httpPort().orElseThrow()))
        .doesNotContain(7355, 7626, 8081);
    assertThat(visits.getAsInt()).isEqualTo(1);
  }

  @Nested
  @TestPropertySource(properties = "actormesh.node.zone=other")
  class WithTheTestKit {

    @Tag("full")
    @Test
    void clockAdvancesAndStateResets(
        @Autowired MeshCluster mesh, @Autowired ServiceClient<Counters.Increment> counters) {
      Counters.Count first = Counters.increment(counters, "home");
      mesh.advance(Duration.ofDays(7));
      mesh.resetState();
      Counters.Count second = Counters.increment(counters, "home");

      assertThat(List.of(first.value(), second.value())).containsExactly(1, 1);
      assertThat(second.at()).isAfterOrEqualTo(first.at().plus(Duration.ofDays(7)));
    }

    @RepeatedTest(2)
    void stubEndsWithItsTest(
        @Autowired MeshCluster mesh, @Autowired ServiceClient<Counters.Increment> counters) {
      assertThat(Counters.increment(counters, "stubbed").value()).isPositive();

      mesh.stub(
          Counters.CONTRACT,
          Behaviors.receiveMessage(
              increment -> {
                increment.replyTo().tell(new Counters.Count(-1, Instant.EPOCH));
                return Behaviors.same();
              }));

      assertThat(Counters.increment(counters, "stubbed").value()).isEqualTo(-1);
    }
  }

  @Nested
  @SuppressWarnings("NullAway.Init") // Spring sets the field.
  class WithAMockedClient {

    @MockitoBean(answers = Answers.RETURNS_SELF)
    ServiceClient<Counters.Increment> client;

    @Tag("full")
    @Test
    void mockReplacesTheClient(@Autowired IntSupplier visits) {
      when(client.ask(any()))
          .thenReturn(MeshStubs.completedFuture(new Counters.Count(42, Instant.EPOCH)));

      assertThat(visits.getAsInt()).isEqualTo(42);
    }
  }

  @Nested
  @Import(ContractBean.class)
  class WithAMockedClientOfAContractBean extends WithAMockedClient {}
}
