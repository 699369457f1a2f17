package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Placement;
import io.actormesh.spring.MeshNodeCustomizer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A Spring Boot application that hosts and exposes durable counters through the starter. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration(MeshAutoConfiguration.class)
public class CounterApplication {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("counter", Command.class);

  sealed interface Command {}

  record Increment(String name, ActorRef<Count> replyTo) implements Command {}

  record Count(int value) {}

  public static void main(String[] arguments) {
    SpringApplication.run(CounterApplication.class, arguments);
  }

  @Bean
  MeshNodeCustomizer services() {
    return node ->
        node.host(CONTRACT, Placement.keyed("name").storing(Count.class), Counter::new)
            .expose(CONTRACT);
  }

  private static final class Counter extends DurableStateBehavior<Command, Count> {

    Counter(String name) {
      super(PersistenceId.of("counter", name));
    }

    @Override
    public Count emptyState() {
      return new Count(0);
    }

    @Override
    public CommandHandler<Command, Count> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Increment.class,
              (count, command) ->
                  Effect()
                      .persist(new Count(count.value() + 1))
                      .thenReply(command.replyTo(), state -> state))
          .build();
    }
  }
}
