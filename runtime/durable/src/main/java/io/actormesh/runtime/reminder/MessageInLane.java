package io.actormesh.runtime.reminder;

import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.jetbrains.annotations.ApiStatus;

/**
 * A message for {@link Reminders#at} that does not wait for the overdue reminders of other lanes.
 * Only workflows have lanes, so {@link Reminders} has no parameter for them.
 *
 * @hidden
 */
@ApiStatus.Internal
public record MessageInLane<R, C>(String lane, Function<ActorRef<R>, C> message)
    implements Function<ActorRef<R>, C> {

  @Override
  public C apply(ActorRef<R> replyTo) {
    return message.apply(replyTo);
  }
}
