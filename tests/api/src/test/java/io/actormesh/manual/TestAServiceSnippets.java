package io.actormesh.manual;

import static org.awaitility.Awaitility.await;

import io.actormesh.manual.ExposeAServiceSnippets.Greeter;
import io.actormesh.manual.ExposeAServiceSnippets.Greeter.Greet;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The code of docs/how-to/test-a-service.md. */
final class TestAServiceSnippets {

  interface GreeterApp {}

  /** The test classes are local, so that JUnit does not run them. */
  static List<Class<?>> testClasses() {
    @MeshTest(nodes = 2, config = "actormesh.services.greeter.instances = 4")
    class FourInstancesTest {}

    @JvmMeshTest(GreeterApp.class)
    class GreeterProcessesTest {

      @Test
      void keepsServingAfterKill(JvmMesh mesh) {
        List<JvmNode> nodes = mesh.start("a", "b", "c");
        nodes.get(1).kill9();
        // Send a POST request to nodes.get(0).uri("/greeter/greet").
      }
    }

    return List.of(FourInstancesTest.class, GreeterProcessesTest.class);
  }

  void pause(MeshCluster mesh, ServiceClient<Greeter.Command> greeter) {
    mesh.pause(mesh.node(1));

    await().ignoreExceptions().until(() -> greeter.ask(Greet::new, "Cy").get() != null);
  }
}
