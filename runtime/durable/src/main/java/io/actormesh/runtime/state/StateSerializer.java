package io.actormesh.runtime.state;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.io.NotSerializableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.serialization.SerializerWithStringManifest;
import org.jspecify.annotations.Nullable;

/**
 * Serializes events and states for Pekko Persistence. A manifest such as {@code 1/cart/event}
 * consists of the format version, the service and the declared type. No class is ever looked up by
 * a name from the database. Thread-safe.
 */
public final class StateSerializer extends SerializerWithStringManifest {

  /** Pekko stores this id with each value, so it must never change. */
  public static final int IDENTIFIER = 7_355_026;

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(StateSerializer.class);

  /** The current format version. Values are encoded as CBOR, like messages between nodes. */
  private static final String VERSION = "1/";

  /** A value that has been serialized already. Pekko accepts only objects that it can serialize. */
  @SuppressWarnings("ArrayRecordComponent") // The bytes are only passed on, and never compared.
  public record Serialized(String manifest, byte[] bytes) {}

  private record Stored(String manifest, String service, Class<?> type, StoredCodec codec) {
    boolean isSubtypeOf(Stored other) {
      return service.equals(other.service)
          && type != other.type
          && other.type.isAssignableFrom(type);
    }
  }

  private final Map<String, Stored> byManifest = new TreeMap<>();
  private final Map<String, Stored> byFormerManifest = new HashMap<>();
  private final IgnoredFields ignored = new IgnoredFields();

  /** The subtypes of the stored types, which another release may have declared on their own. */
  private final Map<String, Stored> bySubtypeManifest = new HashMap<>();

  private final Set<String> reportedSubtypes = ConcurrentHashMap.newKeySet();

  /**
   * The stored types that match each class. There can be several, because different services can
   * store the same class.
   */
  private final Map<Class<?>, List<Stored>> byClass = new ConcurrentHashMap<>();

  /** Creates a serializer for values of these types. */
  public StateSerializer(List<StoredType> types) {
    for (StoredType type : types) {
      Class<?> raw = type.shape().rawType();
      String manifest = VERSION + type.service() + "/" + type.name();
      Stored stored = new Stored(manifest, type.service(), raw, new StoredCodec(type.shape()));
      byManifest.put(manifest, stored);
      FormerNames.qualified(type.service(), raw)
          .forEach(name -> byFormerManifest.put(VERSION + name, stored));
      if (type.shape() instanceof UnionShape union) {
        union.members().forEach(member -> addSubtype(type.service(), member));
      }
    }
  }

  private void addSubtype(String service, UnionShape.Member member) {
    Class<?> raw = member.shape().rawType();
    String manifest = VERSION + service + "/" + member.name();
    Stored stored = new Stored(manifest, service, raw, new StoredCodec(member.shape()));
    bySubtypeManifest.put(manifest, stored);
    FormerNames.qualified(service, raw)
        .forEach(name -> bySubtypeManifest.putIfAbsent(VERSION + name, stored));
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object value) {
    return value instanceof Serialized ready ? ready.manifest() : stored(value).manifest();
  }

  @Override
  public byte[] toBinary(Object value) {
    if (value instanceof Serialized ready) {
      return ready.bytes();
    }
    try {
      return stored(value).codec().encode(value);
    } catch (CodecException e) {
      throw new IllegalArgumentException(
          "Failed to serialize "
              + value.getClass().getSimpleName()
              + " for storage: "
              + e.getMessage(),
          e);
    }
  }

  private Stored stored(Object value) {
    List<Stored> candidates = byClass.computeIfAbsent(value.getClass(), this::find);
    if (candidates.size() > 1) {
      String service = StoringService.current();
      for (Stored candidate : candidates) {
        if (candidate.service().equals(service)) {
          return candidate;
        }
      }
    }
    return candidates.get(0);
  }

  private List<Stored> find(Class<?> type) {
    List<Stored> found =
        byManifest.values().stream().filter(each -> each.type().isAssignableFrom(type)).toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          type.getName() + " is not a stored type. Add it to Placement.keyed(...).storing(...)");
    }
    // A record that is declared beside its interface keeps its own manifest, which the release
    // without the interface can read.
    return found.stream()
        .filter(each -> found.stream().noneMatch(other -> other.isSubtypeOf(each)))
        .toList();
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    return fromBinary(bytes, manifest, new Drift());
  }

  /** Deserializes a value, and records how its writer's types differ from the current ones. */
  public Object fromBinary(byte[] bytes, String manifest, Drift drift)
      throws NotSerializableException {
    if (manifest.equals(DeletionMarker.MANIFEST)) {
      return DeletionMarker.DELETED;
    }
    try {
      Object value = codec(manifest).decode(bytes, drift);
      if (drift.hasUnknownFields()) {
        ignored.put(value, drift.ignoredFields());
      }
      return value;
    } catch (CodecException e) {
      throw new NotSerializableException(
          "Failed to deserialize a value stored as '" + manifest + "': " + e.getMessage());
    }
  }

  /** Returns the stored fields that this serializer has skipped when it created an object. */
  public List<String> ignoredFieldsOf(Object value) {
    return ignored.get(value);
  }

  /** Returns the codec of the type with this manifest, which may be a former one. */
  public Optional<StoredCodec> findCodec(String manifest) {
    return Optional.ofNullable(declared(manifest))
        .or(() -> Optional.ofNullable(bySubtypeManifest.get(manifest)))
        .map(Stored::codec);
  }

  private @Nullable Stored declared(String manifest) {
    return byManifest.getOrDefault(manifest, byFormerManifest.get(manifest));
  }

  private @Nullable Stored undeclaredSubtype(String manifest) {
    Stored subtype = bySubtypeManifest.get(manifest);
    if (subtype != null && reportedSubtypes.add(manifest)) {
      LOG.warn(
          "Values are stored as '{}', but this release stores {} under the name of its interface. A"
              + " release without the interface cannot read that after a rollback. Add {}.class to"
              + " Placement.keyed(...).storing(...).",
          manifest,
          subtype.type().getName(),
          subtype.type().getSimpleName());
    }
    return subtype;
  }

  /** Converts a stored value to JSON. */
  public String toJson(byte[] bytes, String manifest) throws NotSerializableException {
    return manifest.equals(DeletionMarker.MANIFEST)
        ? "{}"
        : codec(manifest).toJson(fromBinary(bytes, manifest, Drift.allowingUnknownFields()));
  }

  private StoredCodec codec(String manifest) throws NotSerializableException {
    Stored declared = declared(manifest);
    Stored stored = declared != null ? declared : undeclaredSubtype(manifest);
    if (stored == null) {
      throw new NotSerializableException(
          "Unknown stored type '"
              + manifest
              + "' (expected: one of "
              + byManifest.keySet()
              + "). If the type or its service was renamed, annotate the type with @FormerName(\""
              + manifest.substring(manifest.indexOf('/') + 1)
              + "\"). If it is an interface that one of its records has replaced, keep it in"
              + " Placement.keyed(...).storing(...)");
    }
    return stored.codec();
  }
}
