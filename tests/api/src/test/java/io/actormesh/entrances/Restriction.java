package io.actormesh.entrances;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.RouteBuilder;
import io.actormesh.runtime.ingress.RouteOptions;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.Locale;

/** A kind of restriction. Each applies to its own {@link Desk}, whose name is {@link #service}. */
enum Restriction {
  AUTHENTICATION,
  DENY_BY_OPERATION,
  DENY_BY_METHOD,
  DENY_BY_PATH,
  DENY_BY_VALUE,
  EXCLUSIVE_ALLOW,
  SERVICE_DENY,
  SERVICE_ALLOW_LIST,
  UNEXPOSED_OPERATION,
  HIDDEN_FIELD,
  BOUND_COMPONENT,
  SIZE_LIMIT,
  RATE_LIMIT;

  /** The settings of all restrictions. They admit Ann, and the rules for callers deny Bob. */
  static final String SETTINGS =
      """
      actormesh.ingress {
        auth.required = on
        auth.api-keys.keys { ann { environment = ANN_KEY, roles = [admin] }, bob.environment = BOB_KEY }
        access.rules = [
          { deny = ["identity:bob"], routes = ["denybyoperation/read", "denybyoperation/watch"] }
          { deny = ["identity:bob"], routes = ["PUT *", "/denybypath/first/*"] }
          { deny = [anyone], routes = ["/denybyvalue/first/1", "/denybyvalue/first/1/events"] }
          { allow = ["role:admin"], routes = ["POST /exclusiveallow/first/*"] }
        ]
      }
      actormesh.services {
        servicedeny.access.rules = [{ deny = ["identity:bob"] }]
        serviceallowlist.access.rules = [{ allow = ["identity:ann"] }]
        ratelimit.throttle.limits = [
          { name = reads, when.route = "POST /ratelimit/first/{id}", key = "argument:id", rate = 1, burst = 1 }
          { name = watches, when.route = "POST /ratelimit/first/{id}/events", key = "argument:id", rate = 1, burst = 1 }
        ]
      }
      """;

  String service() {
    return name().replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** Returns the method of the routes that the restriction names. */
  String method() {
    return this == DENY_BY_METHOD ? "PUT" : "POST";
  }

  /** Returns whether a service with this restriction cannot start with default routes. */
  boolean excludesDefaultRoutes() {
    return this == HIDDEN_FIELD || this == BOUND_COMPONENT;
  }

  /** Hosts and exposes the restriction's service. */
  void addTo(MeshNodeBuilder node, Desk desk) {
    if (this == SIZE_LIMIT) {
      node.host(Desk.UPLOADS, desk::behavior).expose(Desk.UPLOADS, Restriction::declareUploads);
    } else {
      ServiceContract<Desk.Command> contract = Desk.contract(service());
      node.host(contract, desk::behavior).expose(contract, this::declare);
    }
  }

  private static void declareUploads(RouteBuilder<Desk.Upload> http) {
    http.post("/sizelimit/first/{id}", Desk.Upload.Read.class, route -> route.form().maxBody(64))
        .post(
            "/sizelimit/first/{id}/events",
            Desk.Upload.Watch.class,
            route -> route.form().maxBody(64))
        .post("/sizelimit/second/{id}", Desk.Upload.Read.class)
        .post("/sizelimit/second/{id}/events", Desk.Upload.Watch.class)
        .withDefaultRoutes();
  }

  /** Declares the routes of the service. Only those below {@code /first} are restricted. */
  void declare(RouteBuilder<Desk.Command> http) {
    if (this == UNEXPOSED_OPERATION) {
      http.post("/ping", Desk.Ping.class).withDefaultRoutes(Desk.Ping.class);
      return;
    }
    String first = "/" + service() + "/first/{id}";
    if (this == DENY_BY_METHOD) {
      http.put(first, Desk.Read.class).put(first + "/events", Desk.Watch.class);
    } else {
      http.post(first, Desk.Read.class, route -> configure(route, false))
          .post(first + "/events", Desk.Watch.class, route -> configure(route, true));
    }
    if (!excludesDefaultRoutes()) {
      String second = "/" + service() + "/second/{id}";
      http.post(second, Desk.Read.class).post(second + "/events", Desk.Watch.class);
      http.withDefaultRoutes();
    }
  }

  private void configure(RouteOptions route, boolean streaming) {
    if (this == HIDDEN_FIELD && !streaming) {
      route.responseBody("name");
    } else if (this == BOUND_COMPONENT) {
      route.requestHeader("X-User", "user");
    }
  }
}
