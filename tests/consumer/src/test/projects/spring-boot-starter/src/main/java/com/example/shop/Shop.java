package com.example.shop;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.spring.MeshNodeCustomizer;
import java.util.concurrent.CompletionStage;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@SpringBootApplication
public class Shop {

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }

  @Bean
  MeshNodeCustomizer services() {
    return node -> node.host(Greeter.CONTRACT, Greeter::create);
  }

  @RestController
  record Greetings(ServiceClient<Greeter.Command> greeter) {

    @GetMapping("/hello/{name}")
    CompletionStage<Greeter.Greeting> hello(@PathVariable String name, MeshRequest request) {
      return greeter.forRequest(request).ask(replyTo -> new Greeter.Greet(name, replyTo));
    }
  }
}
