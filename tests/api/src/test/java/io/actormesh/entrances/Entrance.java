package io.actormesh.entrances;

/** A way in which a client of the ingress reaches an operation of a {@link Desk}. */
enum Entrance {
  /** The route that a restriction names. */
  DECLARED_ROUTE("ContractRoutes$Match"),
  SECOND_ROUTE("ContractRoutes$Match"),
  DEFAULT_ROUTE("ContractRoutes$Match"),
  GRPC("GrpcRoute"),
  WEB_SOCKET("ContractRoutes$Match"),
  SERVER_SENT_EVENTS("ContractRoutes$Match"),
  JAVA_CLIENT("ContractRoutes$Match"),
  PLAIN_HANDLER("PlainHandlers$1"),
  PEKKO_ROUTE("ApplicationRoutes$1");

  /** The name of the implementation of {@code IngressRoute} that serves the entrance. */
  final String implementation;

  Entrance(String implementation) {
    this.implementation = implementation;
  }

  /** Returns whether the application's code builds the message and receives the whole reply. */
  boolean isApplicationCode() {
    return this == PLAIN_HANDLER || this == PEKKO_ROUTE;
  }

  /** Returns whether the entrance exists only if the service asks for default routes. */
  boolean isImplicit() {
    return this == DEFAULT_ROUTE || this == GRPC || this == JAVA_CLIENT;
  }

  boolean isStreaming() {
    return this == WEB_SOCKET || this == SERVER_SENT_EVENTS;
  }
}
