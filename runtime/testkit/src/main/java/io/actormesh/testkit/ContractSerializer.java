package io.actormesh.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.jackson.ValueCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.lang.invoke.MethodType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A Pekko serializer for the messages, replies and declared errors of one contract, which uses the
 * default codec of the links. It exists only for serialization checks within one actor system.
 */
final class ContractSerializer<C> extends SerializerWithStringManifest {

  private static final int IDENTIFIER = 7_355_074;
  private static final String REQUEST = "request:";
  private static final String REPLY = "reply:";

  /**
   * The manifest of an internal message or a stream, which the mesh never serializes as a value.
   */
  private static final String UNCHECKED = "unchecked";

  /** The codec of a reply type or an error type. */
  private record Reply(Class<?> type, ValueCodec codec) {}

  private final ServiceContract<C> contract;
  private final LocalReferences references;
  private final Map<String, OperationCodec<C>> requests = new HashMap<>();
  private final List<Reply> replies = new ArrayList<>();
  private final Map<String, Object> unchecked = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();

  /** Creates the serializer without using the system, which is still starting. */
  ContractSerializer(ServiceContract<C> contract, ExtendedActorSystem system) {
    this.contract = contract;
    this.references = new LocalReferences(system);
    PayloadCodec codec = Codecs.named(Codecs.cbor().name(), references);
    for (Operation<C> operation : contract.operations()) {
      requests.put(operation.name(), codec.of(operation));
      Stream.<Shape>concat(operation.reply().stream(), operation.errors().values().stream())
          .map(shape -> new Reply(boxed(shape.rawType()), new ValueCodec(shape, references)))
          .forEach(replies::add);
    }
  }

  /** Returns the classes to bind to this serializer. */
  Set<Class<?>> classes() {
    Set<Class<?>> classes = new LinkedHashSet<>(List.of(contract.protocol()));
    replies.forEach(reply -> classes.add(reply.type()));
    // Pekko logs a warning when another serializer is bound to one of its classes.
    classes.removeAll(List.of(Done.class, NotUsed.class));
    if (contract.operations().stream().anyMatch(Operation::streamsReply)) {
      classes.add(Source.class);
    }
    return classes;
  }

  private static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object value) {
    if (value instanceof Source || contract.isInternal(value)) {
      return UNCHECKED;
    }
    return contract.protocol().isInstance(value)
        ? REQUEST + contract.operationOf(contract.protocol().cast(value)).name()
        : REPLY + indexOfReply(value);
  }

  /** Tries each codec, because two reply types can have one class, such as {@code List}. */
  private int indexOfReply(Object value) {
    RuntimeException failure =
        new IllegalArgumentException(value.getClass().getName() + " is not a reply type");
    for (int i = 0; i < replies.size(); i++) {
      if (replies.get(i).type().isInstance(value)) {
        try {
          var unused = replies.get(i).codec().encode(value);
          return i;
        } catch (CodecException e) {
          failure = e;
        }
      }
    }
    throw failure;
  }

  @Override
  public byte[] toBinary(Object value) {
    String manifest = manifest(value);
    if (manifest.equals(UNCHECKED)) {
      String id = Long.toString(lastId.incrementAndGet());
      unchecked.put(id, value);
      return id.getBytes(UTF_8);
    }
    if (manifest.startsWith(REPLY)) {
      return reply(manifest).encode(value);
    }
    // The codec omits the reply reference, which Pekko's optional equality check requires.
    C message = contract.protocol().cast(value);
    ActorRef<?> replyTo = contract.operationOf(message).replyTo(message);
    byte[] path = (replyTo == null ? "" : references.format(replyTo)).getBytes(UTF_8);
    ByteBuf encoded =
        request(manifest)
            .encodeRequest(message, UnpooledByteBufAllocator.DEFAULT, Integer.MAX_VALUE);
    try {
      return ByteBuffer.allocate(Integer.BYTES + path.length + encoded.readableBytes())
          .putInt(path.length)
          .put(path)
          .put(encoded.nioBuffer())
          .array();
    } finally {
      encoded.release();
    }
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    if (manifest.equals(UNCHECKED)) {
      return requireNonNull(unchecked.remove(new String(bytes, UTF_8)));
    }
    if (manifest.startsWith(REPLY)) {
      return reply(manifest).decode(bytes);
    }
    ByteBuffer payload = ByteBuffer.wrap(bytes);
    byte[] path = new byte[payload.getInt()];
    payload.get(path);
    ActorRef<?> replyTo = path.length == 0 ? null : references.resolve(new String(path, UTF_8));
    return request(manifest)
        .decodeRequest(Unpooled.wrappedBuffer(payload), replyTo, Source.empty());
  }

  private ValueCodec reply(String manifest) {
    return replies.get(Integer.parseInt(manifest.substring(REPLY.length()))).codec();
  }

  private OperationCodec<C> request(String manifest) {
    return requireNonNull(requests.get(manifest.substring(REQUEST.length())));
  }

  /** The text form of the actor references of one system. */
  private record LocalReferences(ExtendedActorSystem system) implements ReferenceText {

    @Override
    public void prepare(Shape.Reference shape) {}

    @Override
    public String write(Shape.Reference shape, ActorRef<?> reference) {
      return format(reference);
    }

    @Override
    public ActorRef<?> read(Shape.Reference shape, String text) {
      return resolve(text);
    }

    String format(ActorRef<?> reference) {
      return resolver().toSerializationFormat(reference);
    }

    ActorRef<?> resolve(String text) {
      return resolver().resolveActorRef(text);
    }

    private ActorRefResolver resolver() {
      return ActorRefResolver.get(Adapter.toTyped(system));
    }
  }
}
