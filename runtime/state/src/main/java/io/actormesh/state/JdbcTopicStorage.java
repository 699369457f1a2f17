package io.actormesh.state;

import io.actormesh.runtime.events.topic.TopicHost;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.events.topic.TopicStorage;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.state.entity.TopicEntity;
import org.apache.pekko.actor.typed.Behavior;
import org.jetbrains.annotations.ApiStatus;

/**
 * The {@link TopicStorage} that keeps messages in the journal of {@link JdbcStateStore}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class JdbcTopicStorage implements TopicStorage {

  /** Creates the storage. {@link java.util.ServiceLoader} calls this constructor. */
  public JdbcTopicStorage() {}

  @Override
  public Behavior<TopicProtocol.Command> entity(TopicHost host, String key) {
    return new TopicEntity(host, key);
  }

  @Override
  public Messages messages(StateDatabase database, String topic) {
    return ((JdbcStateDatabase) database).topic(topic);
  }
}
