package io.actormesh.runtime.contract;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares the former names of a type, record component, field or enum constant, under which
 * another release of the application may have stored or sent it. Values are read under any of these
 * names, and written under the current name. A release that still uses the former name of a field
 * can also read the renamed field.
 *
 * <pre>{@code
 * @FormerName("Paid")
 * record Deposited(@FormerName("amount") long cents) implements Event {}
 * }</pre>
 *
 * <p>A former name cannot be reused: the contract is rejected if another field, constant or type
 * beside the annotated one has that name.
 *
 * <p>On a type that is listed in {@code storing(...)}, a former name can be prefixed with the
 * service that stored the type, as in {@code "archive/Person"}. A renamed service must also keep
 * its persistence IDs. The annotation affects neither JSON nor the name of an operation. For gRPC
 * clients, also add {@link ProtoNumber}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT, ElementType.FIELD})
public @interface FormerName {

  /** Returns the former names, spelled as they were in the Java source. */
  String[] value();
}
