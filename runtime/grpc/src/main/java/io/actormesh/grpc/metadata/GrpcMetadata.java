package io.actormesh.grpc.metadata;

import io.actormesh.runtime.grpc.GrpcHeaders;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The metadata of a gRPC request or response. As a component of a message that {@linkplain
 * io.actormesh.grpc.proto.ProtoService implements a method}, it receives the client's metadata.
 *
 * @param entries the values by lowercase name. The values of a name that ends with {@code -bin} are
 *     encoded in Base64
 */
public record GrpcMetadata(Map<String, List<String>> entries) {

  private static final GrpcMetadata EMPTY = new GrpcMetadata(Map.of());

  /**
   * Copies the entries.
   *
   * @throws IllegalArgumentException if a name is invalid or reserved, or a value is not printable
   *     ASCII
   */
  public GrpcMetadata {
    Map<String, List<String>> copy = new TreeMap<>();
    for (Map.Entry<String, List<String>> entry : entries.entrySet()) {
      if (!entry.getValue().stream()
          .allMatch(value -> GrpcHeaders.isMetadata(entry.getKey(), value))) {
        throw new IllegalArgumentException(
            "Invalid metadata entry '"
                + entry.getKey()
                + "' (expected: a lowercase name that gRPC, HTTP/2 and the mesh do not reserve, and printable ASCII values). For other values, use a name that ends with -bin and Base64");
      }
      copy.put(entry.getKey(), List.copyOf(entry.getValue()));
    }
    entries = Collections.unmodifiableMap(copy);
  }

  /** Returns metadata without entries. */
  public static GrpcMetadata empty() {
    return EMPTY;
  }

  /** Returns the last value of a name, as grpc-java does. */
  public Optional<String> get(String name) {
    return entries.getOrDefault(name.toLowerCase(Locale.ROOT), List.of()).stream()
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns a copy with one more value.
   *
   * @throws IllegalArgumentException if the name is invalid or reserved, or the value is not
   *     printable ASCII
   */
  public GrpcMetadata with(String name, String value) {
    Map<String, List<String>> all = new TreeMap<>(entries);
    all.merge(
        name.toLowerCase(Locale.ROOT),
        List.of(value),
        (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
    return new GrpcMetadata(all);
  }

  /**
   * Returns the metadata among the given headers.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static GrpcMetadata ofFields(Stream<Map.Entry<String, String>> fields) {
    return new GrpcMetadata(
        fields
            .filter(field -> GrpcHeaders.isMetadata(field.getKey(), field.getValue()))
            .collect(
                Collectors.groupingBy(
                    Map.Entry::getKey,
                    Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
  }

  /**
   * Returns a header for each value.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<Map.Entry<String, String>> fields() {
    return entries.entrySet().stream()
        .flatMap(entry -> entry.getValue().stream().map(value -> Map.entry(entry.getKey(), value)))
        .toList();
  }

  /** Returns only the names, because the values can be credentials. */
  @Override
  public String toString() {
    return "GrpcMetadata" + entries.keySet();
  }
}
