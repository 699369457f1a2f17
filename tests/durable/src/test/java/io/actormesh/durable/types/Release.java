package io.actormesh.durable.types;

import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.codec.wire.IncomingValues;
import io.actormesh.runtime.codec.wire.OutgoingValues;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.RequestGaps;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The generated types of one release of an application. */
public final class Release {
  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);
  private static final int MAX_BYTES = 1 << 16;

  /** The methods that are generated with the types. */
  public interface Samples {
    /** Creates a root value with the changed field's value at the given index. */
    Object create(int value, int counter);

    /** Returns the text of the changed field, and that of all other fields. */
    List<String> describe(Object root);
  }

  private final Samples samples;
  private final Class<?> root;
  private final Operation<Object> send;
  private final StoredCodec stored;

  @SuppressWarnings("unchecked") // The protocol has no static type, because it is generated.
  Release(ClassLoader loader, String packageName) throws ReflectiveOperationException {
    String types = packageName + ".Types";
    samples = (Samples) loader.loadClass(types).getConstructor().newInstance();
    root = loader.loadClass(types + "$Root");
    Class<Object> protocol = (Class<Object>) loader.loadClass(types + "$Command");
    send = ServiceContract.of("shop", protocol).operation("send").orElseThrow();
    stored = new StoredCodec(StoredType.of("shop", List.of(root)).get(0).shape());
  }

  Samples samples() {
    return samples;
  }

  Class<?> root() {
    return root;
  }

  StoredCodec stored() {
    return stored;
  }

  boolean canUse(PayloadCodec codec, Release other) {
    return Codecs.suitsSchemas(codec.name(), send.schema(), other.send.schema());
  }

  Optional<String> findIncompatibility(Release other) {
    return SchemaCompatibility.findIncompatibility(send.schema(), other.send.schema());
  }

  /** Sends a value to another release in a request, and returns what that release receives. */
  Object request(Release receiver, PayloadCodec codec, Object value) {
    Object message = send.restore(new Object[] {value}, null, null);
    OperationCodec<Object> reader = codec.of(receiver.send);
    Object received =
        read(
            codec.of(send).encodeRequest(message, HEAP, MAX_BYTES),
            bytes -> reader.decodeRequest(bytes, null));
    return Optional.ofNullable(receiver.send.message().value(received, 0)).orElseThrow();
  }

  /** Returns whether the caller's check, and the host's for each codec, reject a request. */
  List<Boolean> rejections(Release receiver, Object value) {
    Object message = send.restore(new Object[] {value}, null, null);
    SchemaGap gap = RequestGaps.between(send.schema(), receiver.send.schema()).message();
    List<Boolean> rejected = new ArrayList<>();
    rejected.add(gap != null && OutgoingValues.findUnknown(gap, send.message(), message) != null);
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo())) {
      IncomingValues check = IncomingValues.of(send.schema(), receiver.send.schema(), codec.name());
      byte[] bytes =
          (byte[])
              read(codec.of(send).encodeRequest(message, HEAP, MAX_BYTES), ByteBufUtil::getBytes);
      rejected.add(check != null && check.findProblem(bytes).isPresent());
    }
    return rejected;
  }

  /** Sends a value to another release as a reply, and returns what that release receives. */
  Object reply(Release receiver, PayloadCodec codec, Object value) {
    return read(
        codec.of(send).encodeReply(value, HEAP, MAX_BYTES), codec.of(receiver.send)::decodeReply);
  }

  private static Object read(ByteBuf bytes, Function<ByteBuf, Object> reader) {
    try {
      return reader.apply(bytes);
    } finally {
      bytes.release();
    }
  }
}
