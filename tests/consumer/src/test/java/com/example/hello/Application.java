package com.example.hello;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;

public final class Application {
  private Application() {}

  public static void main(String[] args) {
    node(MeshNode.builder()).start();
  }

  /** Configures the services that a node hosts and their HTTP routes. */
  static MeshNodeBuilder node(MeshNodeBuilder node) {
    return node.host(Greeter.CONTRACT, Greeter::create)
        .host(GuestEntity.ENTITY, Placement.keyed("name"))
        .hostWith(Reception.CONTRACT, Reception::create)
        .hostWith(Invitations.CONTRACT, Invitations::create)
        .expose(Invitations.CONTRACT)
        .host(Bookings.WORKFLOW)
        .expose(Bookings.WORKFLOW)
        .expose(
            Reception.CONTRACT,
            http ->
                http.post(
                    "/guests/{name}/visits", Reception.CheckIn.class, route -> route.status(201)))
        .expose(
            Guest.CONTRACT,
            http -> http.status(Guest.NotFound.class, 404).get("/guests/{name}", Guest.Find.class))
        .expose(Greeter.CONTRACT, http -> http.get("/greet/{name}", Greeter.Greet.class));
  }
}
