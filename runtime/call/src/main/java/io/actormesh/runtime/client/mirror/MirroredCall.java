package io.actormesh.runtime.client.mirror;

import java.util.List;

/**
 * A mirrored call that failed or whose reply differed from the original reply.
 *
 * @param operation the name of the operation
 * @param group the endpoint group to which the call was mirrored
 * @param endpoint the endpoint that replied to the original call
 * @param copiedTo the endpoint that received the mirrored call, or an empty string if it was not
 *     sent
 * @param differences descriptions of the differences, each with the original value first
 * @param atNanos the time of the comparison, on the node's monotonic clock
 */
public record MirroredCall(
    String operation,
    String group,
    String endpoint,
    String copiedTo,
    List<String> differences,
    long atNanos) {

  public MirroredCall {
    differences = List.copyOf(differences);
  }
}
