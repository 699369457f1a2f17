package io.actormesh.runtime.external;

import static io.netty.handler.codec.dns.DnsSection.ADDITIONAL;
import static io.netty.handler.codec.dns.DnsSection.ANSWER;
import static io.netty.handler.codec.dns.DnsSection.AUTHORITY;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.LoadedSettings;
import io.actormesh.test.VirtualTime;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DefaultDnsResponse;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.util.NetUtil;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how DNS responses become instances, and how long they are cached. */
class DnsSourceTest {

  private static final String SRV = "SRV _api._tcp.shop";

  private final VirtualTime time = new VirtualTime();

  /** The responses by record type and name. Any other question gets an empty answer. */
  private final Map<String, DnsResponse> responses = new HashMap<>();

  private final List<DnsResponse> allocated = new ArrayList<>();
  private int queries;

  @AfterEach
  void release() {
    allocated.forEach(DnsResponse::release);
  }

  @Test
  void aliasLimitsTheTtl() {
    responses.put(
        "A shop",
        answer(record("shop", DnsRecordType.CNAME, 1, name("old")), a("old", 3600, "192.0.2.1")));

    assertCachedFor(1, "");
  }

  @Test
  void negativeAnswerForTheOtherAddressFamilyLimitsTheTtl() {
    responses.put("A shop", answer(a("shop", 3600, "192.0.2.1")));
    responses.put("AAAA shop", answer().addRecord(AUTHORITY, soa(600, 100)));

    assertCachedFor(100, "");
  }

  @Test
  void errorForTheOtherAddressFamilyLimitsTheTtl() {
    responses.put("A shop", answer().setCode(DnsResponseCode.SERVFAIL));
    responses.put("AAAA shop", answer(record("shop", DnsRecordType.AAAA, 3600, ip("2001:db8::1"))));

    assertCachedFor(30, "");
  }

  @Test
  void addressOfAServiceTargetLimitsTheTtl() {
    responses.put(
        SRV, answer(srv(0, 0, "a"), srv(0, 0, "b")).addRecord(ADDITIONAL, a("a", 7, "192.0.2.1")));
    responses.put("A b", answer(a("b", 9, "192.0.2.2")));
    assertCachedFor(7, "port-name = api");

    responses.put("A b", answer(a("b", 3, "192.0.2.2")));
    assertCachedFor(3, "port-name = api");
  }

  @Test
  void ttlWithTheSignBitIsZero() {
    responses.put("A shop", answer(a("shop", 0xFFFF_FFFFL, "192.0.2.1")));
    DnsSource source = source("");
    lookUp(source);

    responses.put("A shop", answer(a("shop", 5, "192.0.2.2")));

    assertThat(lookUp(source)).containsExactly("192.0.2.2 weight 1");
  }

  @Test
  void emptyResultIsNotCached() {
    responses.put("A shop", answer().addRecord(AUTHORITY, soa(600, 600)));
    DnsSource source = source("");
    assertThat(lookUp(source)).isEmpty();

    responses.put("A shop", answer(a("shop", 5, "192.0.2.1")));

    assertThat(lookUp(source)).hasSize(1);
  }

  @Test
  void referralsAndTruncatedAnswersAreErrors() {
    DnsSource source = source("");
    responses.put("A shop", newResponse());
    assertThatThrownBy(() -> lookUp(source)).hasMessageContaining("referral");

    DnsResponse recursive = newResponse().setRecursionAvailable(true);
    responses.put("A shop", recursive);
    assertThat(lookUp(source)).isEmpty();
    recursive.addRecord(AUTHORITY, record("shop", DnsRecordType.NS, 5, name("ns")));
    assertThatThrownBy(() -> lookUp(source)).hasMessageContaining("referral");

    responses.put("A shop", answer(a("shop", 5, "192.0.2.1")).setTruncated(true));
    assertThatThrownBy(() -> lookUp(source)).hasMessageContaining("truncated");
  }

  @Test
  void rootTargetEndsTheSearchWithoutInstances() {
    responses.put(SRV, answer(srv(0, 0, "")));
    responses.put(SRV + ".search", answer(srv(0, 0, "a")));

    assertThat(lookUp(source("port-name = api"))).isEmpty();
  }

  @Test
  void addressesShareTheWeightOfTheirRecord() {
    responses.put(
        SRV,
        answer(srv(1, 60, "a"), srv(1, 20, "b"))
            .addRecord(ADDITIONAL, a("A", 5, "192.0.2.1"))
            .addRecord(ADDITIONAL, a("a", 5, "192.0.2.2")));

    assertThat(lookUp(source("port-name = api")))
        .containsExactly("192.0.2.1 weight 3", "192.0.2.2 weight 3", "b weight 2");
  }

