package io.actormesh.entrances;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.RouteContext;
import io.actormesh.runtime.node.ServiceClients;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.server.Directives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.stream.javadsl.Source;

/** A service with a unary and a streaming operation, which is hosted once for each restriction. */
public final class Desk {

  public sealed interface Command {}

  public record Read(long id, Optional<String> user, ActorRef<Item> replyTo) implements Command {}

  public record Watch(long id, Optional<String> user, ActorRef<Source<String, NotUsed>> replyTo)
      implements Command {}

  public record Ping() implements Command {}

  public record Item(String name, String secret) {}

  /** The same operations with a file, which a size limit requires and MeshClient cannot send. */
  public sealed interface Upload {

    record Read(long id, Optional<String> user, Optional<FormFile> file, ActorRef<Item> replyTo)
        implements Upload {}

    record Watch(
        long id,
        Optional<String> user,
        Optional<FormFile> file,
        ActorRef<Source<String, NotUsed>> replyTo)
        implements Upload {}
  }

  static final ServiceContract<Upload> UPLOADS = ServiceContract.of("sizelimit", Upload.class);

  private static final Item ITEM = new Item("lamp", "s3cret");

  /** The {@code user} of each call that has reached a service. */
  final Queue<String> calls = new ConcurrentLinkedQueue<>();

  static ServiceContract<Command> contract(String name) {
    return ServiceContract.of(name, Command.class);
  }

  <C> Behavior<C> behavior() {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Read read) {
            reply(read.user(), read.replyTo(), ITEM);
          } else if (command instanceof Upload.Read read) {
            reply(read.user(), read.replyTo(), ITEM);
          } else if (command instanceof Watch watch) {
            reply(watch.user(), watch.replyTo(), Source.single(ITEM.name()));
          } else if (command instanceof Upload.Watch watch) {
            reply(watch.user(), watch.replyTo(), Source.single(ITEM.name()));
          }
          return Behaviors.same();
        });
  }

  private <R> void reply(Optional<String> user, ActorRef<R> replyTo, R reply) {
    calls.add(user.orElse(""));
    replyTo.tell(reply);
  }

  /**
   * Serves {@code /handler/{service}/{id}} and {@code /pekko/{service}/{id}}, which call Read with
   * the query's user.
   */
  static void addApplicationRoutes(MeshNodeBuilder node) {
    node.route(
            "GET /handler/{service}/{id}",
            (request, clients) -> {
              String service = request.pathParameter("service");
              String user = request.http().getUri().query().getOrElse("user", "");
              var reply = read(clients, service, request.pathParameter("id"), user);
              return HttpResponse.create()
                  .withEntity(reply.toCompletableFuture().get(20, SECONDS).toString());
            })
        .routes(Desk::pekkoRoute);
  }

  private static Route pekkoRoute(RouteContext context) {
    return Directives.path(
        PathMatchers.segment("pekko").slash(PathMatchers.segment()).slash(PathMatchers.segment()),
        (service, id) ->
            Directives.parameter(
                "user",
                user ->
                    context.withRequest(
                        request ->
                            Directives.onSuccess(
                                read(context.forRequest(request), service, id, user),
                                item -> Directives.complete(item.toString())))));
  }

  private static CompletionStage<Item> read(
      ServiceClients clients, String service, String idText, String userText) {
    long id = Long.parseLong(idText);
    Optional<String> user = Optional.of(userText).filter(text -> !text.isEmpty());
    return service.equals(UPLOADS.name())
        ? clients
            .client(UPLOADS)
            .<Item>ask(replyTo -> new Upload.Read(id, user, Optional.empty(), replyTo))
        : clients.client(contract(service)).<Item>ask(replyTo -> new Read(id, user, replyTo));
  }
}
