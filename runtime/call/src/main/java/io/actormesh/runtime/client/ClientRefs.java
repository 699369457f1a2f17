package io.actormesh.runtime.client;

import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;

/**
 * Creates the actor references of a node's clients, and resolves them by path when another node
 * sends a message to them. This class is thread-safe.
 *
 * <p>A path has the form {@code /temp/<root>/<origin>/<defaults>/<service>}. It contains the key
 * and the other defaults of the client, so the node retains nothing for an individual reference.
 */
final class ClientRefs {

  /**
   * The part of a reference that its path does not describe. The number of origins is bounded by
   * the number of contracts, hosted services and the identities that a test uses.
   *
   * @param owner the calling service, or null if the node itself is the caller
   */
  private record Origin(
      CallFactory<?> calls,
      @Nullable String owner,
      @Nullable String identity,
      RequestBinding binding,
      UnaryOperator<Object> unwrap) {}

  private record Template(RoutedClient<?> client, UnaryOperator<Object> unwrap) {}

  private final ClientEnvironment environment;
  private final RefCalls calls;
  private final ConcurrentMap<Origin, String> ids = new ConcurrentHashMap<>();
  private final ConcurrentMap<String, Template> templates = new ConcurrentHashMap<>();
  private final AtomicInteger lastId = new AtomicInteger();
  private volatile @Nullable ActorPath root;

  ClientRefs(ClientEnvironment environment, TellBuffer buffer) {
    this.environment = environment;
    this.calls = new RefCalls(environment, buffer);
  }

  /**
   * Creates a reference that sends its messages through the client.
   *
   * @param unwrap converts each message to a command or a {@link RefCalls.Addressed}; must be a
   *     constant, because it is part of the origin
   */
  <T> ActorRef<T> create(RoutedClient<?> client, UnaryOperator<Object> unwrap) {
    return newRef(client, unwrap).typed();
  }

  private VirtualRef newRef(RoutedClient<?> client, UnaryOperator<Object> unwrap) {
    // Replies are forwarded on the thread that receives them, because tell does not block.
    RoutedClient<?> inline = client.inline();
    return VirtualRef.create(
        system(),
        () -> pathOf(client, unwrap),
        message -> calls.send(inline, unwrap.apply(message)));
  }

  private ActorPath pathOf(RoutedClient<?> client, UnaryOperator<Object> unwrap) {
    Origin origin =
        new Origin(
            client.callFactory(),
            client.defaults().owner(),
            client.defaults().identity(),
            client.defaults().binding().forOtherNodes(),
            unwrap);
    String id = ids.get(origin);
    if (id == null) {
      id = ids.computeIfAbsent(origin, absent -> register(client, unwrap));
    }
    String defaults = DefaultsText.format(client.defaults());
    // Pekko uses the UID after the '#' as the hash code of a typed reference. It must not be 0.
    int uid =
        (31 * id.hashCode() + defaults.hashCode() + client.defaults().binding().userHash())
            | Integer.MIN_VALUE;
    return root().child(id).child(defaults).child(client.contract().name() + "#" + uid);
  }

  private String register(RoutedClient<?> client, UnaryOperator<Object> unwrap) {
    String owner = client.defaults().owner();
    CallDefaults defaults =
        CallDefaults.DEFAULT
            .withIdentity(client.defaults().identity())
            .withBinding(client.defaults().binding().forOtherNodes());
    String id = Integer.toString(lastId.incrementAndGet());
    templates.put(
        id,
        new Template(client.with(owner == null ? defaults : defaults.withOwner(owner)), unwrap));
    return id;
  }

  private ActorPath root() {
    ActorPath current = root;
    return current == null ? registerRoot() : current;
  }

  private synchronized ActorPath registerRoot() {
    ActorPath current = root;
    if (current == null) {
      // The random part keeps a later process at the same address from resolving these paths.
      String incarnation = Long.toHexString(environment.node().random().nextLong());
      current = VirtualRef.registerRoot(system(), "clients-" + incarnation, this::resolve);
      root = current;
    }
    return current;
  }

  /** Returns null for an unknown path, whose messages Pekko then sends to dead letters. */
  private @Nullable VirtualRef resolve(List<String> elements) {
    Template template = elements.size() == 3 ? templates.get(elements.get(0)) : null;
    if (template == null) {
      return null;
    }
    RoutedClient<?> client = template.client();
    try {
      CallDefaults defaults =
          DefaultsText.parse(elements.get(1), client.defaults(), client.callFactory()::session);
      return newRef(client.with(defaults), template.unwrap());
    } catch (IllegalArgumentException malformed) {
      return null;
    }
  }

  private ActorSystem<?> system() {
    return environment.encoding().streams().runner().system();
  }
}
