package io.actormesh.testkit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides a JUnit 5 test class with a dedicated mesh. The nodes run in this JVM and form a real
 * cluster with real connections on free loopback ports.
 *
 * <pre>{@code
 * @MeshTest(nodes = 3)
 * class GreeterTest {
 *
 *   @EachNode
 *   static void node(MeshNodeBuilder node) {
 *     node.host(Greeter.CONTRACT, Greeter::create);
 *   }
 *
 *   @Test
 *   void greets(MeshCluster mesh) throws Exception {
 *     assertThat(mesh.client(Greeter.CONTRACT).ask(Greet::new, "Ann").get())
 *         .isEqualTo(new Greeting("Hello, Ann"));
 *   }
 * }
 * }</pre>
 *
 * <p>The mesh starts before the first test of the class, which takes a few seconds, and is shut
 * down completely after the last test. The tests share the mesh: before each test, nodes that an
 * earlier test killed or drained are replaced, nodes that it added are drained, and its stubs are
 * removed. A nested class uses the mesh of its enclosing class unless it has its own annotation.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(MeshExtension.class)
public @interface MeshTest {

  /** The number of nodes, from 1 to 32. */
  int nodes() default 1;

  /**
   * The HOCON configuration of all nodes, such as {@code actormesh.services.greeter.instances = 4}.
   * It overrides the test kit's defaults, which in turn override {@code application.conf}.
   */
  String config() default "";
}
