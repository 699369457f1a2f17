package io.actormesh.runtime.config;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Validates {@code actormesh.external}, which has one user-named section per external service. */
final class ExternalKeys {

  private static final String DEFAULT = "default";
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration MIN_DURATION = Duration.ofMillis(10);
  private static final long GIB = 1L << 30;

  private static final TextRule HEALTH_CHECK =
      TextRule.of(
          "none, tcp, grpc, \"grpc:<service>\" or an HTTP path such as \"/health\"",
          "none|tcp|grpc(:[A-Za-z0-9._]{1,127})?|/[!-~]{0,255}");

  private ExternalKeys() {}

  static void check(StrictConfig external) {
    for (String name : external.names()) {
      checkService(external.section(name), name.equals(DEFAULT));
    }
  }

  private static void checkService(StrictConfig service, boolean isDefault) {
    checkStrings(service, isDefault);
    checkDurations(service, isDefault);
    checkEndpoints(service, isDefault);
    if (shouldValidate(service, isDefault, "http2")) {
      service.flag("http2");
    }
    checkInteger(service, isDefault, "port", 0, 65_535);
    checkInteger(service, isDefault, "max-attempts", 1, 10);
    if (shouldValidate(service, isDefault, "max-in-flight")) {
      var unused = service.integerOrAuto("max-in-flight", 1_000_000, 1);
    }
    if (shouldValidate(service, isDefault, "max-reply")) {
      service.bytes("max-reply", 1024, GIB);
    }
  }

  private static void checkEndpoints(StrictConfig service, boolean isDefault) {
    if (!shouldValidate(service, isDefault, "endpoints")) {
      return;
    }
    List<StrictConfig> endpoints = service.sections("endpoints");
    if (!endpoints.isEmpty() && isDefault) {
      service.reject(
          "endpoints",
          "a list of endpoints cannot be the default for all services",
          "Move the list to the section of one service");
    } else if (!endpoints.isEmpty() && service.has("discovery")) {
      service.reject(
          "discovery",
          "discovery is not used if endpoints is set",
          "Remove either discovery or endpoints");
    }
    Set<String> addresses = new HashSet<>();
    for (StrictConfig endpoint : endpoints) {
      String address = endpoint.string("address", TextRule.SEED);
      if (endpoint.isValid("address") && !addresses.add(address)) {
        endpoint.reject(
            "address", address + " is listed twice", "Use weight to send it more calls");
      }
      checkInteger(endpoint, false, "weight", 0, 1000);
      for (String key : List.of("zone", "version")) {
        if (shouldValidate(endpoint, false, key)) {
          endpoint.string(key, TextRule.LINE);
        }
      }
      if (shouldValidate(endpoint, false, "labels")) {
        var unused = endpoint.stringMap("labels", TextRule.LABEL, TextRule.LABEL_VALUE);
      }
    }
  }

  private static void checkStrings(StrictConfig service, boolean isDefault) {
    if (shouldValidate(service, isDefault, "health-check")) {
      service.string("health-check", HEALTH_CHECK);
    }
    if (shouldValidate(service, isDefault, "server-name")) {
      service.optionalString("server-name", TextRule.HOST);
    }
    if (shouldValidate(service, isDefault, "discovery")) {
      service.string("discovery", TextRule.NAME);
    }
    if (shouldValidate(service, isDefault, "scheme")) {
      service.choice("scheme", Map.of("http", "http", "https", "https"));
    }
    CertificateKeys.checkPair(
        service,
        optionalPath(service, isDefault, "certificate-file"),
        optionalPath(service, isDefault, "key-file"));
    for (String key : List.of("name", "port-name", "protocol", "authority-file")) {
      if (shouldValidate(service, isDefault, key)) {
        service.optionalString(key, TextRule.LINE);
      }
    }
  }

  private static Optional<String> optionalPath(
      StrictConfig service, boolean isDefault, String key) {
    return shouldValidate(service, isDefault, key)
        ? service.optionalString(key, TextRule.PATH)
        : Optional.empty();
  }

  private static void checkDurations(StrictConfig service, boolean isDefault) {
    Map<String, Duration> maxDurations =
        Map.of(
            "lookup-interval", HOUR,
            "connect-timeout", MINUTE,
            "deadline", HOUR,
            "reload-interval", HOUR.multipliedBy(24));
    maxDurations.forEach(
        (key, max) -> {
          if (shouldValidate(service, isDefault, key)) {
            Duration checked = service.duration(key, MIN_DURATION, max);
            assert checked.compareTo(MIN_DURATION) >= 0 : key;
          }
        });
  }

  private static void checkInteger(
      StrictConfig service, boolean isDefault, String key, int min, int max) {
    if (shouldValidate(service, isDefault, key)) {
      int checked = service.integer(key, min, max);
      assert checked >= min : key;
    }
  }

  /**
   * Declares a key and returns whether it must be validated. The {@code default} section requires
   * all keys; a service section inherits any key that it omits.
   */
  private static boolean shouldValidate(StrictConfig service, boolean isDefault, String key) {
    service.declare(key);
    return isDefault || service.has(key);
  }
}
