package io.actormesh.runtime.codec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.codec.wire.IncomingValues;
import io.actormesh.runtime.codec.wire.OutgoingValues;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.RequestGaps;
import io.actormesh.runtime.contract.SchemaCompatibility;
import io.actormesh.runtime.contract.SchemaGap;
import io.actormesh.runtime.contract.ServiceContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that a caller and a host find the same unknown values in a request. */
class UnknownValuesTest {

  sealed interface Before {
    record Close(String id) implements Before {}

    record Pay(long amount) implements Before {}

    record Move(long amount) implements Before {}

    record Split(long amount, long cents) implements Before {}

    record Remove(String legacy, String other) implements Before {}

    record Trace(String id) implements Before {}

    record Refund(long amount) implements Before {}

    record Open() implements Before {}

    record Order(
        List<Before.Line> lines,
        Map<UUID, Optional<Before.Line>> saved,
        Map<Before.Tier, int[]> limits,
        Before.Method method)
        implements Before {}

    record Line(String sku, List<Before.Line> parts) {}

    enum Tier {
      BASIC,
      PAID
    }

    sealed interface Method {}

    record Card(Before.Tier tier) implements Before.Method {}
  }

  sealed interface After {
    record Close(
        String id,
        boolean dryRun,
        double fee,
        @Nullable String note,
        Optional<Boolean> force,
        List<String> tags)
        implements After {}

    record Pay(long cents) implements After {}

    record Move(@FormerName("amount") long cents, long fee) implements After {}

    record Split(@FormerName("amount") long cents) implements After {}

    @JsonIgnoreProperties("legacy")
    record Remove() implements After {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Trace(String id, String hint) implements After {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Refund(long cents) implements After {}

    final class Open implements After {
      boolean confirm = true;
      Limit limit = new Limit(null);
    }

    record Limit(@Nullable String currency) {
      public Limit {
        currency = currency == null ? "EUR" : currency;
      }
    }

    record Order(
        List<After.Line> lines,
        Map<UUID, Optional<After.Line>> saved,
        Map<After.Tier, int[]> limits,
        After.Method method)
        implements After {}

    record Line(String sku, List<After.Line> parts, int discount) {}

    enum Tier {
      BASIC,
      @FormerName("PAID")
      PREMIUM,
      GOLD
    }

    sealed interface Method {}

    record Card(After.Tier tier) implements After.Method {}

    record Voucher() implements After.Method {}
  }

  private static final ServiceContract<Before> BEFORE = ServiceContract.of("bank", Before.class);
  private static final ServiceContract<After> AFTER = ServiceContract.of("bank", After.class);
  private static final After.Line PLAIN = new After.Line("a", List.of(), 0);
  private static final After.Line DISCOUNTED = new After.Line("a", List.of(), 5);
  private static final After.Card CARD = new After.Card(After.Tier.BASIC);

  @Test
  void addedFieldWithoutAValueIsNoObstacle() {
    assertKnown(new After.Close("a", false, 0, null, Optional.empty(), List.of()));
    assertKnown(new Before.Close("a"));
  }

  @Test
  void addedFieldWithAValueIsFound() {
    assertUnknown(new After.Close("a", true, 0, null, Optional.empty(), List.of()), "$.dryRun");
    assertUnknown(new After.Close("a", false, 1, null, Optional.empty(), List.of()), "$.fee");
    assertUnknown(new After.Close("a", false, 0, "", Optional.empty(), List.of()), "$.note");
    assertUnknown(new After.Close("a", false, 0, null, Optional.of(false), List.of()), "$.force");
    assertUnknown(new After.Close("a", false, 0, null, Optional.empty(), List.of("")), "$.tags");
  }

  @Test
  void renameWithoutAnAnnotationIsFoundInBothDirections() {
    assertUnknown(new After.Pay(500), "$.cents");
    assertUnknown(new Before.Pay(500), "$.amount");
  }

  @Test
  void aliasCoversOnlyItsOwnField() {
    assertKnown(new After.Move(500, 0));
    assertKnown(new Before.Move(500));
    assertUnknown(new After.Move(500, 1), "$.fee");
    assertUnknown(new Before.Split(1, 2), "$.amount");
  }

  @Test
  void eitherVersionCanDeclareAFieldDroppable() {
    assertKnown(new After.Trace("a", "hint"));
    assertUnknown(new Before.Remove("dropped", "kept"), "$.other");
  }

