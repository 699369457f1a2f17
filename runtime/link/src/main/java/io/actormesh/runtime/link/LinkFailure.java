package io.actormesh.runtime.link;

/** The reason why a link failed a call. */
public enum LinkFailure {
  /** No connection could be established. */
  NOT_CONNECTED,
  /** The connection was lost because the peer's process died or a network error occurred. */
  BROKEN,
  /** The peer stopped responding; see {@code link.dead-after}. */
  SILENT,
  /** The peer sent GOAWAY and will not serve the call, or this node closed the link. */
  CLOSED,
  /** The flow control credits are exhausted and the queue of calls waiting for credit is full. */
  NO_CREDIT,
  /** The deadline of the attempt expired. */
  DEADLINE
}
