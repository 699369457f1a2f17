package io.actormesh.runtime.check;

import io.actormesh.runtime.failure.FailureCode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Finds services and ingresses at which more than 1% of calls fail or are rejected. */
final class FailingCalls {

  private static final double FAILURE_RATIO_THRESHOLD = 0.01;

  /**
   * The minimum number of failures required to report a finding. Fewer failures may be random
   * noise.
   */
  private static final int MIN_FAILURES = 3;

  private FailingCalls() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return Stream.concat(
        snapshot.services().stream().flatMap(FailingCalls::of),
        snapshot.ingresses().stream()
            .flatMap(
                ingress ->
                    new RatioCheck(
                            FindingCode.LIMITS,
                            "node " + ingress.node(),
                            "the requests to the node's ingress are being rejected",
                            ingress.requests())
                        .of(ingress.rejected())));
  }

  private static Stream<MeshFinding> of(ServiceSnapshot service) {
    String subject = "service " + service.name();
    return Stream.concat(
        new RatioCheck(
                FindingCode.FAILURES,
                subject,
                "the calls to the service are failing",
                service.calls())
            .of(service.failed()),
        new RatioCheck(
                FindingCode.LIMITS,
                subject,
                "the calls to the service are being rejected",
                service.calls())
            .of(service.rejected()));
  }

  /** A check of the ratio of failed or rejected calls to all calls. */
  private record RatioCheck(FindingCode code, String subject, String description, long total) {

    Stream<MeshFinding> of(Map<String, Long> counts) {
      long sum = counts.values().stream().mapToLong(Long::longValue).sum();
      return sum < MIN_FAILURES || sum <= FAILURE_RATIO_THRESHOLD * total
          ? Stream.empty()
          : Stream.of(finding(counts, sum));
    }

    /** Creates a finding that suggests the fix for the most frequent failure code. */
    private MeshFinding finding(Map<String, Long> counts, long sum) {
      List<String> codes =
          counts.entrySet().stream()
              .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
              .map(Map.Entry::getKey)
              .toList();
      String explanation =
          String.format(
              Locale.ROOT,
              "%.0f%% of %s: %d of %d (%s). %s",
              Math.max(1, 100.0 * sum / Math.max(sum, total)),
              description,
              sum,
              Math.max(sum, total),
              String.join(", ", codes),
              findFailureCode(codes.get(0)).map(FailureCode::meaning).findFirst().orElse(""));
      return new MeshFinding(code, Severity.WARNING, subject, explanation, fix(codes.get(0)));
    }
  }

  private static String fix(String code) {
    return findFailureCode(code)
        .map(FailureCode::fix)
        .findFirst()
        .orElse("See the error code reference.");
  }

  private static Stream<FailureCode> findFailureCode(String code) {
    return Arrays.stream(FailureCode.values()).filter(each -> each.code().equals(code));
  }
}
