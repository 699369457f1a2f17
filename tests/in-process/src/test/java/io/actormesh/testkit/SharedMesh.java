package io.actormesh.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * A mesh of two nodes with the default settings, which consecutive {@link SharesMesh} classes
 * share. The services and policies of a class are removed after its last test.
 *
 * <p>JUnit detects this extension automatically, so it also sees the other classes, and closes the
 * mesh before any of them starts. An idle mesh therefore uses no CPU time, and no other class sees
 * its threads or logs. The classes of a JVM must run one at a time.
 */
public final class SharedMesh implements BeforeAllCallback, AfterAllCallback, ParameterResolver {

  /** The policies of the current class, by service name. */
  private static final Map<String, Config> POLICIES = new HashMap<>();

  private static volatile @Nullable MeshCluster mesh;

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(SharedMesh::close, "shared-mesh-shutdown"));
  }

  /**
   * Hosts a service on node 0 until the end of the current class. No other class may use the
   * service's name, because metrics outlive a service.
   *
   * @param policy the service's policy on both nodes, in HOCON
   */
  static <C> void host(ServiceContract<C> contract, Supplier<Behavior<C>> behavior, String policy)
      throws Exception {
    POLICIES.put(contract.name(), ConfigFactory.parseString(policy));
    applyPolicies();
    running().node(0).host(contract, behavior).toCompletableFuture().get(30, SECONDS);
    running().awaitVisible(contract.name(), 1);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    if (!sharesMesh(context)) {
      close();
    } else if (mesh == null) {
      mesh = MeshCluster.builder().nodes(2).start();
    }
  }

  @Override
  public void afterAll(ExtensionContext context) throws Exception {
    if (mesh == null) {
      return;
    }
    try {
      for (String service : POLICIES.keySet()) {
        running().node(0).withdraw(service).toCompletableFuture().get(30, SECONDS);
      }
      POLICIES.clear();
      applyPolicies();
    } catch (Exception failure) {
      // The next class must not inherit the remaining services.
      close();
      throw failure;
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return sharesMesh(context) && parameter.getParameter().getType() == MeshCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return running();
  }

  private static boolean sharesMesh(ExtensionContext context) {
    return context.getRequiredTestClass().isAnnotationPresent(SharesMesh.class);
  }

  private static MeshCluster running() {
    return requireNonNull(mesh, "The shared mesh is not running. Add @SharesMesh to the class.");
  }

  private static void applyPolicies() {
    for (MeshNode node : running().nodes()) {
      Findings findings = new Findings();
      node.policies().overlay(Map.copyOf(POLICIES), findings);
      findings.throwIfAny();
    }
  }

  private static synchronized void close() {
    MeshCluster closing = mesh;
    mesh = null;
    POLICIES.clear();
    if (closing != null) {
      closing.close();
    }
  }
}
