package com.example.probes;

import io.actormesh.consumers.probe.Probes;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.spring.MeshNodeCustomizer;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.Valve;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
public class ProbeApplication {

  public static void main(String[] arguments) {
    SpringApplication.run(ProbeApplication.class, arguments);
  }

  @Bean
  MeshNodeCustomizer services(Connections connections) {
    return node -> Probes.host(node, connections::isRunning);
  }

  @Bean
  Connections connections() {
    return new Connections();
  }

  @Bean
  SecurityFilterChain security(HttpSecurity http) throws Exception {
    return http.csrf(csrf -> csrf.disable()).httpBasic(Customizer.withDefaults()).build();
  }

  @Bean
  UserDetailsService users() {
    return name -> User.withUsername(name).password("{noop}" + name).roles("USER").build();
  }

  /**
   * Delays each response after its servlet has returned, as a busy machine can. Spring Boot's
   * graceful shutdown no longer counts such a request as active.
   */
  @Bean
  WebServerFactoryCustomizer<TomcatServletWebServerFactory> slowResponses() {
    Valve delay =
        new ValveBase(true) {
          @Override
          public void invoke(Request request, Response response)
              throws IOException, ServletException {
            getNext().invoke(request, response);
            if (!request.isAsyncStarted()) {
              LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
            }
          }
        };
    return factory -> factory.addEngineValves(delay);
  }

  /** A bean that starts and stops like the connection factory of Redis. */
  static class Connections implements SmartLifecycle {
    private volatile boolean running;

    @Override
    public int getPhase() {
      return 0;
    }

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }
  }

  @RestController
  static class Controller {
    private final ServiceClient<Probes.Whoami> shared;

    /** Starts slowly, so that a node that is ready too early has a closed port. */
    Controller(ServiceClient<Probes.Whoami> sharedClient) throws InterruptedException {
      shared = sharedClient;
      Thread.sleep(1000);
    }

    @PostMapping("/shared/after/{delay}")
    CompletionStage<Probes.Caller> whoami(@PathVariable int delay, MeshRequest request) {
      return shared.forRequest(request).askWithStatus(replyTo -> new Probes.Whoami(delay, replyTo));
    }
  }
}
