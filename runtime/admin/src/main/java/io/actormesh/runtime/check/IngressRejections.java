package io.actormesh.runtime.check;

import java.util.stream.Stream;

/** Finds ingresses whose limits reject more than 1% of the requests. */
final class IngressRejections {

  private IngressRejections() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    return snapshot.ingresses().stream().flatMap(IngressRejections::of);
  }

  private static Stream<MeshFinding> of(IngressCounts ingress) {
    return Stream.of(new FailureRatio(ingress.rejected(), ingress.requests()))
        .filter(FailureRatio::isSignificant)
        .map(
            ratio ->
                new MeshFinding(
                    FindingCode.LIMITS,
                    Severity.WARNING,
                    "node " + ingress.node(),
                    ratio.describe("the requests to the node's ingress are being rejected")
                        + " "
                        + ratio.meaning(),
                    ratio.fix()));
  }
}
