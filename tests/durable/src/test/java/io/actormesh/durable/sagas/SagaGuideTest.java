package io.actormesh.durable.sagas;

import static io.actormesh.durable.sagas.BookingSaga.WALLETS;
import static io.actormesh.fixtures.Wallet.book;
import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.durable.sagas.Booking.Changed;
import io.actormesh.durable.sagas.Booking.Place;
import io.actormesh.durable.sagas.Booking.Stage;
import io.actormesh.fixtures.Wallet;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.EventHandler;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.ModuleFiles;
import io.actormesh.testkit.EachNode;
import io.actormesh.testkit.MeshCluster;
import io.actormesh.testkit.MeshTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the code of docs/how-to/sagas.md. Every event is delivered twice. */
@MeshTest(nodes = 1)
class SagaGuideTest {
  private static final Set<String> DELIVERED = ConcurrentHashMap.newKeySet();

  /** The stages that the handler awaits before it handles the events of a booking, by ID. */
  private static final Map<String, CompletableFuture<Done>> GATES = new ConcurrentHashMap<>();

  private long startNanos;

  @EachNode
  static void describe(MeshNodeBuilder node) {
    EventHandler<Changed> saga =
        (event, clients) ->
            GATES
                .getOrDefault(event.key(), completedFuture(Done.done()))
                .thenCompose(open -> sagaOf(event.key()).handle(event, clients))
                .thenRun(
                    () -> {
                      if (DELIVERED.add(event.id())) {
                        throw new IllegalStateException("The first delivery fails");
                      }
                    });
    node.host(WALLETS, Wallet.placement(), id -> new Wallet(WALLETS, id, () -> {}));
    node.host(BookingEntity.ENTITY, Placement.keyed("id"))
        .consume(EventConsumer.fromNow("booking-saga", Booking.CONTRACT, Changed.class), saga);
  }

  private static BookingSaga sagaOf(String id) {
    return new BookingSaga(id.equals("late") ? Duration.ZERO : Duration.ofDays(7));
  }

  @BeforeEach
  void startTimer() {
    startNanos = System.nanoTime();
  }

  @AfterEach
  void printDuration(TestInfo test) {
    long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    System.out.println("RESULT " + test.getDisplayName() + " took " + millis + " ms");
  }

  @ParameterizedTest
  @CsvSource({"timely, 30, CONFIRMED, 70", "costly, 300, DECLINED, 100", "late, 30, REFUNDED, 100"})
  void bookingEndsWithTheRightBalance(
      String id, long cents, Stage end, long balance, MeshCluster mesh) {
    get(book(mesh.client(WALLETS), id, "top-up", 100));

    get(mesh.client(Booking.CONTRACT).<Stage>ask(replyTo -> new Place(id, id, cents, replyTo)));
    Stage request = end == Stage.CONFIRMED ? end : Stage.NEW;
    await().atMost(30, SECONDS).until(() -> get(BookingSaga.advance(mesh, id, request)) == end);
    mesh.awaitConsumers();

    assertThat(get(BookingSaga.advance(mesh, id, Stage.CONFIRMED))).isEqualTo(end);
    assertThat(get(book(mesh.client(WALLETS), id, "", 0))).isEqualTo(balance);
  }

  @ParameterizedTest
  @CsvSource({"early, 30, CONFIRMED, 70", "early-costly, 300, DECLINED, 100"})
  void confirmationThatPrecedesThePaymentIsStored(
      String id, long cents, Stage end, long balance, MeshCluster mesh) {
    CompletableFuture<Done> gate = new CompletableFuture<>();
    GATES.put(id, gate);
    get(book(mesh.client(WALLETS), id, "top-up", 100));
    get(mesh.client(Booking.CONTRACT).ask(Place::new, id, id, cents));

    Stage reply = get(BookingSaga.advance(mesh, id, Stage.CONFIRMED));
    gate.complete(Done.done());
    mesh.advance(Duration.ofDays(8));

    assertThat(balance(mesh, id)).isEqualTo(balance);
    assertThat(reply).isEqualTo(Stage.CONFIRMED_UNPAID);
    assertThat(get(BookingSaga.advance(mesh, id, Stage.NEW))).isEqualTo(end);
  }

  @Test
  void unconfirmedBookingIsRefundedAfterSevenDays(MeshCluster mesh) {
    get(book(mesh.client(WALLETS), "ann", "top-up", 100));
    get(mesh.client(Booking.CONTRACT).ask(Place::new, "b-1", "ann", 30L));

    mesh.advance(Duration.ofDays(6));
    assertThat(balance(mesh, "ann")).isEqualTo(70);

    mesh.advance(Duration.ofDays(1));
    assertThat(balance(mesh, "ann")).isEqualTo(100);
    assertThat(get(BookingSaga.advance(mesh, "b-1", Stage.CONFIRMED))).isEqualTo(Stage.REFUNDED);
  }

  private static long balance(MeshCluster mesh, String wallet) {
    return get(mesh.client(WALLETS).<Wallet.Statement>ask(r -> new Wallet.Show(wallet, r)))
        .balance();
  }

  @Test
  void pageShowsTheTestedCode() throws Exception {
    StringBuilder source = new StringBuilder();
    for (String name :
        List.of(
            "Booking",
            "BookingEntity",
            "BookingSaga",
            "SagaGuideTest",
            "Funds",
            "TransferSaga",
            "StepContract")) {
      source.append(
          Files.readString(
              ModuleFiles.path("src/test/java/io/actormesh/durable/sagas", name + ".java")));
    }
    String page = Files.readString(Path.of("../../docs/how-to/sagas.md"));

    assertThat(Pattern.compile("```java\n(.*?)```", Pattern.DOTALL).matcher(page).results())
        .map(block -> block.group(1).replaceAll("\\s", ""))
        .isNotEmpty()
        .allMatch(source.toString().replaceAll("\\s", "")::contains);
  }
}
