package io.actormesh.runtime.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessageFingerprintTest {

  sealed interface Command {}

  record Order(String id, Map<String, Set<Integer>> sizes, List<String> notes, BigDecimal total)
      implements Command {}

  /** A later version of {@link Order}, with reordered and added components. */
  record NewOrder(
      BigDecimal total,
      List<String> notes,
      int rank,
      Optional<Integer> tip,
      String coupon,
      Map<String, Set<Integer>> sizes,
      String id)
      implements Command {}

  record Pay(Method method) implements Command {}

  sealed interface Method {}

  record Card(String number) implements Method {}

  record Iban(String number) implements Method {}

  enum Voucher implements Method {
    SMALL,
    LARGE
  }

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("shop", Command.class);
  private static final Map<String, Set<Integer>> SIZES = Map.of("a", Set.of(1, 2), "b", Set.of(3));
  private static final Order ORDER = new Order("1", SIZES, List.of("x", "y"), BigDecimal.TEN);

  private static String hash(Command message) {
    MessageFingerprint fingerprint =
        new MessageFingerprint(CONTRACT.operationOf(message).message());
    return HexFormat.of().formatHex(fingerprint.of(message, "salt").toArray());
  }

  @Test
  void hashIsTheSameInEveryRelease() {
    assertThat(hash(ORDER)).isEqualTo("f31f319dd1002b6e3608d0ca85407083");
  }

  @Test
  void orderOfMapsAndSetsAndScaleOfDecimalsAreIrrelevant() {
    Map<String, Set<Integer>> sizes = new LinkedHashMap<>();
    sizes.put("b", Set.of(3));
    sizes.put("a", new LinkedHashSet<>(List.of(2, 1)));

    assertThat(hash(new Order("1", sizes, ORDER.notes(), new BigDecimal("10.00"))))
        .isEqualTo(hash(ORDER));
  }

  @Test
  void addedComponentChangesTheHashOnlyIfItIsSet() {
    assertThat(
            hash(new NewOrder(BigDecimal.TEN, ORDER.notes(), 0, Optional.empty(), "", SIZES, "1")))
        .isEqualTo(hash(ORDER));
    assertThat(hash(new NewOrder(BigDecimal.TEN, ORDER.notes(), 0, Optional.of(0), "", SIZES, "1")))
        .isNotEqualTo(hash(ORDER));
  }

  @Test
  void differentMessagesHaveDifferentHashes() {
    List<Command> messages =
        List.of(
            ORDER,
            new Order("1", SIZES, List.of("y", "x"), BigDecimal.TEN),
            new Order("1", SIZES, List.of("xy", ""), BigDecimal.TEN),
            new Order(
                "1", Map.of("a", Set.of(3), "b", Set.of(1, 2)), ORDER.notes(), BigDecimal.TEN),
            new Pay(new Card("1")),
            new Pay(new Iban("1")),
            new Pay(Voucher.SMALL),
            new Pay(Voucher.LARGE));

    assertThat(messages).map(MessageFingerprintTest::hash).doesNotHaveDuplicates();
  }
}
