package io.actormesh.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.conditions.ArchConditions.accessTargetWhere;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceRule;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.test.ModuleJvm;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the dependencies between modules and packages. The test is in this module because all
 * other libraries are on its class path.
 */
@AnalyzeClasses(packages = "io.actormesh", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
@ModuleJvm
class ArchitectureTest {
  private static final String MEMBERSHIP = "io.actormesh.membership..";
  private static final String ROUTER = "io.actormesh.router..";
  private static final String ROUTER_CLUSTER = "io.actormesh.router.cluster..";
  private static final String THROTTLE = "io.actormesh.throttle..";
  private static final String THROTTLE_STREAM = "io.actormesh.throttle.stream..";
  private static final String RUNTIME = "io.actormesh.runtime..";
  private static final String BELOW_MEMBERSHIP =
      "io.actormesh.runtime.(time|util|logging|secrets|exchange|tls).[A-Z].*";
  private static final String[] PEKKO = {"org.apache.pekko..", "com.typesafe.."};

  @ArchTest
  static final ArchRule MODULES_DEPEND_DOWNWARDS =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .withOptionalLayers(true)
          .layer("runtime")
          .definedBy(RUNTIME)
          .layer("router")
          .definedBy(ROUTER)
          .layer("membership")
          .definedBy(MEMBERSHIP)
          .layer("throttle")
          .definedBy(THROTTLE)
          .ignoreDependency(alwaysTrue(), nameMatching(BELOW_MEMBERSHIP))
          .ignoreDependency(alwaysTrue(), equivalentTo(StageFailures.class))
          // The linter checks all modules, and its marker does not exist at run time.
          .ignoreDependency(alwaysTrue(), equivalentTo(SuppressForbidden.class))
          .whereLayer("runtime")
          .mayNotBeAccessedByAnyLayer()
          .whereLayer("router")
          .mayOnlyBeAccessedByLayers("runtime")
          .whereLayer("membership")
          .mayOnlyBeAccessedByLayers("router", "runtime")
          .whereLayer("throttle")
          .mayOnlyBeAccessedByLayers("runtime");

  @ArchTest
  static final ArchRule ONLY_ROUTER_CLUSTER_DEPENDS_ON_MEMBERSHIP =
      noClasses()
          .that(resideInAPackage(ROUTER).and(not(resideInAPackage(ROUTER_CLUSTER))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(MEMBERSHIP, ROUTER_CLUSTER)
          .because("the routing algorithms are plain Java and operate on snapshots")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule ROUTING_DOES_NOT_DEPEND_ON_PEKKO =
      noClasses()
          .that(resideInAPackage(ROUTER).and(not(resideInAPackage(ROUTER_CLUSTER))))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(PEKKO)
          .because("tests and simulators run the routing algorithms without an actor system")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule ONLY_THROTTLE_STREAM_DEPENDS_ON_PEKKO =
      noClasses()
          .that(resideInAPackage(THROTTLE).and(not(resideInAPackage(THROTTLE_STREAM))))
          .should()
          .dependOnClassesThat(
              resideInAPackage(THROTTLE_STREAM)
                  .or(resideInAPackage(PEKKO[0]))
                  .or(resideInAPackage(PEKKO[1])))
          .because("limiters are plain Java, and the stream stages are only thin adapters")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule NETTY_STAYS_IN_THE_DATA_PLANE =
      noClasses()
          .that()
          .resideOutsideOfPackages(
              "io.actormesh.runtime.link..",
              "io.actormesh.runtime.host..",
              "io.actormesh.runtime.client..",
              "io.actormesh.runtime.codec..",
              "io.actormesh.runtime.external..",
              "io.actormesh.runtime.memory..",
              "io.actormesh.runtime.stream..",
              "io.actormesh.runtime.ingress.http..",
              "io.actormesh.runtime.ingress.connection..",
              "io.actormesh.runtime.ingress.cluster..",
              "io.actormesh.runtime.remote..",
              "io.actormesh.runtime.ingress.proxy..",
              "io.actormesh.runtime.admin.server..",
              "io.actormesh.runtime.file..",
              "io.actormesh.runtime.node..")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.netty..")
                  .and(not(resideInAPackage("io.netty.handler.ipfilter")))
                  .and(not(nameMatching(".*\\.(DateFormatter|NetUtil)"))))
          .because("only the data plane manages the lifetime of reference-counted buffers");

  @ArchTest
  static final ArchRule TIME_IS_INJECTED =
      noClasses()
          .that()
          .resideInAnyPackage(ROUTER, THROTTLE)
          .should(
              accessTargetWhere(
                  target(owner(type(System.class)))
                      .and(target(nameMatching("nanoTime|currentTimeMillis")))
                      .as("System.nanoTime or System.currentTimeMillis")))
          .because("tests and simulators must be able to control time")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule RANDOMNESS_IS_INJECTED =
      noClasses()
          .that()
          .resideInAnyPackage(ROUTER, THROTTLE)
          .should()
          .dependOnClassesThat(assignableTo(Random.class).or(type(ThreadLocalRandom.class)))
          .orShould(
              accessTargetWhere(
                  target(owner(type(Math.class)))
                      .and(target(nameMatching("random")))
                      .as("Math.random")))
          .because("tests must be able to seed the random number generator")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule ALL_LIMITERS_COME_FROM_THROTTLE =
      noClasses()
          .that()
          .resideOutsideOfPackage(THROTTLE)
          .should()
          .dependOnClassesThat(type(Semaphore.class))
          .orShould(
              accessTargetWhere(
                  target(owner(resideInAPackage("org.apache.pekko.stream..")))
                      .and(target(nameMatching("throttle")))
                      .as("Pekko's throttle")))
          .because("all limiters must support the same metrics, explanations and shadow mode")
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule NO_CYCLES_IN_RUNTIME =
      slices()
          .matching("io.actormesh.runtime.(*)..")
          .should()
          .beFreeOfCycles()
          .allowEmptyShould(true);

  /** The dependencies that close a known cycle: the origins of each target. Do not add to them. */
  private static final Map<String, String> KNOWN_CYCLES =
      Map.of("link", "link.(frame|stream)", "events.topic", "events", "state.view", "state");

  @ArchTest
  static final ArchRule NO_CYCLES_BETWEEN_SUBPACKAGES =
      exceptKnownCycles(slices().matching("io.actormesh.runtime.(**)").should().beFreeOfCycles());

  @ArchTest
  static final ArchRule THE_HTTP_SERVER_KNOWS_NO_ROUTES =
      noClasses()
          .that()
          .resideInAnyPackage("..ingress.http", "..ingress.connection")
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.actormesh.runtime.ingress..")
                  .and(not(nameMatching(".*\\.ingress\\.(http|connection|observe|problem)\\..*"))))
          .because("the protocol layers must be testable without the routing above them");

  @ArchTest
  static final ArchRule THE_WORKFLOW_ENGINE_KNOWS_NO_NODE =
      noClasses()
          .that()
          .resideInAPackage("io.actormesh.runtime.workflow")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("..runtime.node..", "..runtime.events..", "..runtime.durable..")
          .because("the engine reaches its node only through WorkflowHost");

  @ArchTest
  static final ArchRule WORKFLOW_TRANSITIONS_ARE_PURE =
      noClasses()
          .that(
              nameMatching(".*\\.workflow\\.(Transitions|Move|WorkflowInstance|AttemptRules)\\b.*"))
          .should()
          .dependOnClassesThat(
              nameMatching(".*\\.(WorkflowHost|InstantSource|Clock|Ticker|Timers|Random)")
                  .or(nameMatching("java\\.util\\.concurrent\\..*|.*\\.runtime\\.client\\..*")))
          .because("a decision depends only on the instance, the command and the given time");

  @ArchTest
  static final ArchRule NO_CYCLES_BETWEEN_PACKAGES =
      slices()
          .matching("io.actormesh.(membership|router|throttle).(**)")
          .should()
          .beFreeOfCycles()
          .allowEmptyShould(true);

  @ArchTest
  static final ArchRule NO_CYCLES_IN_STATE =
      slices()
          .matching("io.actormesh.(**)")
          .should()
          .beFreeOfCycles()
          .ignoreDependency(resideOutsideOfPackage("io.actormesh.state.."), alwaysTrue());

  @ArchTest
  static final ArchRule EVERY_PACKAGE_IS_NULL_MARKED =
      classes()
          .should(resideInANullMarkedPackage())
          .because("types are non-null unless they are annotated with @Nullable");

  private static ArchRule exceptKnownCycles(SliceRule all) {
    SliceRule rule = all;
    for (var known : KNOWN_CYCLES.entrySet()) {
      rule =
          rule.ignoreDependency(
              nameMatching("io.actormesh.runtime." + known.getValue() + ".[A-Z].*"),
              resideInAPackage("io.actormesh.runtime." + known.getKey()));
    }
    return rule;
  }

  private static ArchCondition<JavaClass> resideInANullMarkedPackage() {
    return new ArchCondition<>("reside in a package annotated with @NullMarked") {
      @Override
      public void check(JavaClass item, ConditionEvents events) {
        boolean marked = item.getPackage().isAnnotatedWith(NullMarked.class);
        events.add(
            new SimpleConditionEvent(
                item,
                marked,
                item.getName() + (marked ? " is" : " is not") + " in a @NullMarked package"));
      }
    };
  }
}
