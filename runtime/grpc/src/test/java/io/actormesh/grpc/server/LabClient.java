package io.actormesh.grpc.server;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import io.actormesh.grpc.schema.ServiceSchema;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.node.MeshNode;
import io.grpc.CallOptions;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A grpc-java client of {@link Lab} whose requests are written in protobuf's text format. */
final class LabClient implements AutoCloseable {

  private static final MethodDescriptor.Marshaller<byte[]> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] value) {
          return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
          try {
            return stream.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  final ManagedChannel channel;
  private final FileDescriptor file;
  private final Set<Call> open = ConcurrentHashMap.newKeySet();

  LabClient(MeshNode node) throws Exception {
    this(node, InsecureChannelCredentials.create());
  }

  LabClient(MeshNode node, ChannelCredentials credentials) throws Exception {
    int port = node.httpPort().orElseThrow();
    channel = Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials).build();
    ServiceSchema<?> schema = ServiceSchema.of(ExposedService.of(Lab.CONTRACT));
    file =
        FileDescriptor.buildFrom(
            FileDescriptorProto.parseFrom(schema.fileDescriptors().get(schema.fileName())),
            new FileDescriptor[] {EmptyProto.getDescriptor()});
  }

  /** Makes a call with one request, and waits for its end. */
  Call call(String method, String request, String... metadata) throws Exception {
    return start(method, CallOptions.DEFAULT, metadata).send(request).finish();
  }

  /** Starts a call to a method of {@link Lab}, or to a method with the given full name. */
  Call start(String method, CallOptions options, String... metadata) {
    Metadata headers = new Metadata();
    for (int i = 0; i < metadata.length; i += 2) {
      headers.put(key(metadata[i]), metadata[i + 1]);
    }
    return start(method, options, headers);
  }

  Call start(String method, CallOptions options, Metadata headers) {
    return new Call(method, options, headers);
  }

  private static Metadata.Key<String> key(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  /** Cancels the calls whose status has not arrived. */
  void cancelOpenCalls() {
    open.forEach(call -> call.grpc.cancel("The test has ended", null));
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }

  /** One call. It reads no replies until {@link #read} or {@link #finish} is called. */
  final class Call extends ClientCall.Listener<byte[]> {
    final ClientCall<byte[], byte[]> grpc;
    final List<String> replies = new CopyOnWriteArrayList<>();
    final CompletableFuture<Status> closed = new CompletableFuture<>();
    private final Metadata metadata = new Metadata();
    private final String method;

    Call(String method, CallOptions options, Metadata headers) {
      this.method = method.substring(method.indexOf('/') + 1);
      this.grpc =
          channel.newCall(
              MethodDescriptor.newBuilder(BYTES, BYTES)
                  .setType(MethodDescriptor.MethodType.UNKNOWN)
                  .setFullMethodName(method.contains("/") ? method : "lab.v1.Lab/" + method)
                  .build(),
              options);
      open.add(this);
      grpc.start(this, headers);
    }

    Call send(String text) throws IOException {
      return send(encode(text).toByteArray());
    }

    ByteString encode(String text) throws IOException {
      DynamicMessage.Builder message =
          DynamicMessage.newBuilder(
              file.getServices().get(0).findMethodByName(method).getInputType());
      TextFormat.merge(text, message);
      return message.build().toByteString();
    }

    Call send(byte[] message) {
      grpc.sendMessage(message);
      return this;
    }

    Call halfClose() {
      grpc.halfClose();
      return this;
    }

    Call read() {
      grpc.request(Integer.MAX_VALUE);
      return this;
    }

    Call finish() throws Exception {
      halfClose().read().status();
      return this;
    }

    Status status() throws Exception {
      return closed.get(30, SECONDS);
    }

    Status.Code code() throws Exception {
      return status().getCode();
    }

    /** Returns the value of a response header or trailer, or an empty string. */
    String metadata(String name) {
      String value = metadata.get(key(name));
      return value == null ? "" : value;
    }

    @Override
    public void onHeaders(Metadata headers) {
      metadata.merge(headers);
    }

    @Override
    public void onMessage(byte[] message) {
      try {
        replies.add(StringValue.parseFrom(message).getValue().strip());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      metadata.merge(trailers);
      open.remove(this);
      closed.complete(status);
    }
  }
}
