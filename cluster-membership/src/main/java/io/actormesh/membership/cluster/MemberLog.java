package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MembershipView;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.Locale;
import java.util.Optional;

/** Logs one line for each membership event. */
final class MemberLog {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(Membership.class);

  private MemberLog() {}

  static void log(MembershipView before, MembershipView after) {
    for (Member current : after.members()) {
      Optional<Member> previous = before.member(current.id());
      if (previous.isEmpty() || previous.get().status() != current.status()) {
        logStatus(current);
      }
      if (current.reachable() != previous.map(Member::reachable).orElse(true)) {
        logReachability(current, after);
      }
    }
    for (Member previous : before.members()) {
      if (after.member(previous.id()).isEmpty()) {
        LOG.info("Node {} removed", previous.id());
      }
    }
  }

  private static void logStatus(Member member) {
    String status = member.status().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    LOG.info("Node {} is {}", member.id(), status);
  }

  private static void logReachability(Member member, MembershipView view) {
    if (member.reachable()) {
      LOG.info("Node {} is reachable again, as observed by {}", member.id(), view.self());
    } else {
      LOG.warn(
          "Node {} ({}) is unreachable, as observed by {}; no node can join or leave until it"
              + " recovers or is removed",
          member.id(),
          member.status(),
          view.self());
    }
  }
}
