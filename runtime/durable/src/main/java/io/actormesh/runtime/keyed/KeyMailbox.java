package io.actormesh.runtime.keyed;

import com.typesafe.config.Config;
import io.actormesh.runtime.host.actor.ServiceMailbox;
import java.util.concurrent.atomic.AtomicReferenceFieldUpdater;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.MailboxType;
import org.apache.pekko.dispatch.MessageQueue;
import org.apache.pekko.dispatch.ProducesMessageQueue;
import org.apache.pekko.dispatch.UnboundedMessageQueueSemantics;
import org.jspecify.annotations.Nullable;
import scala.Option;

/**
 * The mailbox of an entity, which retains no objects while it is empty. In contrast, Pekko's
 * mailboxes retain the list node of their last message. With a million actors, the G1 collector
 * pauses for 0.4 s every few seconds to copy those nodes. This class is public because Pekko
 * instantiates it by reflection.
 */
public final class KeyMailbox implements MailboxType, ProducesMessageQueue<KeyMailbox.Queue> {

  /** The configuration path of this mailbox type. */
  static final String PATH = "actormesh.dispatchers.key-mailbox";

  /** Creates the mailbox type. Pekko requires this constructor signature. */
  public KeyMailbox(ActorSystem.Settings settings, Config config) {}

  @Override
  public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
    return new Queue();
  }

  private static final class Node {
    final Envelope envelope;
    @Nullable Node next;

    Node(Envelope envelope) {
      this.envelope = envelope;
    }
  }

  /**
   * A multi-producer, single-consumer queue. Senders push onto a stack, and the actor takes the
   * whole stack and reverses it.
   */
  public static final class Queue implements MessageQueue, UnboundedMessageQueueSemantics {

    private static final AtomicReferenceFieldUpdater<Queue, Node> PUSHED =
        AtomicReferenceFieldUpdater.newUpdater(Queue.class, Node.class, "pushed");

    /** The stack of newly enqueued messages, newest first. */
    private volatile @Nullable Node pushed;

    /**
     * The messages that the actor has taken from the stack, oldest first. They are older than all
     * messages in {@link #pushed}. Only the actor writes this field.
     */
    private volatile @Nullable Node taken;

    /** The destination of all messages after the actor has terminated, or null until then. */
    private volatile @Nullable MessageQueue deadLetterQueue;

    @Override
    public void enqueue(ActorRef receiver, Envelope envelope) {
      Node node = new Node(ServiceMailbox.withScope(envelope));
      do {
        node.next = pushed;
      } while (!PUSHED.compareAndSet(this, node.next, node));
      // The actor may have terminated during withScope. Its successor needs the dead letter.
      MessageQueue deadLetters = deadLetterQueue;
      if (deadLetters != null) {
        cleanUp(receiver, deadLetters);
      }
    }

    @Override
    public @Nullable Envelope dequeue() {
      Node oldest = taken;
      if (oldest == null && pushed != null) {
        oldest = reverse(PUSHED.getAndSet(this, null));
      }
      if (oldest == null) {
        return null;
      }
      taken = oldest.next;
      return oldest.envelope;
    }

    private static @Nullable Node reverse(@Nullable Node first) {
      Node reversed = null;
      for (Node node = first; node != null; ) {
        Node next = node.next;
        node.next = reversed;
        reversed = node;
        node = next;
      }
      return reversed;
    }

    /**
     * Returns whether the queue contains messages. The result may miss messages while the actor is
     * moving them from {@link #pushed} to {@link #taken}. This is safe because Pekko checks the
     * mailbox again after the actor has run.
     */
    @Override
    public boolean hasMessages() {
      return taken != null || pushed != null;
    }

    /** Returns the number of messages, which is only an estimate while the actor is running. */
    @Override
    public int numberOfMessages() {
      return length(taken) + length(pushed);
    }

    private static int length(@Nullable Node first) {
      int length = 0;
      for (Node node = first; node != null; node = node.next) {
        length++;
      }
      return length;
    }

    @Override
    public synchronized void cleanUp(ActorRef owner, MessageQueue deadLetters) {
      deadLetterQueue = deadLetters;
      for (Envelope remaining = dequeue(); remaining != null; remaining = dequeue()) {
        deadLetters.enqueue(owner, remaining);
      }
    }
  }
}
