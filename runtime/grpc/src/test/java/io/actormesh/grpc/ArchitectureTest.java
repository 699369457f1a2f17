package io.actormesh.grpc;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks the dependencies of this module's packages. */
@AnalyzeClasses(packages = "io.actormesh.grpc", importOptions = DoNotIncludeTests.class)
@ArchTag("extended")
class ArchitectureTest {

  @ArchTest
  static final ArchRule NO_CYCLES =
      slices().matching("io.actormesh.grpc.(**)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule SCHEMA_DOES_NO_IO =
      noClasses()
          .that()
          .resideInAPackage("io.actormesh.grpc.schema")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.netty..", "org.apache.pekko.http..")
          .because("the mapping operates on byte arrays");

  @ArchTest
  static final ArchRule NO_GRPC_JAVA_OR_NODE_ASSEMBLY =
      noClasses()
          .that()
          .haveNameNotMatching(".*(GrpcChannel|Stub|Transport|GrpcJava).*")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage("io.grpc..", "com.google.common..", "io.actormesh.runtime.node..")
          .because("only applications that use its stubs have grpc-java");
}
