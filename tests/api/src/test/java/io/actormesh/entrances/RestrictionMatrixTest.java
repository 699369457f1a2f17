package io.actormesh.entrances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.actormesh.grpc.server.GrpcExtension;
import io.actormesh.runtime.ingress.RouteException;
import io.actormesh.runtime.ingress.request.IngressRoute;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.testkit.MeshCluster;
import java.lang.reflect.Modifier;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses every kind of restriction with every entrance. Each cell is enforced, beside a call that
 * the same entrance admits, or the node refuses the combination at startup.
 */
@Tag("extended")
class RestrictionMatrixTest {

  /** The implementations of {@link IngressRoute} that are not entrances, with the reasons. */
  private static final Map<String, String> OTHER_ROUTES =
      Map.of(
          "ProxyRoute$Match", "calls an external service; see EntryPointAccessTest",
          "ClusterCallRoute", "serves another cluster, to which the service's rules apply",
          "ClusterStreamRoute", "serves another cluster, to which the service's rules apply",
          "RemoteCallRoute", "only labels a call from another cluster",
          "LocalResponse", "calls no service",
          "HttpsRedirect", "calls no service",
          "StaticPage", "calls no service",
          "ProtoFileRoute", "calls no service",
          "RouteTable$OptionsRoute", "calls no service");

  private static final Desk DESK = new Desk();
  private static final AtomicLong IDS = new AtomicLong(100);
  private static MeshCluster mesh;

  @BeforeAll
  static void start() {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .environment(index -> Map.of("ANN_KEY", "ann", "BOB_KEY", "bob"))
            .config(Restriction.SETTINGS)
            .each(
                (node, index) -> {
                  for (Restriction restriction : Restriction.values()) {
                    restriction.addTo(node, DESK);
                  }
                  Desk.addApplicationRoutes(node);
                })
            .start();
  }

  @AfterAll
  static void stop() {
    mesh.close();
  }

  static Stream<Arguments> cells() {
    return Stream.of(Restriction.values())
        .flatMap(
            restriction ->
                Stream.of(Entrance.values())
                    .filter(entrance -> applies(restriction, entrance))
                    .map(entrance -> Arguments.of(restriction, entrance)));
  }

  /**
   * Returns whether a restriction applies to an entrance. Application code may call an unexposed
   * operation, because the handler then serves as the operation's route. A second route has its own
   * mapping, so the bound components and hidden fields of the first route do not apply to it.
   */
  private static boolean applies(Restriction restriction, Entrance entrance) {
    return switch (restriction) {
      case UNEXPOSED_OPERATION -> !entrance.isApplicationCode();
      // MeshClient rejects every operation that takes a file.
      case SIZE_LIMIT -> entrance != Entrance.JAVA_CLIENT;
      case BOUND_COMPONENT -> entrance != Entrance.SECOND_ROUTE;
      // The elements of a stream have no fields that a route could omit.
      case HIDDEN_FIELD -> !entrance.isStreaming() && entrance != Entrance.SECOND_ROUTE;
      default -> true;
    };
  }

  @ParameterizedTest(name = "{0} on {1}")
  @MethodSource("cells")
  void restrictionHolds(Restriction restriction, Entrance entrance) throws Exception {
    Probe ann = new Probe(mesh, restriction, "ann", "2", "");
    if (restriction.excludesDefaultRoutes() && entrance.isImplicit()) {
      assertRejected(ann, entrance, 404);
      assertRefusedAtStartup(restriction);
      return;
    }
    switch (restriction) {
      case AUTHENTICATION ->
          assertOnlyAdmits(ann, new Probe(mesh, restriction, "", "2", ""), entrance, 401);
      case DENY_BY_OPERATION,
          DENY_BY_METHOD,
          DENY_BY_PATH,
          EXCLUSIVE_ALLOW,
          SERVICE_DENY,
          SERVICE_ALLOW_LIST ->
          assertOnlyAdmits(ann, new Probe(mesh, restriction, "bob", "2", ""), entrance, 403);
      case DENY_BY_VALUE ->
          assertOnlyAdmits(ann, new Probe(mesh, restriction, "ann", "+01", ""), entrance, 403);
      case UNEXPOSED_OPERATION ->
          assertOnlyAdmits(
              new Probe(mesh, Restriction.AUTHENTICATION, "ann", "2", ""), ann, entrance, 404);
      case HIDDEN_FIELD -> {
        if (entrance.isApplicationCode()) {
          assertRejected(ann, entrance, 403);
        } else {
          assertThat(ann.send(entrance).body()).contains("lamp").doesNotContain("s3cret");
        }
      }
      case BOUND_COMPONENT ->
          assertOnlyAdmits(ann, new Probe(mesh, restriction, "ann", "2", "root"), entrance, 400);
      case SIZE_LIMIT ->
          assertOnlyAdmits(
              ann, new Probe(mesh, restriction, "ann", "2", "x".repeat(65)), entrance, 413);
      case RATE_LIMIT -> assertSharesBucket(entrance);
    }
  }

