package io.actormesh.runtime.external;

import io.actormesh.runtime.link.LinkLoops;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.AddressedEnvelope;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends a DNS question to one name server after another, until one has an answer. Pekko's resolver
 * cannot do this, because it reports every error code as an empty answer. Thread-safe.
 */
final class NameServers {

  record Question(String name, DnsRecordType type) {}

  /**
   * An address or a service record.
   *
   * @param address the IP address, or the target of an SRV record whose address the server has
   *     omitted
   * @param port the port of an SRV record, or 0
   */
  record Target(String host, String address, int port, long ttlSeconds) {}

  /**
   * The outcome of a question.
   *
   * @param errors the error of each server, or an empty list if one of them has answered
   * @param reachable whether any server has responded
   */
  record Answer(Question question, List<Target> targets, List<String> errors, boolean reachable) {}

  private final ResolverSettings settings;
  private final LinkLoops loops;

  /** The index of the server that is asked first, which is the last one that returned records. */
  private volatile int preferred;

  NameServers(ResolverSettings settings, LinkLoops loops) {
    this.settings = settings;
    this.loops = loops;
  }

  CompletableFuture<Answer> query(Question question) {
    return query(preferred, new Answer(question, List.of(), List.of(), false));
  }

  private CompletableFuture<Answer> query(int index, Answer before) {
    List<InetSocketAddress> servers = settings.servers();
    if (before.errors().size() == servers.size()) {
      return CompletableFuture.completedFuture(before);
    }
    return send(servers.get(index), before.question())
        .thenCompose(
            answer -> {
              if (!answer.targets().isEmpty()) {
                preferred = index;
              }
              return answer.errors().isEmpty()
                  ? CompletableFuture.completedFuture(answer)
                  : query(
                      (index + 1) % servers.size(),
                      new Answer(
                          before.question(),
                          List.of(),
                          Stream.concat(before.errors().stream(), answer.errors().stream())
                              .toList(),
                          before.reachable() || answer.reachable()));
            });
  }

  private CompletableFuture<Answer> send(InetSocketAddress server, Question question) {
    DefaultDnsQuestion message = new DefaultDnsQuestion(question.name(), question.type());
    // A socket per query gives each query a random source port.
    DnsNameResolver resolver = newResolver(server);
    CompletableFuture<AddressedEnvelope<DnsResponse, InetSocketAddress>> received =
        new CompletableFuture<>();
    var pending = resolver.query(server, message);
    pending.addListener(
        done -> {
          resolver.close();
          if (done.isSuccess()) {
            received.complete(pending.getNow());
          } else {
            received.completeExceptionally(done.cause());
          }
        });
    String name = NetUtil.toSocketAddressString(server);
    return received
        .thenApply(
            envelope -> {
              try {
                return read(name, question, envelope.content());
              } finally {
                envelope.release();
              }
            })
        .exceptionally(
            thrown ->
                new Answer(
                    question,
                    List.of(),
                    List.of(
                        name
                            + (DnsNameResolver.isTimeoutError(thrown)
                                ? " did not respond"
                                : " failed with " + thrown.getCause())),
                    false));
  }

  // The replacement of channelType is missing from the Netty 4.1 versions that some applications
  // use.
  @SuppressWarnings("deprecation")
  private DnsNameResolver newResolver(InetSocketAddress server) {
    return new DnsNameResolverBuilder(loops.next())
        .channelType(loops.datagramChannel())
        .socketChannelType(loops.channel())
        .nameServerProvider(new SingletonDnsServerAddressStreamProvider(server))
        .queryTimeoutMillis(settings.timeout().toMillis())
        .build();
  }

  private static Answer read(String server, Question question, DnsResponse response) {
    DnsResponseCode code = response.code();
    if (response.isTruncated()
        || !(code.equals(DnsResponseCode.NOERROR) || code.equals(DnsResponseCode.NXDOMAIN))) {
      return new Answer(
          question,
          List.of(),
          List.of(
              server + " responded with " + (response.isTruncated() ? "a truncated answer" : code)),
          true);
    }
    Map<String, List<Target>> additional =
        Stream.of(DnsRecordType.A, DnsRecordType.AAAA)
            .flatMap(type -> records(response, DnsSection.ADDITIONAL, type))
            .map(NameServers::address)
            .collect(Collectors.groupingBy(Target::host));
    Stream<DnsRawRecord> records = records(response, DnsSection.ANSWER, question.type());
    Stream<Target> targets =
        question.type().equals(DnsRecordType.SRV)
            ? records.flatMap(record -> service(record, additional))
            : records.map(NameServers::address);
    return new Answer(question, targets.toList(), List.of(), true);
  }

  private static Stream<DnsRawRecord> records(
      DnsResponse response, DnsSection section, DnsRecordType type) {
    return IntStream.range(0, response.count(section))
        .<DnsRecord>mapToObj(i -> response.recordAt(section, i))
        .filter(record -> record.type().equals(type))
        .map(DnsRawRecord.class::cast);
  }

  private static Target address(DnsRawRecord record) {
    return new Target(
        host(record.name()),
        NetUtil.bytesToIpAddress(ByteBufUtil.getBytes(record.content())),
        0,
        record.timeToLive());
  }

  /**
   * Reads an SRV record (RFC 2782), whose port follows its priority and weight. The target "."
   * means that there is no service.
   */
  private static Stream<Target> service(DnsRawRecord record, Map<String, List<Target>> additional) {
    ByteBuf content = record.content().duplicate().skipBytes(2 * Short.BYTES);
    int port = content.readUnsignedShort();
    String host = host(DefaultDnsRecordDecoder.decodeName(content));
    return host.isEmpty()
        ? Stream.empty()
        : additional
            .getOrDefault(host, List.of(new Target(host, host, 0, record.timeToLive())))
            .stream()
            .map(
                each ->
                    new Target(
                        host,
                        each.address(),
                        port,
                        Math.min(record.timeToLive(), each.ttlSeconds())));
  }

  private static String host(String name) {
    return name.replaceFirst("\\.$", "").toLowerCase(Locale.ROOT);
  }
}
