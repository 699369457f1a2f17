package io.actormesh.samples.greeter;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.samples.greeter.Greeter.Greet;

/** A node that hosts the greeter, exposes it over HTTP, and greets each name in the arguments. */
public final class GreeterApp {
  private GreeterApp() {}

  public static void main(String[] args) {
    MeshNode node =
        MeshNode.builder()
            .host(Greeter.CONTRACT, Greeter::create)
            .expose(Greeter.CONTRACT, http -> http.get("/greet/{name}", Greet.class))
            .start();
    var greeter = node.client(Greeter.CONTRACT).asService();
    for (String name : args) {
      System.out.println(greeter.ask(Greet::new, name).join().text());
    }
  }
}
