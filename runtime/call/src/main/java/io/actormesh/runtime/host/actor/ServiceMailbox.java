package io.actormesh.runtime.host.actor;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.NodeMessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMessageQueueSemantics;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * The mailbox of a stateless or singleton actor. It is the only place where the host sees a piped
 * result on the thread that knows its request. Pekko instantiates this class by reflection.
 */
public final class ServiceMailbox
    implements MailboxType, ProducesMessageQueue<ServiceMailbox.Queue> {
  /** The configuration path of this mailbox type. */
  static final String PATH = "actormesh.dispatchers.service-mailbox";

  /** Creates the mailbox type. Pekko requires this constructor signature. */
  public ServiceMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Queue();
  }

  /** Returns the envelope to enqueue, in which a piped result carries the scope of its request. */
  @SuppressWarnings("ReferenceEquality") // Any other message is returned as it is.
  public static Envelope withScope(Envelope envelope) {
    Object scoped = PekkoInternals.withScope(envelope.message());
    return scoped == envelope.message() ? envelope : envelope.copy(scoped, envelope.sender());
  }

  /** Pekko's default queue, with {@link #withScope} applied to each message. */
  public static final class Queue implements MessageQueue, UnboundedMessageQueueSemantics {
    private final NodeMessageQueue messages = new NodeMessageQueue();

    /** The destination of all messages after the actor has terminated, or null until then. */
    private volatile @Nullable MessageQueue deadLetterQueue;

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      messages.enqueue(receiver, withScope(envelope));
      // The actor may have terminated during withScope. Its successor needs the dead letter.
      MessageQueue deadLetters = deadLetterQueue;
      if (deadLetters != null) {
        cleanUp(receiver, deadLetters);
      }
    }

    @Override
    public @Nullable Envelope dequeue() {
      return messages.dequeue();
    }

    @Override
    public int numberOfMessages() {
      return messages.numberOfMessages();
    }

    @Override
    public boolean hasMessages() {
      return messages.hasMessages();
    }

    @Override
    public synchronized void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      deadLetterQueue = deadLetters;
      messages.cleanUp(owner, deadLetters);
    }
  }
}