  @Test
  void ignoringAllUnknownFieldsDoesNotCoverARename() {
    assertUnknown(new After.Refund(500), "$.cents");
    assertUnknown(new Before.Refund(500), "$.amount");
  }

  @Test
  void valuesAreFoundAtAnyDepth() {
    After.Line nested = new After.Line("b", List.of(PLAIN, DISCOUNTED), 0);
    Map<UUID, Optional<After.Line>> saved = Map.of(new UUID(1, 2), Optional.of(DISCOUNTED));

    assertKnown(
        new After.Order(
            List.of(PLAIN, PLAIN),
            Map.of(new UUID(1, 2), Optional.of(PLAIN), new UUID(3, 4), Optional.empty()),
            Map.of(After.Tier.BASIC, new int[] {1, 2}),
            CARD));
    assertUnknown(
        new After.Order(List.of(nested), Map.of(), Map.of(), CARD), "$.lines[].parts[].discount");
    assertUnknown(new After.Order(List.of(), saved, Map.of(), CARD), "$.saved[].discount");
  }

  @Test
  void addedConstantsAndSubtypesAreFound() {
    assertUnknown(order(new After.Card(After.Tier.GOLD)), "GOLD at $.method.card.tier");
    assertUnknown(order(new After.Voucher()), "voucher at $.method");
    assertUnknown(
        new After.Order(List.of(), Map.of(), Map.of(After.Tier.GOLD, new int[1]), CARD),
        "GOLD at $.limits[]");
    assertKnown(new Before.Order(List.of(), Map.of(), Map.of(), new Before.Card(Before.Tier.PAID)));
  }

  @Test
  void callerComparesAFieldWithItsInitialValue() {
    After.Open open = new After.Open();
    assertThat(byCaller(AFTER, open, BEFORE.schema())).isEmpty();

    open.confirm = false;
    assertThat(byCaller(AFTER, open, BEFORE.schema())).contains("$.confirm");
  }

  @Test
  void hostDoesNotCheckACallerThatChecksItself() {
    String schema = AFTER.operationOf(new After.Open()).schema();
    String marked = RequestGaps.markChecked(schema);

    assertThat(IncomingValues.of(schema, BEFORE.schema(), "cbor")).isNotNull();
    assertThat(IncomingValues.of(marked, BEFORE.schema(), "cbor")).isNull();
    assertThat(SchemaCompatibility.findIncompatibility(BEFORE.schema(), marked)).isEmpty();
  }

  private static After.Order order(After.Method method) {
    return new After.Order(List.of(), Map.of(), Map.of(), method);
  }

  private static void assertKnown(Object message) {
    assertThat(findings(message)).containsOnly("");
  }

  private static void assertUnknown(Object message, String text) {
    assertThat(findings(message)).allSatisfy(each -> assertThat(each).contains(text + ","));
  }

  private static List<String> findings(Object message) {
    return message instanceof After after
        ? findings(AFTER, after, BEFORE.schema())
        : findings(BEFORE, (Before) message, AFTER.schema());
  }

  private static <C> List<String> findings(ServiceContract<C> caller, C message, String host) {
    return List.of(
        byCaller(caller, message, host),
        byHost(caller.operationOf(message), message, host, Codecs.cbor()),
        byHost(caller.operationOf(message), message, host, Codecs.kryo()));
  }

  private static <C> String byCaller(ServiceContract<C> caller, C message, String host) {
    Operation<C> operation = caller.operationOf(message);
    SchemaGap gap = RequestGaps.between(operation.schema(), host).message();
    UnknownValue unknown =
        gap == null
            ? null
            : OutgoingValues.findUnknown(gap, operation.message(), requireNonNull(message));
    return unknown == null ? "" : unknown.describe("The request", "the host");
  }

  private static <C> String byHost(
      Operation<C> operation, C message, String host, PayloadCodec codec) {
    IncomingValues values = IncomingValues.of(operation.schema(), host, codec.name());
    ByteBuf payload = codec.of(operation).encodeRequest(message, ByteBufAllocator.DEFAULT, 4096);
    try {
      return values == null ? "" : values.findProblem(ByteBufUtil.getBytes(payload)).orElse("");
    } finally {
      payload.release();
    }
  }
}