  @Test
  void instancesAreRankedByPriorityAndThenByZeroWeight() {
    responses.put(
        SRV,
        answer(
            srv(2, 50, "d"), srv(2, 50, "e"), srv(1, 0, "c"), srv(1, 65535, "a"), srv(1, 1, "b")));
    DnsSource source = source("port-name = api");

    assertThat(lookUp(source))
        .containsExactly("a weight 1000", "b weight 1", "c weight 1", "d weight 1", "e weight 1");
    assertThat(source.lookUp().toCompletableFuture().join())
        .map(ExternalInstance::tier)
        .containsExactly(2, 2, 3, 4, 4);
  }

  @Test
  void failedQueryForOneTargetKeepsItsAddressWhileOthersChange() {
    responses.put(SRV, answer(srv(0, 0, "a"), srv(0, 0, "b")));
    responses.put("A a", answer(a("a", 0, "192.0.2.1")));
    responses.put("A b", answer(a("b", 0, "192.0.2.2")));
    DnsSource source = source("port-name = api");
    lookUp(source);

    responses.put("A a", answer().setCode(DnsResponseCode.SERVFAIL));
    responses.put("A b", answer(a("b", 0, "192.0.2.3")));

    assertThat(lookUp(source)).containsExactly("192.0.2.1 weight 1", "192.0.2.3 weight 1");
    assertThat(source.lookUp().toCompletableFuture().join())
        .map(ExternalInstance::hostName)
        .containsExactly("a", "b");
  }

  private void assertCachedFor(int seconds, String settings) {
    DnsSource source = source(settings);
    assertThat(lookUp(source)).isNotEmpty();
    queries = 0;
    time.advance(Duration.ofSeconds(seconds).minusMillis(1));
    lookUp(source);
    assertThat(queries).isZero();
    time.advance(Duration.ofMillis(1));
    lookUp(source);
    assertThat(queries).isPositive();
  }

  private DnsSource source(String settings) {
    return new DnsSource(
        question -> {
          queries++;
          DnsResponse response =
              responses.getOrDefault(question.type().name() + " " + question.name(), answer());
          return CompletableFuture.completedFuture(DnsAnswer.read("server", question, response));
        },
        new ResolverSettings(List.of(), List.of("search"), 0, Duration.ZERO, Duration.ofDays(1)),
        LoadedSettings.load(
                ConfigFactory.parseString(
                        "actormesh.external.shop { discovery = dns\n" + settings + " }")
                    .withFallback(ConfigFactory.load()),
                Map.of(),
                new Findings())
            .features()
            .external()
            .of("shop"),
        time);
  }

  private static List<String> lookUp(DnsSource source) {
    return source.lookUp().toCompletableFuture().join().stream()
        .map(each -> each.address().host() + " weight " + each.weight())
        .toList();
  }

  private DnsResponse newResponse() {
    DnsResponse response = new DefaultDnsResponse(0);
    allocated.add(response);
    return response;
  }

  private DnsResponse answer(DnsRecord... records) {
    DnsResponse response = newResponse().setAuthoritativeAnswer(true);
    for (DnsRecord record : records) {
      response.addRecord(ANSWER, record);
    }
    return response;
  }

  private static DnsRecord a(String owner, long ttl, String address) {
    return record(owner, DnsRecordType.A, ttl, ip(address));
  }

  private static DnsRecord srv(int priority, int weight, String target) {
    ByteBuf content = buffer().writeShort(priority).writeShort(weight).writeShort(80);
    return record("_api._tcp.shop", DnsRecordType.SRV, 3600, content.writeBytes(name(target)));
  }

  private static DnsRecord soa(long ttl, int minimum) {
    // Two root names and four other fields precede the minimum.
    return record("shop", DnsRecordType.SOA, ttl, buffer().writeZero(18).writeInt(minimum));
  }

  private static DnsRecord record(String owner, DnsRecordType type, long ttl, ByteBuf content) {
    return new DefaultDnsRawRecord(owner, type, ttl, content);
  }

  private static ByteBuf ip(String address) {
    return Unpooled.wrappedBuffer(NetUtil.createByteArrayFromIpAddressString(address));
  }

  private static ByteBuf name(String label) {
    return buffer().writeByte(label.length()).writeBytes(label.getBytes(US_ASCII)).writeByte(0);
  }

  private static ByteBuf buffer() {
    return Unpooled.wrappedBuffer(new byte[64]).clear();
  }
}
