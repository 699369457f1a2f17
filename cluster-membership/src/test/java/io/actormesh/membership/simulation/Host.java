package io.actormesh.membership.simulation;

import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.arbiter.ArbiterReply;
import io.actormesh.membership.arbiter.ArbiterRequest;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The simulated process in which a {@link Protocol} runs. Callbacks never run within a call. */
interface Host {

  NodeId self();

  /** Returns the monotonic clock, which has its own origin and drifts by up to 1,000 ppm. */
  Timers timers();

  long wallMillis();

  MembershipView view();

  /** Returns the addresses of the members that have seen this node's version of the gossip. */
  Set<String> seenBy();

  /**
   * Sends a message on the ordinary stream to the process that has the node's address, which may be
   * this process or a later incarnation of that node.
   *
   * @param large whether the message exceeds the MTU of a link with a black hole
   */
  void send(NodeId to, Object message, boolean large);

  /** Reports within about a second whether the member's port refuses connections. */
  void probePort(NodeId member, Consumer<Boolean> onRefused);

  /** Sends a request to the arbiter, and reports its reply or its timeout. */
  void exchange(ArbiterRequest request, Consumer<Optional<ArbiterReply>> onReply);

  /** Returns whether the member has yet to become ready. A starved process remains starting. */
  boolean isStarting(NodeId member);

  /** Marks a member as down, which may be this node. */
  void down(NodeId member);

  /** Marks another member as permanently unreachable. */
  void terminate(NodeId member);

  /**
   * Stops all work, and starts none until {@link #resumeWork}. Stopping takes up to 20 ms longer
   * than the given time, and does not finish while the log is blocked.
   */
  void stopWork(Duration within);

  /** Passes the assigned work to {@link Protocol#beforeStart} again, once it has stopped. */
  void resumeWork();

  /** Returns whether any work is running or still stopping. */
  boolean isWorkRunning();

  /** Ends the process immediately. The supervisor then starts a new one. */
  void halt();

  /** Adds a line to the trace that a failed schedule prints. */
  void trace(String event);
}
