package io.actormesh.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.io.StringWriter;
import java.util.Map;
import javax.lang.model.SourceVersion;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.velocity.VelocityContext;
import org.apache.velocity.app.VelocityEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/**
 * Tests the expression in the archetype descriptor that derives the package name from the groupId
 * and artifactId if {@code -Dpackage} is not set.
 */
class TemplatePackageTest {
  @ParameterizedTest
  @CsvSource({
    "com.example, hello, com.example.hello",
    "com.my-company, Order-Service2, com.mycompany.orderservice2",
    "com.example, billing.api, com.example.billing.api",
    "com.example, 2nd-shop, com.example._2ndshop",
    "io.switch, new, io.switch_.new_",
    "com.acme.shop, shop, com.acme.shop",
    "com.exampleshop, shop, com.exampleshop.shop",
  })
  void derivesValidAndReadablePackageName(String groupId, String artifactId, String expected)
      throws Exception {
    String packageName = defaultPackage(Map.of("groupId", groupId, "artifactId", artifactId));

    assertThat(packageName).isEqualTo(expected);
    assertThat(SourceVersion.isName(packageName)).isTrue();
  }

  private static String defaultPackage(Map<String, Object> properties) throws Exception {
    String descriptor = Page.resource("META-INF/maven/archetype-metadata.xml");
    String expression =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(descriptor)))
            .getElementsByTagName("defaultValue")
            .item(0)
            .getTextContent();
    StringWriter value = new StringWriter();
    new VelocityEngine().evaluate(new VelocityContext(properties), value, "package", expression);
    return value.toString();
  }
}
