package io.actormesh.runtime.config;

import io.actormesh.runtime.config.LibraryFamily.Alignment;
import java.util.List;

/**
 * The known version conflicts between libraries. Each rule reflects either a combination that
 * failed in testing or a check that the library itself performs. All other combinations are
 * allowed. The rules are plain data without lambdas, because they are initialized on every node
 * startup.
 */
final class VersionRules {

  private static final String BOM = "Import io.actormesh:actormesh-bom in dependencyManagement";

  private static final String JACKSON_FIX =
      BOM
          + ", or use the same version for all Jackson modules (in Spring Boot, set the property"
          + " jackson-bom.version)";

  /** The Pekko modules, which fail at startup unless they all have the same version. */
  static final LibraryFamily PEKKO =
      new LibraryFamily(
          List.of(
              new Library("org.apache.pekko", "pekko-actor", "org/apache/pekko/actor/ActorSystem"),
              new Library(
                  "org.apache.pekko",
                  "pekko-actor-typed",
                  "org/apache/pekko/actor/typed/ActorSystem"),
              new Library(
                  "org.apache.pekko", "pekko-stream", "org/apache/pekko/stream/Materializer"),
              new Library(
                  "org.apache.pekko",
                  "pekko-remote",
                  "org/apache/pekko/remote/RemoteActorRefProvider"),
              new Library("org.apache.pekko", "pekko-cluster", "org/apache/pekko/cluster/Cluster"),
              new Library(
                  "org.apache.pekko",
                  "pekko-cluster-typed",
                  "org/apache/pekko/cluster/typed/Cluster"),
              new Library(
                  "org.apache.pekko",
                  "pekko-cluster-tools",
                  "org/apache/pekko/cluster/singleton/ClusterSingletonManager"),
              new Library(
                  "org.apache.pekko",
                  "pekko-cluster-sharding",
                  "org/apache/pekko/cluster/sharding/ClusterSharding"),
              new Library(
                  "org.apache.pekko",
                  "pekko-distributed-data",
                  "org/apache/pekko/cluster/ddata/DistributedData"),
              new Library(
                  "org.apache.pekko",
                  "pekko-coordination",
                  "org/apache/pekko/coordination/lease/LeaseSettings"),
              new Library(
                  "org.apache.pekko", "pekko-discovery", "org/apache/pekko/discovery/Discovery"),
              new Library(
                  "org.apache.pekko",
                  "pekko-persistence",
                  "org/apache/pekko/persistence/Persistence"),
              new Library(
                  "org.apache.pekko",
                  "pekko-serialization-jackson",
                  "org/apache/pekko/serialization/jackson/JacksonObjectMapperProvider"),
              new Library(
                  "org.apache.pekko", "pekko-slf4j", "org/apache/pekko/event/slf4j/Slf4jLogger")),
          Alignment.EXACT,
          List.of(),
          BOM + ", which sets the same version for all Pekko modules");

  /** The Pekko HTTP modules, which fail at startup unless they all have the same version. */
  static final LibraryFamily PEKKO_HTTP =
      new LibraryFamily(
          List.of(
              new Library(
                  "org.apache.pekko", "pekko-http-core", "org/apache/pekko/http/javadsl/Http"),
              new Library(
                  "org.apache.pekko", "pekko-http", "org/apache/pekko/http/javadsl/server/Route"),
              new Library(
                  "org.apache.pekko", "pekko-parsing", "org/apache/pekko/macros/LogHelper")),
          Alignment.EXACT,
          List.of(),
          BOM + ", which sets the same version for all Pekko HTTP modules");

  static final LibraryFamily NETTY =
      new LibraryFamily(
          List.of(
              new Library("io.netty", "netty-common", "io/netty/util/Version"),
              new Library("io.netty", "netty-buffer", "io/netty/buffer/ByteBuf"),
              new Library("io.netty", "netty-transport", "io/netty/channel/Channel"),
              new Library("io.netty", "netty-handler", "io/netty/handler/ssl/SslHandler")),
          Alignment.MAJOR_MINOR,
          List.of(),
          BOM
              + ", or use the same version for all Netty modules (in Spring Boot, set the property"
              + " netty.version)");

