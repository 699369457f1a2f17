package io.actormesh.runtime.external;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The outcome of a DNS question.
 *
 * @param ttlSeconds the shortest TTL of the records that led to this outcome, including aliases
 * @param alias the name to query next, if the response ends with a CNAME that it does not resolve
 * @param errors the error of each server, or an empty list if one of them has answered
 * @param reachable whether any server has responded
 */
record DnsAnswer(
    List<DnsTarget> targets,
    long ttlSeconds,
    Optional<String> alias,
    List<String> errors,
    boolean reachable) {

  /** The TTL of an error, and of a negative answer without an SOA record. */
  static final long DEFAULT_TTL_SECONDS = 30;

  static DnsAnswer failed(List<String> errors, boolean reachable) {
    return new DnsAnswer(List.of(), DEFAULT_TTL_SECONDS, Optional.empty(), errors, reachable);
  }

  /** Returns this answer with a TTL of at most {@code seconds}. */
  DnsAnswer withMaxTtl(long seconds) {
    return new DnsAnswer(targets, Math.min(seconds, ttlSeconds), alias, errors, reachable);
  }

  /**
   * Reads a response.
   *
   * @param server the name of the server in error messages
   */
  static DnsAnswer read(String server, DnsQuestion question, DnsResponse response) {
    Optional<String> error = error(response);
    if (error.isPresent()) {
      return failed(List.of(server + " responded with " + error.get()), true);
    }
    List<DnsRawRecord> found = records(response, DnsSection.ANSWER, question.type());
    List<DnsRawRecord> aliases = records(response, DnsSection.ANSWER, DnsRecordType.CNAME);
    DnsAnswer answer;
    if (found.isEmpty()) {
      answer = negative(question, aliases, response);
    } else if (question.type().equals(DnsRecordType.SRV)) {
      answer = services(found, response);
    } else {
      answer =
          of(
              found.stream().map(each -> DnsTarget.of(host(each.name()), address(each))).toList(),
              minTtl(found));
    }
    return answer.withMaxTtl(minTtl(aliases));
  }

  private static DnsAnswer of(List<DnsTarget> targets, long ttlSeconds) {
    return new DnsAnswer(targets, ttlSeconds, Optional.empty(), List.of(), true);
  }

  private static Optional<String> error(DnsResponse response) {
    if (response.isTruncated()) {
      return Optional.of("a truncated answer");
    }
    if (response.code().equals(DnsResponseCode.NOERROR)) {
      return isReferral(response)
          ? Optional.of("a referral instead of an answer")
          : Optional.empty();
    }
    return response.code().equals(DnsResponseCode.NXDOMAIN)
        ? Optional.empty()
        : Optional.of(response.code().toString());
  }

  /**
   * Returns whether an empty response says nothing about the name: the server offers no recursion,
   * or it lists other name servers in place of an SOA record (RFC 2308, section 2.2).
   */
  private static boolean isReferral(DnsResponse response) {
    if (response.count(DnsSection.ANSWER) > 0 || response.isAuthoritativeAnswer()) {
      return false;
    }
    return !response.isRecursionAvailable()
        || (records(response, DnsSection.AUTHORITY, DnsRecordType.SOA).isEmpty()
            && !records(response, DnsSection.AUTHORITY, DnsRecordType.NS).isEmpty());
  }

  private static DnsAnswer negative(
      DnsQuestion question, List<DnsRawRecord> aliases, DnsResponse response) {
    List<DnsRawRecord> zones = records(response, DnsSection.AUTHORITY, DnsRecordType.SOA);
    if (!zones.isEmpty()) {
      // The last field of the SOA record limits the TTL of a negative answer (RFC 2308, section 5).
      ByteBuf soa = zones.get(0).content();
      long minimum = ttl(soa.getUnsignedInt(soa.writerIndex() - Integer.BYTES));
      return of(List.of(), Math.min(minimum, minTtl(zones)));
    }
    if (aliases.isEmpty() || response.code().equals(DnsResponseCode.NXDOMAIN)) {
      return of(List.of(), DEFAULT_TTL_SECONDS);
    }
    return new DnsAnswer(
        List.of(), minTtl(aliases), Optional.of(follow(question.name(), aliases)), List.of(), true);
  }

  /** Returns the end of a CNAME chain, whose records may be in any order or form a loop. */
  private static String follow(String start, List<DnsRawRecord> aliases) {
    String name = host(start);
    for (int i = 0; i < aliases.size(); i++) {
      name = owned(aliases, name).findFirst().map(each -> name(each.content())).orElse(name);
    }
    return name;
  }

  /** Reads SRV records (RFC 2782), with the addresses from the additional section. */
  private static DnsAnswer services(List<DnsRawRecord> found, DnsResponse response) {
    List<DnsRawRecord> additional =
        Stream.of(DnsRecordType.A, DnsRecordType.AAAA)
            .flatMap(type -> records(response, DnsSection.ADDITIONAL, type).stream())
            .toList();
    Stream.Builder<DnsTarget> targets = Stream.builder();
    long ttlSeconds = minTtl(found);
    for (DnsRawRecord record : found) {
      ByteBuf content = record.content().duplicate();
      int priority = content.readUnsignedShort();
      int weight = content.readUnsignedShort();
      int port = content.readUnsignedShort();
      String host = name(content);
      List<DnsRawRecord> addresses = owned(additional, host).toList();
      ttlSeconds = Math.min(ttlSeconds, minTtl(addresses));
      targets.add(
          new DnsTarget(
              host,
              addresses.stream().map(DnsAnswer::address).toList(),
              false,
              port,
              priority,
              weight));
    }
    return of(targets.build().toList(), ttlSeconds);
  }

  private static List<DnsRawRecord> records(
      DnsResponse response, DnsSection section, DnsRecordType type) {
    return IntStream.range(0, response.count(section))
        .<DnsRecord>mapToObj(i -> response.recordAt(section, i))
        .filter(record -> record.type().equals(type))
        .map(DnsRawRecord.class::cast)
        .toList();
  }

  private static Stream<DnsRawRecord> owned(List<DnsRawRecord> records, String owner) {
    String absolute = owner + ".";
    return records.stream().filter(record -> record.name().equalsIgnoreCase(absolute));
  }

  private static long minTtl(List<DnsRawRecord> records) {
    return records.stream().mapToLong(each -> ttl(each.timeToLive())).min().orElse(Long.MAX_VALUE);
  }

  /** Returns 0 for a TTL whose most significant bit is set (RFC 2181, section 8). */
  private static long ttl(long unsigned) {
    return unsigned > Integer.MAX_VALUE ? 0 : unsigned;
  }

  private static String address(DnsRawRecord record) {
    return NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(record.content()));
  }

  private static String name(ByteBuf content) {
    return host(DefaultDnsRecordDecoder.decodeName(content.duplicate()));
  }

  private static String host(String name) {
    return name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
  }
}
