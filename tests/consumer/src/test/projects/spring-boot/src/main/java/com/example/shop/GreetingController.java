package com.example.shop;

import com.example.shop.Greeter.Greet;
import com.example.shop.Greeter.Greeting;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.node.MeshNode;
import java.util.concurrent.CompletionStage;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

@RestController
class GreetingController {

  private final ServiceClient<Greeter.Command> greeter;

  GreetingController(MeshNode mesh) {
    greeter = mesh.asService().client(Greeter.CONTRACT);
  }

  @GetMapping("/hello/{name}")
  CompletionStage<Greeting> hello(@PathVariable String name) {
    return greeter.ask(replyTo -> new Greet(name, replyTo));
  }
}
