package io.actormesh.state.entity;

import io.actormesh.runtime.events.topic.TopicHost;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.events.topic.TopicProtocol.Command;
import io.actormesh.runtime.events.topic.TopicProtocol.Publish;
import io.actormesh.runtime.events.topic.TopicProtocol.Published;
import io.actormesh.runtime.events.topic.TopicProtocol.Subscribe;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;

/** The entity that appends the messages of one ordering key to the journal. It has no state. */
public final class TopicEntity extends EventSourcedBehavior<Command, Published, Done> {

  private final TopicHost host;

  public TopicEntity(TopicHost host, String key) {
    super(PersistenceId.ofUniqueId(TopicProtocol.idPrefix(host.topic()) + key));
    this.host = host;
  }

  /** Disables the replay of events. Pekko still recovers the highest sequence number. */
  @Override
  public Recovery recovery() {
    return Recovery.disabled();
  }

  @Override
  public Done emptyState() {
    return Done.getInstance();
  }

  @Override
  public CommandHandler<Command, Published, Done> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Publish.class, this::onPublish)
        .onCommand(Subscribe.class, this::onSubscribe)
        .build();
  }

  private Effect<Published, Done> onPublish(Publish publish) {
    Optional<String> problem = host.validate(publish);
    return problem.isPresent()
        ? Effect().reply(publish.replyTo(), StatusReply.error(problem.get()))
        : Effect()
            .persist(new Published(publish.payload()))
            .thenReply(publish.replyTo(), state -> StatusReply.ack());
  }

  private Effect<Published, Done> onSubscribe(Subscribe subscribe) {
    host.subscribe(subscribe);
    return Effect().none();
  }

  @Override
  public EventHandler<Done, Published> eventHandler() {
    return (state, event) -> state;
  }
}
