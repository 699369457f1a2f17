package io.actormesh.runtime.durable.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.AcceptedChange;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.SchemaStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class SchemaHistoryTest {
  record Pay(String id, long amount, ActorRef<String> replyTo) {}

  interface Renamed {
    record Pay(String id, long cents, ActorRef<String> replyTo) {}
  }

  interface Extended {
    record Pay(String id, long cents, String note, ActorRef<String> replyTo) {}

    record Paid(long amount, long fee) {}
  }

  interface Narrowed {
    @AcceptedChange("account/paid.amount")
    record Pay(String id, long amount, ActorRef<String> replyTo) {}

    record Paid(int amount) {}
  }

  interface Other {
    record Paid(long amount, String note) {}
  }

  record Paid(long amount) {}

  @FormerName("account/Paid")
  record Moved(long cents) {}

  sealed interface Wallet {}

  record Credit(String id, long cents, ActorRef<String> replyTo) implements Wallet {}

  record Balance(String id, ActorRef<String> replyTo) implements Wallet {}

  record Credited(long cents, String note) {}

  record Funded(int cents, String source) {}

  record Invoiced(long cents, String customer, String address) {}

  private static final class Store implements SchemaStore {
    final Map<String, Map<String, List<String>>> schemas = new HashMap<>();
    final Set<String> reminders = new HashSet<>();

    @Override
    public Optional<List<String>> find(String service, String id) {
      return Optional.ofNullable(all(service).get(id));
    }

    @Override
    public Map<String, List<String>> all(String service) {
      return schemas.computeIfAbsent(service, any -> new HashMap<>());
    }

    @Override
    public void put(String service, String id, List<String> lines) {
      all(service).put(id, lines);
    }

    @Override
    public boolean hasReminder(String service, String messageType) {
      return reminders.contains(messageType);
    }
  }

  private final Store store = new Store();
  private boolean hasEntities = true;

  private List<SchemaHistory> read(String service, Class<?> message, Class<?> event) {
    List<StoredType> types = StoredType.of(service, List.of(event));
    Set<String> former = service.equals("account") ? Set.of() : Set.of("account");
    return ReleaseSchema.of(ServiceContract.of(service, message), types, types).stream()
        .map(schema -> SchemaHistory.read(store, schema, former))
        .toList();
  }

  private List<String> finish(List<SchemaHistory> histories) {
    List<String> problems =
        histories.stream().flatMap(each -> each.findProblems(hasEntities).stream()).toList();
    if (problems.isEmpty()) {
      histories.forEach(SchemaHistory::record);
    }
    return problems;
  }

  private List<String> deploy(Class<?> message, Class<?> event) {
    return finish(read("account", message, event));
  }

  @Test
  void rollbackStartsButANewReleaseMustReadWhatTheRevertedOneWrote() {
    assertThat(deploy(Pay.class, Paid.class)).isEmpty();
    assertThat(deploy(Pay.class, Extended.Paid.class)).isEmpty();

    assertThat(deploy(Pay.class, Paid.class)).isEmpty();
    assertThat(deploy(Renamed.Pay.class, Paid.class)).isEmpty();
    assertThat(deploy(Pay.class, Other.Paid.class)).singleElement().asString().contains(".fee");
  }

  @Test
  void releasesThatStartConcurrentlyAreBothRecorded() {
    List<SchemaHistory> one = read("account", Pay.class, Extended.Paid.class);
    List<SchemaHistory> other = read("account", Pay.class, Other.Paid.class);

    assertThat(finish(one)).isEmpty();
    assertThat(finish(other)).isEmpty();

    assertThat(deploy(Pay.class, Paid.class)).hasSize(2);
  }

  @Test
  void onlyMessagesWithPendingRemindersAreCompared() {
    assertThat(deploy(Pay.class, Paid.class)).isEmpty();
    store.reminders.add("account/pay");
    assertThat(deploy(Renamed.Pay.class, Paid.class))
        .singleElement()
        .asString()
        .contains("Reminders are pending", "@FormerName(\"amount\")");

    store.reminders.clear();
    assertThat(deploy(Renamed.Pay.class, Paid.class)).isEmpty();

    store.reminders.add("account/pay");
    assertThat(deploy(Extended.Pay.class, Paid.class)).isEmpty();
  }

  @Test
  void schemaWithoutDataIsForgottenUntilItsReleaseRunsAgain() {
    assertThat(deploy(Pay.class, Extended.Paid.class)).isEmpty();
    hasEntities = false;
    assertThat(deploy(Pay.class, Paid.class)).isEmpty();
    hasEntities = true;

    assertThat(read("account", Pay.class, Other.Paid.class).get(0).findProblems(true)).isEmpty();
    assertThat(deploy(Pay.class, Extended.Paid.class)).isEmpty();
    assertThat(deploy(Pay.class, Other.Paid.class)).hasSize(1);
  }

  @Test
  void messageCanAcceptAChangeOfAStoredType() {
    assertThat(deploy(Pay.class, Paid.class)).isEmpty();

    assertThat(deploy(Pay.class, Narrowed.Paid.class)).hasSize(1);
    assertThat(deploy(Narrowed.Pay.class, Narrowed.Paid.class)).isEmpty();
  }

  @Test
  void renamedServiceIsComparedWithItsFormerSchemas() {
    assertThat(deploy(Pay.class, Paid.class)).isEmpty();

    assertThat(finish(read("wallet", Pay.class, Moved.class)))
        .singleElement()
        .asString()
        .contains("account/paid.amount");
  }

  private boolean resemblesAccount(Class<?> message, Class<?> event, boolean hosted) {
    List<StoredType> types = StoredType.of("purse", List.of(event));
    return ReleaseSchema.of(ServiceContract.of("purse", message), types, types)
        .get(0)
        .resembles(store.all("account"), hosted);
  }

  @Test
  void serviceWithPartlyChangedTypesResemblesItsFormerSelf() {
    assertThat(deploy(Wallet.class, Credited.class)).isEmpty();

    assertThat(resemblesAccount(Wallet.class, Funded.class, false)).isTrue();
    assertThat(resemblesAccount(Credit.class, Funded.class, false)).isTrue();
    assertThat(resemblesAccount(Wallet.class, Paid.class, false)).isTrue();
    assertThat(resemblesAccount(Pay.class, Credited.class, false)).isTrue();
    assertThat(resemblesAccount(Wallet.class, Credited.class, true)).isTrue();
  }

  @Test
  void unrelatedServiceMayShareSomeNames() {
    assertThat(deploy(Wallet.class, Credited.class)).isEmpty();

    assertThat(resemblesAccount(Pay.class, Invoiced.class, false)).isFalse();
    assertThat(resemblesAccount(Balance.class, Paid.class, false)).isFalse();
    assertThat(resemblesAccount(Credit.class, Funded.class, true)).isFalse();
  }
}
