package io.actormesh.testkit;

import io.actormesh.runtime.node.MeshNodeBuilder;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** The JUnit extension behind {@link MeshTest}: starts the mesh, injects it and stops it. */
final class MeshExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterTestExecutionCallback,
        AfterEachCallback,
        AfterAllCallback,
        ParameterResolver {

  private static final Namespace NAMESPACE = Namespace.create(MeshExtension.class);
  private static final String MESH = "mesh";

  @Override
  public void beforeAll(ExtensionContext context) {
    Class<?> test = context.getRequiredTestClass();
    // A nested class without its own annotation uses the mesh of its enclosing class.
    AnnotationSupport.findAnnotation(test, MeshTest.class)
        .ifPresent(settings -> store(context).put(MESH, start(test, settings)));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    mesh(context).restore();
    if (mesh(context).faults().latest().filter(faults -> !faults.isClosed()).isPresent()) {
      throw new ExtensionConfigurationException(
          "injectFaults was called outside of a test. Seeded faults end with each test, so call it"
              + " in the test or in a @BeforeEach method.");
    }
    mesh(context).faults().clear();
  }

  /** Ends the seeded faults, so that they do not disturb the {@code @AfterEach} methods. */
  @Override
  public void afterTestExecution(ExtensionContext context) {
    mesh(context).faults().latest().ifPresent(SeededFaults::close);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    Optional<SeededFaults> injected = mesh(context).faults().latest();
    mesh(context).faults().clear();
    injected.ifPresent(
        faults -> context.getExecutionException().ifPresent(failure -> report(faults, failure)));
  }

  private static void report(SeededFaults faults, Throwable failure) {
    System.err.println(faults.report());
    // A build may hide the output of a test, so the failure's stack trace also has the seed.
    AssertionError seed = new AssertionError(faults.summary());
    seed.setStackTrace(new StackTraceElement[0]);
    failure.addSuppressed(seed);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    // Store.remove ignores enclosing contexts, so a nested class does not close the mesh of its
    // enclosing class.
    MeshCluster mesh = store(context).remove(MESH, MeshCluster.class);
    if (mesh != null) {
      mesh.close();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == MeshCluster.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return mesh(context);
  }

  private static MeshCluster start(Class<?> test, MeshTest settings) {
    return MeshCluster.builder()
        .nodes(settings.nodes())
        .config(settings.config())
        .each(setup(test))
        .start();
  }

  private static NodeSetup setup(Class<?> test) {
    List<Method> methods =
        AnnotationSupport.findAnnotatedMethods(
            test, EachNode.class, HierarchyTraversalMode.TOP_DOWN);
    for (Method method : methods) {
      checkSignature(method);
    }
    return (node, index) -> methods.forEach(method -> invoke(method, node, index));
  }

  private static void checkSignature(Method method) {
    List<Class<?>> types = Arrays.asList(method.getParameterTypes());
    boolean takesNode = types.equals(List.of(MeshNodeBuilder.class));
    boolean takesIndex = types.equals(List.of(MeshNodeBuilder.class, int.class));
    if (!Modifier.isStatic(method.getModifiers()) || !(takesNode || takesIndex)) {
      throw new ExtensionConfigurationException(
          "Invalid @EachNode method: "
              + method.toGenericString()
              + " (expected: a static method with the parameters (MeshNodeBuilder)"
              + " or (MeshNodeBuilder, int))");
    }
  }

  private static void invoke(Method method, MeshNodeBuilder node, int index) {
    Object[] arguments =
        method.getParameterCount() == 1 ? new Object[] {node} : new Object[] {node, index};
    ReflectionSupport.invokeMethod(method, null, arguments);
  }

  private static MeshCluster mesh(ExtensionContext context) {
    MeshCluster mesh = store(context).get(MESH, MeshCluster.class);
    if (mesh == null) {
      throw new ExtensionConfigurationException(
          "The mesh has not started yet. It is available in @BeforeAll methods and later.");
    }
    return mesh;
  }

  private static Store store(ExtensionContext context) {
    return context.getStore(NAMESPACE);
  }
}
