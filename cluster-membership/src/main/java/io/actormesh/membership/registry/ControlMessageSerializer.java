package io.actormesh.membership.registry;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.actormesh.membership.pekko.ControlJackson;
import java.io.NotSerializableException;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Serializes {@link ControlMessage}s as CBOR with Pekko's Jackson serializer. The manifest is the
 * class name. A renamed class keeps its original name on the wire, so that nodes of both releases
 * can communicate during a rolling update. The {@code manifests} section of the serializer's
 * configuration maps the current name of each such class to its wire name.
 */
public final class ControlMessageSerializer extends SerializerWithStringManifest {

  private final ControlJackson cbor;
  private final ClassLoader classLoader;
  private final Map<String, String> wireNames = new HashMap<>();
  private final Map<String, String> classNames = new HashMap<>();

  /**
   * Creates the serializer. Pekko calls this constructor with the serializer's name from
   * reference.conf.
   */
  public ControlMessageSerializer(ExtendedActorSystem system, String name) {
    this.cbor = new ControlJackson(system);
    this.classLoader = system.dynamicAccess().classLoader();
    Config manifests =
        system.settings().config().getConfig("pekko.serialization.jackson." + name + ".manifests");
    manifests
        .entrySet()
        .forEach(
            entry -> {
              String currentName = ConfigUtil.splitPath(entry.getKey()).get(0);
              String wireName = String.valueOf(entry.getValue().unwrapped());
              wireNames.put(currentName, wireName);
              classNames.put(wireName, currentName);
            });
  }

  @Override
  public int identifier() {
    return cbor.identifier();
  }

  @Override
  public String manifest(Object message) {
    return mapName(cbor.manifest(message), wireNames);
  }

  @Override
  public byte[] toBinary(Object message) {
    return cbor.toBinary(message);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    String name = mapName(manifest, classNames);
    if (!isControlMessage(name)) {
      throw new NotSerializableException(
          "Unknown control message type '" + manifest + "': this release does not support it");
    }
    return cbor.fromBinary(bytes, name);
  }

  /**
   * Maps a class name through the given table. A nested class without an entry is mapped through
   * its top-level class.
   */
  private static String mapName(String name, Map<String, String> names) {
    int end = names.containsKey(name) ? -1 : name.indexOf('$');
    String outer = end < 0 ? name : name.substring(0, end);
    String mapped = names.get(outer);
    return mapped == null ? name : mapped + name.substring(outer.length());
  }

  private boolean isControlMessage(String name) {
    try {
      return ControlMessage.class.isAssignableFrom(Class.forName(name, false, classLoader));
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
