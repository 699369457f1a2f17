package io.actormesh.runtime.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.HeaderDigest;
import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.RuleHeader;
import io.actormesh.runtime.call.UploadTimeout;
import io.actormesh.runtime.link.CallValues;
import io.actormesh.runtime.link.OperationKey;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the header of a call between clusters. */
class ClusterCallTest {

  @ParameterizedTest
  @CsvSource({",''", "request-1,''", ",ROLE_ADMIN", "request-1,ROLE_ADMIN"})
  void carriesLongEntriesRuleHeadersAndAuthorities(@Nullable String requestId, String authority) {
    Baggage baggage =
        Baggage.of(Map.of("token", "t".repeat(700)))
            .withRuleHeaders(
                Map.of(
                    "x-tier", new RuleHeader("gold", false),
                    "cookie", new RuleHeader(HeaderDigest.of("secret"), true)));
    ClusterCall call =
        new ClusterCall(
            new OperationKey("depot", "locate", "cbor", "", false),
            "orders",
            Duration.ofSeconds(1),
            Priority.NORMAL,
            1,
            null,
            null,
            CallValues.of(
                0,
                baggage,
                null,
                null,
                null,
                new InheritedValues(requestId, new Authorities(authority)),
                null),
            false);

    ByteBuf body = Unpooled.wrappedBuffer(call.encode(Unpooled.wrappedBuffer(new byte[] {7})));

    assertThat(ClusterCall.decode(body)).isEqualTo(call);
    assertThat(body.readByte()).isEqualTo((byte) 7);
  }

  @Test
  void uploadTimeoutFollowsTheAbsentOptionalFields() {
    CallValues values = CallValues.NONE.withUpload(new UploadTimeout(15, 1000, true));
    var key = new OperationKey("depot", "store", "cbor", "", false);
    var call =
        new ClusterCall(
            key, "orders", Duration.ofSeconds(1), Priority.NORMAL, 1, null, null, values, false);

    assertThat(ClusterCall.decode(Unpooled.wrappedBuffer(call.encode(Unpooled.EMPTY_BUFFER))))
        .isEqualTo(call);
  }

  @Test
  void oneWayCallOfADeliveryIsMarked() {
    var key = new OperationKey("depot", "note", "cbor", "", true);
    var call =
        new ClusterCall(
            key,
            "orders",
            Duration.ofSeconds(1),
            Priority.NORMAL,
            1,
            null,
            null,
            CallValues.NONE,
            true);

    assertThat(ClusterCall.decode(Unpooled.wrappedBuffer(call.encode(Unpooled.EMPTY_BUFFER))))
        .isEqualTo(call);
  }
}
