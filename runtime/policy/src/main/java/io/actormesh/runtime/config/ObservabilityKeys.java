package io.actormesh.runtime.config;

import java.time.Duration;

/** Reads the tracing and access log settings. */
final class ObservabilityKeys {

  private static final int MAX_QUEUE_SIZE = 1_000_000;

  private static final TextRule URL =
      TextRule.of("a URL that starts with http:// or https://", "https?://[^\\s/]+(/\\S*)?");

  private static final TextRule HEADER =
      TextRule.of(
          "an HTTP header name of at most 128 characters", "[A-Za-z0-9!#$%&'*+.^_`|~-]{1,128}");

  private static final TextRule ATTRIBUTE =
      TextRule.of("an attribute name, such as team or k8s.pod.name", "[A-Za-z0-9._-]{1,128}");

  private static final TextRule VALUE =
      TextRule.of("a single-line string of 1 to 4096 characters", "[^\\p{Cntrl}]{1,4096}");

  private ObservabilityKeys() {}

  static NodeSettings.Tracing tracing(StrictConfig tracing) {
    return new NodeSettings.Tracing(
        tracing.flag("enabled"),
        tracing.string("endpoint", URL),
        tracing.stringMap("headers", HEADER, VALUE.asSecret()),
        tracing.ratio("sample-ratio"),
        tracing.optionalString("service-name", TextRule.LINE),
        tracing.stringMap("resource", ATTRIBUTE, TextRule.LINE),
        tracing.integer("queue", 16, MAX_QUEUE_SIZE),
        tracing.integer("batch", 1, 10_000),
        tracing.duration("interval", Duration.ofMillis(10), Duration.ofMinutes(1)),
        tracing.duration("export-timeout", Duration.ofMillis(100), Duration.ofMinutes(1)),
        tracing.flag("clients-decide"));
  }

  static NodeSettings.AccessLog accessLog(StrictConfig log) {
    return new NodeSettings.AccessLog(
        log.flag("enabled"),
        log.ratio("sample"),
        log.flag("failures"),
        log.duration("slow-after", Duration.ZERO, Duration.ofHours(1)),
        log.integer("queue", 16, MAX_QUEUE_SIZE));
  }
}