  private static void assertOnlyAdmits(
      Probe admitted, Probe rejected, Entrance entrance, int status) throws Exception {
    assertRejected(rejected, entrance, status);
    Probe.Result result = admitted.send(entrance);
    assertThat(result.status()).as(result.body()).isEqualTo(200);
    assertThat(DESK.calls).hasSize(1);
  }

  private static void assertRejected(Probe probe, Entrance entrance, int status) throws Exception {
    DESK.calls.clear();
    Probe.Result result = probe.send(entrance);
    assertThat(result.status()).as(result.body()).isEqualTo(status);
    assertThat(DESK.calls).isEmpty();
  }

  private static void assertRefusedAtStartup(Restriction restriction) {
    assertThatThrownBy(
            () ->
                MeshNode.builder()
                    .expose(
                        Desk.contract(restriction.service()),
                        http -> restriction.declare(http.withDefaultRoutes()))
                    .validate())
        .isInstanceOf(RouteException.class)
        .hasMessageContaining("withDefaultRoutes");
  }

  /** Each ID has its own bucket, whose only token the declared route takes. */
  private static void assertSharesBucket(Entrance entrance) {
    await().pollDelay(Duration.ZERO).until(() -> withUnusedBucket().send(entrance).status() == 200);
    await()
        .pollDelay(Duration.ZERO)
        .until(
            () -> {
              Probe probe = withUnusedBucket();
              return probe.sendToFirstRoute(entrance.isStreaming()).status() == 200
                  && probe.send(entrance).status() == 429;
            });
  }

  private static Probe withUnusedBucket() {
    return new Probe(mesh, Restriction.RATE_LIMIT, "ann", Long.toString(IDS.incrementAndGet()), "");
  }

  @Test
  void everyKindOfRouteIsAnEntranceOrHasAReason() throws Exception {
    List<String> implementations = new ArrayList<>();
    for (Class<?> module : List.of(IngressRoute.class, GrpcExtension.class)) {
      Path code = Path.of(module.getProtectionDomain().getCodeSource().getLocation().toURI());
      if (Files.isDirectory(code)) {
        addRoutes(code, implementations);
      } else {
        try (FileSystem jar = FileSystems.newFileSystem(code)) {
          addRoutes(jar.getPath("/"), implementations);
        }
      }
    }

    assertThat(implementations)
        .as(
            "Add a new kind of route to Entrance, or to OTHER_ROUTES if it calls no contract for a client")
        .hasSameElementsAs(
            Stream.concat(
                    Stream.of(Entrance.values()).map(entrance -> entrance.implementation),
                    OTHER_ROUTES.keySet().stream())
                .toList());
  }

  private static void addRoutes(Path root, List<String> names) throws Exception {
    try (Stream<Path> files = Files.walk(root.resolve("io"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        String name =
            root.relativize(file).toString().replace(".class", "").replaceAll("[/\\\\]", ".");
        Class<?> type = Class.forName(name, false, IngressRoute.class.getClassLoader());
        if (IngressRoute.class.isAssignableFrom(type)
            && !Modifier.isAbstract(type.getModifiers())) {
          names.add(name.substring(name.lastIndexOf('.') + 1));
        }
      }
    }
  }
}
