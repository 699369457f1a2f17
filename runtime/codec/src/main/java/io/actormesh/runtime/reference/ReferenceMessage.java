package io.actormesh.runtime.reference;

/**
 * A message on its way to an actor on another node. The envelope selects {@link
 * ReferenceSerializer}, and exists only on the sending node.
 *
 * @param typeId the ID under which the receiving node knows the message type
 */
record ReferenceMessage(String typeId, MessageType type, Object message) {

  /**
   * Returns the message's class instead of its content, because Pekko logs this text if it drops
   * the message.
   */
  @Override
  public String toString() {
    return message.getClass().getName();
  }
}
