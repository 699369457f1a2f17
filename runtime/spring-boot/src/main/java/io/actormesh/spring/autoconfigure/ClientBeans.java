package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.ResolvableType;

/**
 * Defines a {@code ServiceClient<C>} named {@code xClient} for each {@code ServiceContract<C>} x.
 */
final class ClientBeans implements BeanFactoryPostProcessor {

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
    for (String name : beans.getBeanNamesForType(ServiceContract.class, true, false)) {
      if (!beans.containsBeanDefinition(name) || beans.containsBean(name + "Client")) {
        continue;
      }
      ResolvableType protocol =
          beans.getMergedBeanDefinition(name).getResolvableType().getGeneric();
      RootBeanDefinition client = new RootBeanDefinition();
      client.setTargetType(ResolvableType.forClassWithGenerics(ServiceClient.class, protocol));
      client.setDependsOn(beans.getBeanNamesForType(MeshNode.class, true, false));
      client.setInstanceSupplier(
          () -> beans.getBean(MeshNode.class).client((ServiceContract<?>) beans.getBean(name)));
      ((BeanDefinitionRegistry) beans).registerBeanDefinition(name + "Client", client);
    }
  }
}
