package io.actormesh.runtime.node;

/**
 * The main class of a test process that runs without the HTTP modules. It starts a node, calls a
 * service on that node and exits.
 */
public final class MinimalNode {

  private MinimalNode() {}

  public static void main(String[] args) {
    try (MeshNode node = MeshNode.builder().host(Greeter.CONTRACT, Greeter::create).start()) {
      Greeter.Greeting greeting =
          node.asService()
              .client(Greeter.CONTRACT)
              .<Greeter.Greeting>ask(replyTo -> new Greeter.Greet("Ann", replyTo))
              .join();
      System.out.println(greeting.text() + " Admin port: " + node.adminPort());
    }
  }
}
