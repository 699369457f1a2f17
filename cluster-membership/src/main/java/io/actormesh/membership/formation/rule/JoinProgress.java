package io.actormesh.membership.formation.rule;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and logs the results of contact point lookups while a node joins. A lookup failure is
 * logged immediately. Any other reason for waiting is logged once it has persisted for two more
 * lookups. Both messages are repeated every 12 lookups, which is one minute by default.
 */
public final class JoinProgress {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(JoinProgress.class);
  private static final int LOOKUPS_BEFORE_WARNING = 2;
  private static final int LOOKUPS_PER_WARNING = 12;

  private final String method;

  @GuardedBy("this") private List<HostPort> points = List.of();

  @GuardedBy("this") private LookupProblem problem = LookupProblem.NONE;

  @GuardedBy("this") private String lastMessage = "";

  @GuardedBy("this") private int repeats;

  public JoinProgress(String method) {
    this.method = method;
  }

  /** The reason why a lookup returned no nodes, with a suggested fix. */
  public record LookupProblem(String problem, String fix) {

    static final LookupProblem NONE = new LookupProblem("", "");
    static final LookupProblem EMPTY = new LookupProblem("the lookup returned no nodes", "");

    static LookupProblem of(@Nullable Throwable failure) {
      Throwable cause = StageFailures.unwrapOrNull(failure);
      return cause instanceof MembershipException membershipException
          ? new LookupProblem(membershipException.problem(), membershipException.fix())
          : new LookupProblem(String.valueOf(cause), "");
    }
  }

  /** Returns the most recently found contact points, or an empty list if none were ever found. */
  public synchronized List<HostPort> points() {
    return points;
  }

  /** Returns the problem with the most recent lookup. */
  public synchronized LookupProblem problem() {
    return problem;
  }

  public synchronized void onFailure(@Nullable Throwable failure) {
    problem = LookupProblem.of(failure);
    String fix = problem.fix().isEmpty() ? "" : " Fix: " + problem.fix();
    String text = "Node lookup using " + method + " failed: " + problem.problem() + "." + fix;
    if (countRepeats(text) % LOOKUPS_PER_WARNING == 0) {
      LOG.warn("{}", text);
    }
  }

  public synchronized void onEmptyResult() {
    problem = LookupProblem.EMPTY;
    onWaiting("Node lookup using " + method + " returned no nodes");
  }

  /** Records the contact points and returns whether they differ from the previous result. */
  public synchronized boolean onFound(List<HostPort> found) {
    boolean changed = !found.equals(points);
    points = List.copyOf(found);
    problem = LookupProblem.NONE;
    return changed;
  }

  /**
   * Records why the node is still waiting, and logs the reason periodically. An empty reason is not
   * logged.
   */
  public synchronized void onWaiting(String reason) {
    if (countRepeats(reason) % LOOKUPS_PER_WARNING == LOOKUPS_BEFORE_WARNING && !reason.isEmpty()) {
      LOG.warn("{}", reason);
    }
  }

  /** Records the message and returns how many consecutive times it was recorded before. */
  @GuardedBy("this") private int countRepeats(String text) {
    repeats = text.equals(lastMessage) ? repeats + 1 : 0;
    lastMessage = text;
    return repeats;
  }
}
