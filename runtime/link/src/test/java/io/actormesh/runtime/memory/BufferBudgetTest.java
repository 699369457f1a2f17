package io.actormesh.runtime.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BufferBudgetTest {

  private static final int UNIT = BufferAccount.UNIT;
  private static final long SECOND = 1_000_000_000L;

  private long now;
  private final BufferBudget budget = new BufferBudget("buffers", 80 * UNIT, () -> now);
  private final List<String> evicted = new ArrayList<>();

  private BufferAccount openAccount(String name, int units) {
    BufferAccount account = budget.open(() -> evicted.add(name));
    account.add((long) units * UNIT);
    return account;
  }

  @Test
  void stalledAccountIsEvictedBeforeLargerActiveAccount() {
    var unusedStalled = openAccount("stalled", 20);
    BufferAccount fast = openAccount("fast", 50);
    now += 5 * SECOND;
    fast.add(-49L * UNIT);
    fast.add(49L * UNIT);
    fast.add(-UNIT);

    var unusedNew = openAccount("new", 20);

    assertThat(evicted).containsExactly("stalled");
    assertThat(budget.usage().used()).isEqualTo(69L * UNIT);
  }

  @Test
  void evictionFreesTheBuffersOfOpenClaimsBeforeItNotifiesTheOwner() {
    BufferAccount account = openAccount("stalled", 50);
    account.newClaim().releaseOnEviction(() -> evicted.add("open buffer"));
    BufferClaim finished = account.newClaim();
    finished.releaseOnEviction(() -> evicted.add("closed buffer"));
    finished.close();
    now += 5 * SECOND;

    var unused = openAccount("new", 40);

    assertThat(evicted).containsExactly("open buffer", "stalled");
  }

  @Test
  void tinyReleaseDoesNotCountAsProgress() {
    BufferAccount slow = openAccount("slow", 30);
    now += 5 * SECOND;
    slow.add(-1);

    var unused = openAccount("new", 60);

    assertThat(evicted).containsExactly("slow");
  }

  @Test
  void soleAccountMayExceedBudget() {
    assertThat(openAccount("only", 200).isClosed()).isFalse();
  }

  @Test
  void newAccountIsEvictedUntilEvictedBuffersAreFreed() {
    BufferAccount first = openAccount("first", 100);
    now += SECOND;
    var unusedSecond = openAccount("second", 50);
    var unusedThird = openAccount("third", 50);
    assertThat(evicted).containsExactly("first", "third");

    first.close();
    now += SECOND;
    var unusedFourth = openAccount("fourth", 50);

    assertThat(evicted).containsExactly("first", "third", "second");
  }

  @Test
  void pinnedAccountEvictsOthersAndIsRejectedIfStillOverBudget() {
    var unused = openAccount("stream", 60);

    assertThat(budget.openPinned().tryAdd(60L * UNIT)).isTrue();
    assertThat(budget.openPinned().tryAdd(60L * UNIT)).isFalse();

    assertThat(evicted).containsExactly("stream");
    assertThat(budget.usage().used()).isEqualTo(60L * UNIT);
  }

  @Test
  void closingAnAccountFreesItsClaims() {
    BufferAccount account = openAccount("connection", 0);
    BufferClaim claim = account.newClaim();
    claim.resize(10L * UNIT);

    account.close();
    claim.resize(20L * UNIT);

    assertThat(budget.usage().used()).isZero();
  }
}
