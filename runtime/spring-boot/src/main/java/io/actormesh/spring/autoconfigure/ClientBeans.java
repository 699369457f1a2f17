package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.annotation.ContextAnnotationAutowireCandidateResolver;
import org.springframework.core.ResolvableType;

/**
 * Defines a {@code ServiceClient<C>} named {@code xClient} for each {@code ServiceContract<C>} x,
 * and for each service that a customizer hosts or exposes.
 */
public final class ClientBeans implements BeanDefinitionRegistryPostProcessor {

  /** Returns the client of a contract. The bean definitions name this factory method. */
  public static ServiceClient<?> client(MeshNode node, ServiceContract<?> contract) {
    return node.client(contract);
  }

  /** Defines the clients of contract beans, before a test's {@code @MockitoBean} replaces them. */
  @Override
  public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
    if (registry instanceof DefaultListableBeanFactory beans) {
      for (String name : beans.getBeanNamesForType(ServiceContract.class, true, false)) {
        if (beans.containsBeanDefinition(name) && !beans.containsBean(name + "Client")) {
          ResolvableType protocol =
              beans.getMergedBeanDefinition(name).getResolvableType().getGeneric();
          beans.registerBeanDefinition(
              name + "Client", definition(protocol, new RuntimeBeanReference(name)));
        }
      }
    }
  }

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    if (factory instanceof DefaultListableBeanFactory beans
        && beans.getAutowireCandidateResolver().getClass()
            == ContextAnnotationAutowireCandidateResolver.class) {
      beans.setAutowireCandidateResolver(new NodeFirst(beans));
    }
  }

  /**
   * Defines the clients of the given contracts, except for protocols that already have a client.
   */
  static void define(DefaultListableBeanFactory beans, List<ServiceContract<?>> contracts) {
    List<ServiceContract<?>> missing =
        contracts.stream()
            .filter(
                contract ->
                    !exists(beans, clientType(ResolvableType.forClass(contract.protocol()))))
            .toList();
    for (ServiceContract<?> contract : missing) {
      String name =
          Pattern.compile("\\W+(\\w)")
                  .matcher(contract.name())
                  .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT))
              + "Client";
      beans.registerBeanDefinition(
          beans.containsBean(name) ? "actormesh.client." + contract.name() : name,
          definition(ResolvableType.forClass(contract.protocol()), contract));
    }
  }

  private static RootBeanDefinition definition(ResolvableType protocol, Object contract) {
    RootBeanDefinition client = new RootBeanDefinition(ClientBeans.class);
    client.setFactoryMethodName("client");
    client.setTargetType(clientType(protocol));
    client
        .getConstructorArgumentValues()
        .addIndexedArgumentValue(0, new RuntimeBeanReference(MeshNode.class));
    client.getConstructorArgumentValues().addIndexedArgumentValue(1, contract);
    return client;
  }

  private static ResolvableType clientType(ResolvableType protocol) {
    return ResolvableType.forClassWithGenerics(ServiceClient.class, protocol);
  }

  private static boolean exists(DefaultListableBeanFactory beans, ResolvableType type) {
    return beans.getBeanNamesForType(type, true, false).length > 0;
  }

  /**
   * Creates the node before Spring looks for a client that has no definition yet. The contracts of
   * the customizers are known only when these have run.
   */
  private static final class NodeFirst extends ContextAnnotationAutowireCandidateResolver {

    private final DefaultListableBeanFactory beans;

    NodeFirst(DefaultListableBeanFactory beans) {
      this.beans = beans;
    }

    @Override
    public @Nullable Object getSuggestedValue(DependencyDescriptor dependency) {
      if (dependency.getDependencyType() == ServiceClient.class
          && !exists(beans, dependency.getResolvableType())) {
        var unused = beans.getBeanProvider(MeshNode.class).getIfUnique();
      }
      return super.getSuggestedValue(dependency);
    }
  }
}
