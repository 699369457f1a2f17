package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.node.MeshNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.UUID;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Configuration;

/** Starts Spring Boot applications in this JVM, without Spring's test framework. */
final class Applications {

  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private Applications() {}

  /** Returns an application without a web server, whose node uses free ports. */
  static SpringApplicationBuilder of(Class<?>... sources) {
    return new SpringApplicationBuilder(Starter.class)
        .sources(sources)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .registerShutdownHook(false)
        .properties(
            "actormesh.cluster.port=0",
            "actormesh.admin.port=0",
            "actormesh.state.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  /** Returns the status of a node's readiness probe. */
  static int readiness(MeshNode node) {
    HttpRequest probe =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.adminPort() + "/health/ready"))
            .build();
    return CLIENT.sendAsync(probe, HttpResponse.BodyHandlers.discarding()).join().statusCode();
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(MeshAutoConfiguration.class)
  static class Starter {}
}
