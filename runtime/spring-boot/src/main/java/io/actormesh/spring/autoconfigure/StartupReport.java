package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.node.assembly.ManagedNode;
import io.actormesh.spring.settings.ApplicationDatabase;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Reports the differences between the application's configuration and that of its node. */
record StartupReport(ConfigurableApplicationContext context, ManagedNode node) {

  private static final String SERVLET_SECURITY =
      "org.springframework.security.web.SecurityFilterChain";
  private static final String REACTIVE_SECURITY =
      "org.springframework.security.web.server.SecurityWebFilterChain";

  List<String> warnings() {
    return Stream.of(profile(), store(), unprotectedRoutes()).flatMap(Optional::stream).toList();
  }

  private Optional<String> profile() {
    boolean production =
        Stream.of(context.getEnvironment().getActiveProfiles())
            .anyMatch(name -> name.matches("prod|production"));
    return production && node.settings().profile() == NodeSettings.Profile.DEV
        ? Optional.of(
            "Spring's production profile is active, but the node runs in its dev profile. Set"
                + " actormesh.profile: prod. See docs/operations/running-nodes.md#production-checklist")
        : Optional.empty();
  }

  private Optional<String> store() {
    if (!node.usesEmbeddedStore()) {
      return Optional.empty();
    }
    return ApplicationDatabase.find(context.getBeanFactory())
        .filter(database -> !StateSettings.isInProcess(database.url().jdbcUrl()))
        .map(
            database ->
                "The node stores its state in embedded H2 files in "
                    + node.settings().state()
                    + ", and not in the application's database "
                    + database.url()
                    + ". To use that database, set "
                    + ApplicationDatabase.URL_KEY
                    + ": "
                    + ApplicationDatabase.KEYWORD
                    + ". The existing state is not copied");
  }

  private Optional<String> unprotectedRoutes() {
    IngressSecurity security = node.settings().ingress().security();
    List<String> routes = node.exposedRoutes();
    boolean open = !security.auth().required() && security.access().allowed();
    return open && !routes.isEmpty() && (hasBean(SERVLET_SECURITY) || hasBean(REACTIVE_SECURITY))
        ? Optional.of(
            "Spring Security does not protect the node's ingress port, which serves "
                + String.join(", ", routes)
                + " without requiring authentication. Call the services from controllers instead, or configure"
                + " actormesh.ingress.auth with required: on. See docs/how-to/secure-the-ingress.md")
        : Optional.empty();
  }

  private boolean hasBean(String className) {
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(className, loader)
        && context.getBeanNamesForType(ClassUtils.resolveClassName(className, loader), true, false)
                .length
            > 0;
  }
}
