package io.actormesh.runtime.config;

import io.actormesh.membership.formation.settings.DiscoveredNodes;
import io.actormesh.runtime.memory.DefaultLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings of {@code actormesh.external}, which has one section per external service.
 *
 * @param defaults the settings of a service without a section
 * @param sections the settings of the services with a section, ordered by name
 * @hidden
 */
@ApiStatus.Internal
public record ExternalServices(ExternalSettings defaults, Map<String, ExternalSettings> sections) {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MIN_DURATION = Duration.ofMillis(10);

  private static final TextRule HEALTH_CHECK =
      TextRule.of(
          "none, tcp, grpc, \"grpc:<service>\" or an HTTP path such as \"/health\"",
          "none|tcp|grpc(:[A-Za-z0-9._]{1,127})?|/[!-~]{0,255}");

  /** Returns the names of the services that have a section. */
  public Set<String> names() {
    return sections.keySet();
  }

  /** Returns the settings of any service. */
  public ExternalSettings of(String service) {
    ExternalSettings configured = sections.get(service);
    return configured == null ? defaults.withoutEndpoints(service) : configured;
  }

  static ExternalServices read(StrictConfig external) {
    StrictConfig shared = external.section(InheritingSection.DEFAULT);
    ExternalSettings defaults =
        read(InheritingSection.DEFAULT, new InheritingSection(shared, shared));
    Map<String, ExternalSettings> sections = new TreeMap<>();
    for (String name : external.names()) {
      if (!name.equals(InheritingSection.DEFAULT)) {
        sections.put(name, read(name, new InheritingSection(external.section(name), shared)));
      }
    }
    return new ExternalServices(defaults, Collections.unmodifiableMap(sections));
  }

  private static ExternalSettings read(String service, InheritingSection section) {
    CertificateKeys.checkPair(
        section.own(), section.file("certificate-file"), section.file("key-file"));
    boolean secure = section.of("scheme").choice("scheme", Map.of("http", false, "https", true));
    if (!secure
        && section.of("scheme").isValid("scheme")
        && !service.equals(InheritingSection.DEFAULT)) {
      Protection.rejectUnused(
          section.own(),
          CertificateKeys.CLIENT_FILES,
          "this file is set, but the service is called in cleartext",
          "Set " + section.own().path("scheme") + " = https, or remove this setting");
    }
    int port = section.integer("port", 0, 65_535);
    int maxInFlight = section.of("max-in-flight").integerOrAuto("max-in-flight", 1_000_000, 0);
    return new ExternalSettings(
        service,
        discovery(section.string("discovery", TextRule.NAME)),
        new ExternalSettings.Query(
            section.optionalString("name", TextRule.LINE),
            section.optionalString("port-name", TextRule.LINE),
            section.optionalString("protocol", TextRule.LINE).orElse("")),
        port == 0 ? (secure ? 443 : 80) : port,
        secure,
        section.clientFiles(MIN_DURATION),
        section.duration("lookup-interval", MIN_DURATION, HOUR),
        section.duration("connect-timeout", MIN_DURATION, Duration.ofMinutes(1)),
        section.duration("deadline", MIN_DURATION, HOUR),
        !section.of("deadline").origin("deadline").contains("reference.conf"),
        section.integer("max-attempts", 1, 10),
        maxInFlight == 0 ? DefaultLimits.JVM.externalCalls() : maxInFlight,
        maxInFlight == 0,
        section.of("max-reply").bytes("max-reply", 1024, 1L << 30),
        section.optionalString("server-name", TextRule.HOST),
        section.string("health-check", HEALTH_CHECK),
        section.of("http2").flag("http2"),
        endpoints(section.own(), service.equals(InheritingSection.DEFAULT)));
  }

  private static String discovery(String method) {
    return switch (method) {
      case "consul" -> DiscoveredNodes.CONSUL;
      case "dns" -> DiscoveredNodes.DNS;
      default -> method;
    };
  }

  private static List<ExternalSettings.Endpoint> endpoints(
      StrictConfig service, boolean isDefault) {
    List<StrictConfig> sections =
        OptionalKeys.read(service, "endpoints", service::sections).orElse(List.of());
    if (!sections.isEmpty() && isDefault) {
      service.reject(
          "endpoints",
          "a list of endpoints cannot be the default for all services",
          "Move the list to the section of one service");
    } else if (!sections.isEmpty() && service.has("discovery")) {
      service.reject(
          "discovery",
          "discovery is not used if endpoints is set",
          "Remove either discovery or endpoints");
    }
    Set<String> addresses = new HashSet<>();
    List<ExternalSettings.Endpoint> endpoints = new ArrayList<>();
    for (StrictConfig endpoint : sections) {
      String address = endpoint.string("address", TextRule.SEED);
      if (endpoint.isValid("address") && !addresses.add(address)) {
        endpoint.reject(
            "address", address + " is listed twice", "Use weight to send it more calls");
      }
      int weight =
          OptionalKeys.read(endpoint, "weight", key -> endpoint.integer(key, 0, 1000)).orElse(1);
      String zone = OptionalKeys.string(endpoint, "zone", TextRule.LINE).orElse("");
      String version = OptionalKeys.string(endpoint, "version", TextRule.LINE).orElse("");
      Map<String, String> labels =
          OptionalKeys.map(endpoint, "labels", TextRule.LABEL, TextRule.LABEL_VALUE);
      HostNames.address(address)
          .ifPresent(
              parsed ->
                  endpoints.add(
                      new ExternalSettings.Endpoint(parsed, zone, version, weight, labels)));
    }
    return List.copyOf(endpoints);
  }
}
