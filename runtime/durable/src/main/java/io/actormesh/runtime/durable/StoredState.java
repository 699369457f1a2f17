package io.actormesh.runtime.durable;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.codec.stored.RoundTripWarnings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.state.StoredTypeBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.serialization.SerializerDetails;

/**
 * The persistence configuration of a node: the types that its entities store, and the state store.
 *
 * @param types the stored types, or an empty list if no service stores state
 * @param store the state store, or an empty value if no store is needed or the application has
 *     configured its own Pekko Persistence plugins
 * @param writesTypes whether the mesh's serializer writes the types; otherwise, it only reads
 *     values that it has written earlier
 */
public record StoredState(List<StoredType> types, Optional<StateStore> store, boolean writesTypes) {

  private static final String JOURNAL_PLUGIN_KEY = "pekko.persistence.journal.plugin";

  private static final String ADD_DEPENDENCY_FIX =
      "Add <dependency><groupId>io.actormesh</groupId><artifactId>actormesh-state</artifactId>"
          + "<version>(same version as actormesh-runtime)</version></dependency>";

  /**
   * Creates the persistence configuration of a node and adds any configuration errors to {@code
   * findings}.
   *
   * @param byService the types that the node stores or reads, by service name
   * @param hasViews whether the node declares a view, which needs the store even without stored
   *     types
   */
  public static StoredState of(
      Map<String, List<Class<?>>> byService,
      Function<String, List<TypeConversion>> conversions,
      boolean hasViews,
      NodeSettings settings,
      Config application,
      Findings findings) {

    boolean writesTypes = settings.state().usesMeshSerializer();
    boolean stores = byService.values().stream().anyMatch(all -> !all.isEmpty());
    List<StoredType> types = new ArrayList<>();
    for (Map.Entry<String, List<Class<?>>> service : byService.entrySet()) {
      List<TypeConversion> converted = conversions.apply(service.getKey());
      try {
        types.addAll(StoredType.of(service.getKey(), service.getValue(), converted));
      } catch (ContractException e) {
        if (!writesTypes) {
          service
              .getValue()
              .forEach(type -> types.addAll(ifReadable(service.getKey(), type, converted)));
          continue;
        }
        e.findings()
            .forEach(
                finding ->
                    findings.add(
                        Finding.error(
                            "types stored by " + service.getKey(),
                            finding.where(),
                            finding.problem(),
                            finding.fix())));
      }
    }
    boolean hasCustomJournal =
        application.hasPath(JOURNAL_PLUGIN_KEY)
            && !application.getString(JOURNAL_PLUGIN_KEY).isEmpty();

    if (hasCustomJournal
        && stores
        && !settings.state().embedded()
        && !settings.cluster().hasArbiter()) {
      findings.add(
          Finding.warning(
              "actormesh.state.url",
              "",
              "this setting is ignored, because " + JOURNAL_PLUGIN_KEY + " is set",
              "Remove one of them. See docs/coming-from-pekko.md#migrating-an-existing-journal"));
    }
    if ((!stores && !hasViews) || hasCustomJournal) {
      return new StoredState(types, Optional.empty(), writesTypes);
    }
    Optional<StateStore> store = ServiceLoader.load(StateStore.class).findFirst();
    check(store, settings, findings);
    return new StoredState(types, store, writesTypes);
  }

  /** The application's serializers can store types that the mesh could never have written. */
  private static List<StoredType> ifReadable(
      String service, Class<?> type, List<TypeConversion> conversions) {
    try {
      return StoredType.of(service, List.of(type), conversions);
    } catch (ContractException unsupported) {
      return List.of();
    }
  }

  private static void check(Optional<StateStore> store, NodeSettings settings, Findings findings) {
    if (store.isEmpty()) {
      findings.add(
          Finding.error(
              "actormesh.state",
              "",
              "a service stores state, but the actormesh-state module is not on the classpath",
              ADD_DEPENDENCY_FIX));
      return;
    }
    if (settings.profile() == NodeSettings.Profile.PROD && settings.state().embedded()) {
      findings.add(
          Finding.error(
              "actormesh.state.url",
              "",
              "is empty, but the prod profile does not allow the embedded database",
              "Set it (MESH_STATE_URL) to a database that all nodes share, such as"
                  + " jdbc:postgresql://db:5432/shop"));
    }
    findings.addAll(store.get().validate(settings.state()));
  }

  /** Returns the stored types of a service. */
  public List<StoredType> typesOf(String service) {
    return types.stream().filter(type -> type.service().equals(service)).toList();
  }

  /** Returns whether another service stores a class that this service stores. */
  public boolean sharesTypes(String service) {
    return typesOf(service).stream()
        .anyMatch(
            type ->
                types.stream()
                    .anyMatch(other -> !other.service().equals(service) && overlap(type, other)));
  }

  private static boolean overlap(StoredType a, StoredType b) {
    Class<?> first = a.shape().rawType();
    Class<?> second = b.shape().rawType();
    return first.isAssignableFrom(second) || second.isAssignableFrom(first);
  }

  /** Returns whether the state is stored in an embedded database, which other nodes cannot read. */
  public boolean isNodeLocal(NodeSettings settings) {
    return store.isPresent() && settings.state().embedded();
  }

  /** Returns the location of the stored state, without credentials. */
  public String describe(NodeSettings settings) {
    if (store.isEmpty()) {
      return types.isEmpty() ? "none" : JOURNAL_PLUGIN_KEY;
    }
    StateSettings state = settings.state();
    return state.embedded()
        ? "embedded H2 in " + state.directory().toAbsolutePath()
        : state.toString();
  }

  /** Returns the settings of the persistence plugins, which are empty if there is no store. */
  public Config persistenceConfig(NodeSettings settings) {
    return store
        .map(stateStore -> stateStore.persistenceConfig(settings.state()))
        .orElseGet(ConfigFactory::empty);
  }

  /** Returns the serializer of the stored types, or empty if there are none. */
  public Optional<SerializerDetails> serializer(ExtendedActorSystem system) {
    if (types.isEmpty()) {
      return Optional.empty();
    }
    List<Class<?>> classes = new ArrayList<>();
    if (writesTypes) {
      types.forEach(type -> classes.add(type.shape().rawType()));
      classes.add(StateSerializer.Serialized.class);
    }
    return Optional.of(
        SerializerDetails.create(
            "actormesh-state", new StoredTypeBinding(system, new StateSerializer(types)), classes));
  }

  /** Warns of the stored types whose values would not come back as they were written. */
  public void checkRoundTrips(Findings findings) {
    for (StoredType type : writesTypes ? types : List.<StoredType>of()) {
      RoundTripWarnings.ofStored(type.shape())
          .forEach(
              warning ->
                  findings.add(
                      Finding.warning(
                          type.service(), "storing", warning.problem(), warning.fix())));
    }
  }
}
