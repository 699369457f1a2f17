package io.actormesh.runtime.link.frame;

/**
 * The frame types and flags of the link protocol. Every frame starts with an eight-byte header:
 * magic (2 bytes), protocol version (1), type (1), flags (1) and body length (3). The receiver
 * skips a frame of an unknown type if its {@link #OPTIONAL} flag is set, and closes the connection
 * otherwise. Later versions can therefore add both optional and mandatory frame types.
 */
public final class FrameType {

  static final int MAGIC = 0xAC7E;
  static final int HEADER_BYTES = 8;

  /**
   * The maximum body length, which exceeds the largest chunk and the largest schema in a DEFINE
   * frame.
   */
  static final int MAX_BODY_BYTES = 1 << 20;

  /** The oldest protocol version that this implementation supports. */
  public static final int OLDEST_VERSION = 1;

  public static final int NEWEST_VERSION = 1;

  /**
   * The handshake frame, which carries the caller's identity, the expected peer and the supported
   * versions. The server's HELLO completes the handshake.
   */
  public static final int HELLO = 1;

  /** Assigns a numeric ID to an operation or a caller name. */
  public static final int DEFINE = 2;

  public static final int CALL = 3;

  /** Carries the next chunk of a request (from the caller) or a reply (from the server). */
  public static final int CHUNK = 4;

  public static final int REPLY = 5;
  public static final int REFUSE = 6;
  public static final int RECALL = 7;

  /** Acknowledges one-way calls that the server has accepted. */
  public static final int ACCEPTED = 8;

  /** Grants flow control credits for more calls and bytes. */
  public static final int CREDIT = 9;

  public static final int PING = 10;
  public static final int PONG = 11;

  /** Announces that calls with an ID above the given ID will not be served on this connection. */
  public static final int GOAWAY = 12;

  /** The last frame of a connection, which carries the reason for closing it. */
  public static final int CLOSE = 13;

  /** Carries the baggage of the next CALL frame. Always optional. */
  public static final int BAGGAGE = 14;

  /** Identifies the ingress client of the next CALL frame. Always optional. */
  public static final int CLIENT = 15;

  /**
   * Requests that the caller open a new connection. The caller may use the current connection until
   * the new one is ready. Always optional.
   */
  public static final int RENEW = 16;

  /** Carries the entity key of the next CALL frame. Always optional. */
  public static final int ENTITY_KEY = 17;

  /** Carries the idempotency key of the next CALL frame. Always optional. */
  public static final int IDEMPOTENCY_KEY = 18;

  /** Carries the place of the next CALL frame in the delivery of an event. Always optional. */
  public static final int DELIVERY = 19;

  /** The ID of the request that led to the next CALL frame. Always optional. */
  public static final int REQUEST_ID = 20;

  /** Requests that the next CALL be acknowledged when its actor receives it. Always optional. */
  public static final int ORDERED = 21;

  /** Reports that the actor has received an ordered call that awaits its reply. Always optional. */
  public static final int DELIVERED = 22;

  /** Carries the failure to report if a running call exceeds its deadline. Always optional. */
  public static final int TIMEOUT_CAUSE = 23;

  /** Carries baggage that does not fit into a BAGGAGE frame. Always optional. */
  public static final int FULL_BAGGAGE = 24;

  /** Carries the authorities of the identity of the next CALL frame. Always optional. */
  public static final int AUTHORITIES = 25;

  /** Follows ORDERED, and carries the place of the next CALL in its window. Always optional. */
  public static final int SEQUENCE = 26;

  /** Carries the calls on whose behalf the next CALL frame is sent. Always optional. */
  public static final int CHAIN = 27;

  /** Lets the request stream of the next CALL frame postpone its deadline. Always optional. */
  public static final int UPLOAD = 28;

  /** Marks the next CALL frame as the runtime's own bookkeeping. Always optional. */
  public static final int BOOKKEEPING = 29;

  /** Grants credits for more elements and bytes of a stream. Sent by the stream's reader. */
  public static final int STREAM_DEMAND = 32;

  /** Carries one or more complete elements of a stream. */
  public static final int STREAM_ITEMS = 33;

  /** Carries a chunk of a large stream element. */
  public static final int STREAM_PART = 34;

  /** The last frame from a stream's writer, which signals completion or failure. */
  public static final int STREAM_END = 35;

  /** The last frame from a stream's reader, which cancels the stream and carries the reason. */
  public static final int STREAM_CANCEL = 36;

  /** The last of the frame types 32 to 47, which are reserved for streams. */
  public static final int LAST_STREAM_TYPE = 47;

  /**
   * A flag of CALL, CHUNK, REPLY and STREAM_PART frames, set if more chunks of the payload follow.
   */
  public static final int MORE = 0x01;

  /** A flag of CALL frames, set if a trace context precedes the payload. */
  public static final int TRACED = 0x02;

  /** A flag of REPLY frames, set if the payload is the text of an application error. */
  public static final int ERROR = 0x04;

  /** A flag of REPLY frames, set if the reply is that of an earlier call with the same key. */
  public static final int REPLAYED = 0x02;

  /**
   * A flag of REPLY frames, set if an entity has answered a delivery's call without storing an
   * event.
   */
  public static final int UNCHANGED = 0x08;

  /**
   * A flag of CALL frames, set if the identity on whose behalf the call is made precedes the
   * payload.
   */
  public static final int IDENTIFIED = 0x08;

  /**
   * A flag of STREAM_PART frames, set on the first chunk, which is preceded by the total element
   * size.
   */
  public static final int FIRST = 0x10;

  /** A flag of CALL and REPLY frames, set if the argument or the reply is a stream. */
  public static final int STREAM = 0x20;

  /**
   * A flag of REFUSE and TIMEOUT_CAUSE frames, set if the service failed because one of its
   * downstream calls failed.
   */
  public static final int NESTED = 0x40;

  /**
   * A flag of any frame, set if a peer that does not support the frame type should skip the frame.
   */
  public static final int OPTIONAL = 0x80;

  private FrameType() {}
}
