package io.actormesh.runtime.link;

/**
 * Identifies an operation on the wire by service, operation and schema. A connection assigns a
 * numeric ID to each key on first use.
 *
 * @param service the service name
 * @param operation the name of the operation within the service
 * @param codec the codec of the request and the reply, such as {@code cbor}
 * @param schema the canonical text of the operation's fields and types, which the serving node
 *     checks for compatibility
 * @param oneWay whether the operation has no reply
 */
public record OperationKey(
    String service, String operation, String codec, String schema, boolean oneWay) {}
