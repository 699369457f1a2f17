package io.actormesh.it.workloads;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.fixtures.Cart;
import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.CartLifetimes;
import io.actormesh.fixtures.Journal;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Carts of plain Pekko Persistence with snapshots, each of which must have one actor at a time.
 * Their calls have no idempotency key, so the clients never repeat an item.
 */
public final class CartWorkload extends Workload {

  private static final List<String> CARTS = IntStream.range(0, 16).mapToObj(i -> "c" + i).toList();
  private static final int CLIENTS = 2;

  public static final class Services implements Application {
    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      node.host(
              Cart.CONTRACT,
              Placement.keyed("cartId").storing(Cart.Event.class, Contents.class),
              cartId -> Cart.createWithLifecycleLog(cartId, System.out::println))
          .expose(Cart.CONTRACT);
    }
  }

  /** A request that adds one unit of a unique item. */
  record Addition(String cart, String item, boolean acknowledged) {}

  private final Set<Addition> additions = ConcurrentHashMap.newKeySet();
  private final AtomicInteger items = new AtomicInteger();

  public CartWorkload(Run run) {
    super(run);
  }

  @Override
  protected void start() {
    for (int i = 0; i < CLIENTS; i++) {
      addClient(Duration.ofSeconds(1), random -> add(CARTS.get(random.nextInt(CARTS.size()))));
    }
  }

  @CanIgnoreReturnValue
  private boolean add(String cart) throws Exception {
    String item = "i" + items.incrementAndGet();
    Map<String, Object> body = Map.of("cartId", cart, "item", item, "count", 1);
    boolean acknowledged = run.client().send("POST", "/cart/add-item", "", body).ok();
    additions.add(new Addition(cart, item, acknowledged));
    return acknowledged;
  }

  /** Keeps a node suspended until the others have taken over its carts. */
  @Override
  protected void during(Fault fault) throws Exception {
    if (fault == Fault.PAUSE) {
      awaitProgress();
    }
  }

  /** Waits until every cart has acknowledged another item. */
  @Override
  protected void awaitProgress() {
    CARTS.forEach(cart -> await("an item in cart " + cart, () -> add(cart)));
  }

  @Override
  protected void verify(Verdicts verdicts) {
    verdicts.verify(
        "A cart has each acknowledged item once, as it was written",
        () -> {
          List<String> violations = new ArrayList<>();
          for (String cart : CARTS) {
            Contents contents =
                run.client()
                    .sendUntilOk("POST", "/cart/show", "", Map.of("cartId", cart))
                    .as(Contents.class);
            violations.addAll(
                violations(
                    additions.stream().filter(each -> each.cart().equals(cart)).toList(),
                    contents));
          }
          return violations;
        });
    verdicts.check(
        "An entity has one writer at a time",
        () -> Journal.assertOneWriterAtATime(run.deployment().database().url(), "shop"));
    verdicts.check(
        "An entity never runs twice",
        () -> {
          CartLifetimes lifetimes = new CartLifetimes();
          for (JvmNode node : run.deployment().processes()) {
            lifetimes.addLog(node.log(), run.deployment().lostMillis(node.pid()));
          }
          lifetimes.assertNoOverlap();
        });
  }

  /** Compares the contents of one cart with its additions. */
  static List<String> violations(List<Addition> additions, Contents contents) {
    List<String> violations = new ArrayList<>();
    if (additions.stream().noneMatch(Addition::acknowledged)) {
      violations.add("No item was acknowledged");
    }
    additions.stream()
        .filter(each -> each.acknowledged() && !contents.items().containsKey(each.item()))
        .forEach(each -> violations.add(each + " is missing"));
    List<String> requested = additions.stream().map(Addition::item).toList();
    contents
        .items()
        .forEach(
            (item, count) -> {
              if (count != 1 || !requested.contains(item)) {
                violations.add(count + " units of " + item + " were not requested");
              }
            });
    if (contents.changes() != contents.items().size()) {
      violations.add(contents.changes() + " changes added " + contents.items().size() + " items");
    }
    return violations;
  }
}
