package io.actormesh.samples.polyglot;

import com.google.protobuf.StringValue;
import io.actormesh.grpc.client.GrpcClient;
import io.actormesh.grpc.client.GrpcMethod;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/** An actor that gets its greetings from the external gRPC service {@code translator}. */
public final class Greeter {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("greeter", Command.class);

  private static final GrpcMethod<StringValue> TRANSLATE =
      GrpcMethod.of("translator.v1.Translator/Translate", StringValue.parser()).idempotent();

  public sealed interface Command {}

  public record Greet(String name, ActorRef<StatusReply<Greeting>> replyTo) implements Command {}

  public record Greeting(String text) {}

  private Greeter() {}

  public static Behavior<Command> create(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .onStatusAsync(Greet.class, Greet::replyTo, Greeter::greet)
        .build();
  }

  private static CompletableFuture<Greeting> greet(Greet greet, ServiceClients clients) {
    GrpcClient translator = GrpcClient.of(clients.external("translator"));
    CompletableFuture<StringValue> text = translator.call(TRANSLATE, StringValue.of(greet.name()));
    return text.thenApply(reply -> new Greeting(reply.getValue()));
  }
}
