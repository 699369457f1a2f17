package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The programs that a top-level test class or helper starts. {@code ./test --only} installs those
 * of the selected classes and of the helpers that they refer to. The class itself must still check
 * its {@linkplain Prerequisites prerequisites}, because Maven and IDEs install nothing.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.SOURCE)
public @interface Needs {

  /** Returns the names of {@code need_} functions in {@code build-config/test-tools.sh}. */
  String[] value();
}
