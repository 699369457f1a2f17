package io.actormesh.runtime.node.system;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.actormesh.membership.pekko.ControlJackson;
import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.runtime.config.ValueOrigin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps control messages on their serializers if the application binds one of their JDK supertypes,
 * such as {@code java.lang.Record}. Pekko chooses arbitrarily between bindings of unrelated
 * supertypes, but always prefers a binding of the exact class.
 */
final class ControlMessageBindings {

  private static final List<String> SUPERTYPES =
      List.of("java.lang.Record", "java.lang.Enum", "java.lang.Comparable", "java.io.Serializable");

  /**
   * The top-level classes that are or contain a {@link ControlMessage}. {@code
   * ApplicationSerializationTest} fails if one is missing.
   */
  private static final List<String> TOP_LEVEL_CLASSES =
      List.of(
          "io.actormesh.membership.lease.LeaseHeartbeat",
          "io.actormesh.membership.registry.Envelope",
          "io.actormesh.runtime.admin.DrainOrders",
          "io.actormesh.runtime.admin.FailureReports",
          "io.actormesh.runtime.admin.FiguresMessage",
          "io.actormesh.runtime.admin.TrafficHistories",
          "io.actormesh.runtime.admin.WeightOrders",
          "io.actormesh.runtime.client.evidence.EvidenceExchange",
          "io.actormesh.runtime.client.quota.QuotaExchange",
          "io.actormesh.runtime.controller.PolicyMessage",
          "io.actormesh.runtime.entity.EntityRequest",
          "io.actormesh.runtime.events.admin.ConsumerRequest",
          "io.actormesh.runtime.events.delivery.Nudge",
          "io.actormesh.runtime.durable.partition.PartitionPlace",
          "io.actormesh.runtime.durable.store.HistoryRequest",
          "io.actormesh.runtime.durable.store.StoreRequest",
          "io.actormesh.runtime.tap.TapMessage");

  private static final String INTRODUCTIONS = "io.actormesh.membership.formation.Introductions";

  private ControlMessageBindings() {}

  /** Returns a binding for each message class, or nothing if the application needs none. */
  static Config of(Config application) {
    boolean ambiguous =
        SUPERTYPES.stream()
            .map(ControlMessageBindings::key)
            .anyMatch(
                key ->
                    application.hasPath(key)
                        && !ValueOrigin.isReference(application.getValue(key)));
    if (!ambiguous) {
      return ConfigFactory.empty();
    }
    Map<String, String> bindings = new HashMap<>();
    controlMessages().forEach(type -> bindings.put(key(type.getName()), ControlJackson.BINDING));
    nest(INTRODUCTIONS)
        .filter(Class::isRecord)
        .forEach(type -> bindings.put(key(type.getName()), "jackson-cbor"));
    return ConfigFactory.parseMap(bindings, "actormesh control messages");
  }

  static Stream<Class<?>> controlMessages() {
    return TOP_LEVEL_CLASSES.stream()
        .flatMap(ControlMessageBindings::nest)
        .filter(type -> ControlMessage.class.isAssignableFrom(type) && !type.isInterface());
  }

  private static Stream<Class<?>> nest(String name) {
    try {
      ClassLoader loader = ControlMessageBindings.class.getClassLoader();
      return Stream.of(Class.forName(name, false, loader).getNestMembers());
    } catch (ClassNotFoundException optionalModule) {
      return Stream.empty();
    }
  }

  private static String key(String className) {
    return ConfigUtil.joinPath("pekko", "actor", "serialization-bindings", className);
  }
}
