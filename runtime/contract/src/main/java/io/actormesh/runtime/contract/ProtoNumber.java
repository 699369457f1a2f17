package io.actormesh.runtime.contract;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The Protocol Buffers number of a record component, field, enum constant or subtype in gRPC calls.
 * By default, the number is derived from the Java name. To rename an element without breaking
 * existing clients, copy its number from the published {@code .proto} file:
 *
 * <pre>{@code
 * record Greet(@ProtoNumber(296166939) String fullName, ActorRef<Greeting> replyTo) {}
 * }</pre>
 *
 * <p>The annotation does not affect JSON, stored data or messages sent between nodes.
 *
 * <p>The default number is a 29-bit hash of the name. It does not depend on the order of
 * declarations, so it needs no lock file, and all nodes of a rolling update agree. A tag takes up
 * to five bytes instead of one. If two names of one type have the same number, the node does not
 * start until you rename one. For a record with 30 components, the probability is about one in a
 * million.
 *
 * <p>With {@code @FormerName} alone, requests can use the former number, but old clients cannot
 * read the field in replies, and the node logs a warning.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface ProtoNumber {

  /** Returns the number, from 1 to 536,870,911. Protocol Buffers reserves 19,000 to 19,999. */
  int value();
}
