package io.actormesh.runtime.host.actor;

import org.apache.pekko.actor.ActorPath;

/** Creates and parses the names of the system actors that supervise the actors of a service. */
public final class SupervisorNames {
  private static final String PREFIX = "actormesh-";

  private SupervisorNames() {}

  static String of(String service, long uniqueNumber) {
    return PREFIX + service + "-" + uniqueNumber;
  }

  /** Returns the service of an entity's actor, or an empty string for any other actor. */
  public static String serviceOf(ActorPath actor) {
    // The path of an entity's actor is /system/<supervisor>/<instance>/<key>.
    String supervisor = actor.parent().parent().name();
    int end = supervisor.lastIndexOf('-');
    return supervisor.startsWith(PREFIX) && end > PREFIX.length()
        ? supervisor.substring(PREFIX.length(), end)
        : "";
  }
}
