package io.actormesh.spring.testing;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.node.assembly.StartedNode;
import java.util.List;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.util.ClassUtils;

/** Isolates the node of every context that Spring's test framework creates. */
public final class MeshContextCustomizerFactory implements ContextCustomizerFactory {

  private static final ClassLoader LOADER = MeshContextCustomizerFactory.class.getClassLoader();

  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    if (replacesDefaultListeners(test)) {
      CachedNodes.INSTANCE.resumeAll();
    }
    return new Customizer(
        ClassUtils.isPresent("org.springframework.boot.test.context.SpringBootTest", LOADER)
            && usesDefinedPort(test));
  }

  private static boolean replacesDefaultListeners(Class<?> test) {
    TestExecutionListeners annotation =
        TestContextAnnotationUtils.findMergedAnnotation(test, TestExecutionListeners.class);
    return annotation != null
        && annotation.mergeMode() == TestExecutionListeners.MergeMode.REPLACE_DEFAULTS;
  }

  private static boolean usesDefinedPort(Class<?> test) {
    SpringBootTest annotation =
        TestContextAnnotationUtils.findMergedAnnotation(test, SpringBootTest.class);
    return annotation != null
        && annotation.webEnvironment() == SpringBootTest.WebEnvironment.DEFINED_PORT;
  }

  /** Registers the starter's node or the application's own, before any other bean can call it. */
  private record NodeRegistration(ConfigurableApplicationContext context)
      implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      // A mock is not a StartedNode.
      if (bean instanceof StartedNode node) {
        CachedNodes.INSTANCE.add(context, node);
      }
      return bean;
    }
  }

  /** A customizer, whose equality is part of the key under which Spring caches a context. */
  private record Customizer(boolean keepPorts) implements ContextCustomizer {

    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration config) {
      // Spring cannot generate code for these beans, and applies this customizer again at run time.
      if (Boolean.getBoolean("spring.aot.processing")
          || !(context.getBeanFactory() instanceof DefaultListableBeanFactory beans)) {
        return;
      }
      beans.addBeanPostProcessor(new NodeRegistration(context));
      TestSettings settings =
          new TestSettings(keepPorts, requireNonNullElse(context.getClassLoader(), LOADER));
      if (ClassUtils.isPresent("io.actormesh.testkit.ContainerMesh", LOADER)) {
        TestKitLauncher.register(context, beans, settings);
      } else {
        beans.registerSingleton(IsolatedLauncher.BEAN_NAME, new IsolatedLauncher(settings));
      }
    }
  }
}