  static final LibraryFamily JACKSON =
      new LibraryFamily(
          List.of(
              new Library(
                  "com.fasterxml.jackson.core",
                  "jackson-core",
                  "com/fasterxml/jackson/core/JsonFactory"),
              new Library(
                  "com.fasterxml.jackson.core",
                  "jackson-annotations",
                  "com/fasterxml/jackson/annotation/JsonProperty"),
              new Library(
                  "com.fasterxml.jackson.core",
                  "jackson-databind",
                  "com/fasterxml/jackson/databind/ObjectMapper"),
              new Library(
                  "com.fasterxml.jackson.dataformat",
                  "jackson-dataformat-cbor",
                  "com/fasterxml/jackson/dataformat/cbor/CBORFactory")),
          Alignment.NONE,
          List.of(
              new VersionConflict("jackson-core", "2.16", "", ""),
              new VersionConflict("jackson-core", "2.20", "jackson-dataformat-cbor", "2.20"),
              new VersionConflict("jackson-annotations", "2.16", "jackson-databind", "2.16"),
              new VersionConflict("jackson-annotations", "2.21", "jackson-databind", "2.21")),
          JACKSON_FIX);

  /**
   * The Jackson Scala module, which Pekko uses. The module itself requires {@code jackson-databind}
   * to have the same major and minor version.
   */
  static final LibraryFamily JACKSON_SCALA =
      new LibraryFamily(
          List.of(
              new Library(
                  "com.fasterxml.jackson.core",
                  "jackson-databind",
                  "com/fasterxml/jackson/databind/ObjectMapper"),
              new Library(
                  "com.fasterxml.jackson.module",
                  "jackson-module-scala",
                  "com/fasterxml/jackson/module/scala/DefaultScalaModule")),
          Alignment.MAJOR_MINOR,
          List.of(),
          JACKSON_FIX);

  /**
   * The Micrometer Prometheus registry. Version 1.13 moved the registry class to a new package.
   * Since that version, the old package is provided by a separate artifact.
   */
  static final LibraryFamily MICROMETER =
      new LibraryFamily(
          List.of(
              new Library(
                  "io.micrometer",
                  "micrometer-registry-prometheus",
                  "io/micrometer/prometheus/PrometheusMeterRegistry")),
          Alignment.NONE,
          List.of(new VersionConflict("micrometer-registry-prometheus", "1.13", "", "")),
          "Upgrade to Micrometer 1.13 or later (in Spring Boot, set the property"
              + " micrometer.version)");

  /**
   * The OpenTelemetry libraries. They are checked only on nodes that export spans, because other
   * nodes do not use the SDK.
   */
  static final LibraryFamily OPENTELEMETRY =
      new LibraryFamily(
          List.of(
              new Library(
                  "io.opentelemetry", "opentelemetry-api", "io/opentelemetry/api/OpenTelemetry"),
              new Library(
                  "io.opentelemetry",
                  "opentelemetry-sdk-common",
                  "io/opentelemetry/sdk/resources/Resource"),
              new Library(
                  "io.opentelemetry",
                  "opentelemetry-sdk-trace",
                  "io/opentelemetry/sdk/trace/SdkTracerProvider"),
              new Library(
                  "io.opentelemetry",
                  "opentelemetry-exporter-otlp",
                  "io/opentelemetry/exporter/otlp/trace/OtlpGrpcSpanExporter")),
          Alignment.NONE,
          List.of(
              new VersionConflict("opentelemetry-sdk-common", "1.67", "opentelemetry-api", "1.67"),
              new VersionConflict(
                  "opentelemetry-sdk-common", "1.56", "opentelemetry-exporter-otlp", "1.67"),
              new VersionConflict("opentelemetry-api", "1.56", "opentelemetry-sdk-trace", "1.67")),
          "Use the same version for all OpenTelemetry modules (in Spring Boot, set the property"
              + " opentelemetry.version)");

  /** The library families that are checked on every node. */
  static final List<LibraryFamily> CORE =
      allowsMixedPekko()
          ? List.of(PEKKO_HTTP, NETTY, JACKSON, JACKSON_SCALA, MICROMETER)
          : List.of(PEKKO, PEKKO_HTTP, NETTY, JACKSON, JACKSON_SCALA, MICROMETER);

  private VersionRules() {}

  /** Follows Pekko's own switch. The configuration files are not loaded yet. */
  private static boolean allowsMixedPekko() {
    return System.getProperty("pekko.fail-mixed-versions", "").matches("off|false|no");
  }
}
