package io.actormesh.spring.autoconfigure;

import java.util.Optional;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;

/** Accesses Spring Boot's web server, whose types have different packages in versions 3 and 4. */
final class WebServers {

  private WebServers() {}

  /** Returns the embedded web server of an application context, if it has one. */
  static Optional<Object> of(Object context) {
    return property(context, "webServer");
  }

  /** Returns the value of a public getter, if the object has that getter. */
  static Optional<Object> property(Object object, String name) {
    BeanWrapper bean = PropertyAccessorFactory.forBeanPropertyAccess(object);
    return bean.isReadableProperty(name)
        ? Optional.ofNullable(bean.getPropertyValue(name))
        : Optional.empty();
  }
}
