package io.actormesh.spring.testing;

import static java.util.Objects.requireNonNull;

import com.typesafe.config.Config;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.ContainerMesh;
import io.actormesh.testkit.MeshCluster;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts the node of a test context as the first node of a {@link MeshCluster}. */
final class TestKitLauncher extends IsolatedLauncher implements DisposableBean {

  private volatile @Nullable ContainerMesh mesh;

  private TestKitLauncher(TestSettings settings) {
    super(settings);
  }

  /** Defines the launcher and the {@link MeshCluster} bean. */
  static void register(
      ConfigurableApplicationContext context,
      DefaultListableBeanFactory beans,
      TestSettings settings) {
    TestKitLauncher launcher = new TestKitLauncher(settings);
    beans.registerBeanDefinition(
        BEAN_NAME, new RootBeanDefinition(TestKitLauncher.class, () -> launcher));
    RootBeanDefinition cluster =
        new RootBeanDefinition(
            MeshCluster.class, () -> launcher.attach(beans.getBean(MeshNode.class)));
    cluster.setLazyInit(true);
    cluster.setDestroyMethodName("");
    // The test may start a separate mesh, or no node at all.
    context.addBeanFactoryPostProcessor(
        factory -> {
          if (factory.containsBean("meshContainer")
              && factory.getBeanNamesForType(MeshCluster.class, true, false).length == 0) {
            beans.registerBeanDefinition("actormesh.testkit.mesh", cluster);
          }
        });
  }

  @Override
  public void configure(
      MeshNodeBuilder node, Config config, Consumer<MeshNodeBuilder> declarations) {
    ContainerMesh created = new ContainerMesh(config, declarations);
    created.prepare(node);
    mesh = created;
  }

  private MeshCluster attach(MeshNode node) {
    return requireNonNull(
            mesh,
            "A MeshCluster requires the starter's node, but the application defines its own MeshNode")
        .attach(node);
  }

  @Override
  void restore() {
    ContainerMesh current = mesh;
    if (current != null) {
      current.restore();
    }
  }

  @Override
  public void destroy() {
    ContainerMesh current = mesh;
    if (current != null) {
      current.close();
    }
  }
}
