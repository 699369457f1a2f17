package com.example.shop;

import com.example.shop.Greeter.Greet;
import com.example.shop.Greeter.Greeting;
import io.actormesh.runtime.node.MeshNode;

public final class Shop {
  private Shop() {}

  public static void main(String[] args) {
    try (MeshNode node =
        MeshNode.builder()
            .host(Greeter.CONTRACT, Greeter::create)
            .expose(Greeter.CONTRACT)
            .start()) {
      var greeting =
          node.asService().client(Greeter.CONTRACT).<Greeting>ask(r -> new Greet("Ann", r));
      System.out.println(greeting.join().text());
    }
    System.out.println("Closed");
  }
}
