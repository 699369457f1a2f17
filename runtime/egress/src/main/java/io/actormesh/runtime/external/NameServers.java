package io.actormesh.runtime.external;

import io.actormesh.runtime.link.LinkLoops;
import io.netty.channel.AddressedEnvelope;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.resolver.dns.DnsNameResolver;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.resolver.dns.SingletonDnsServerAddressStreamProvider;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Sends a DNS question to one name server after another, until one has an answer. Pekko's resolver
 * cannot do this, because it reports every error code as an empty answer. Thread-safe.
 */
final class NameServers implements DnsLookup.Servers {

  /** The maximum number of further queries that one question may need to follow its CNAMEs. */
  private static final int MAX_ALIASES = 8;

  private final ResolverSettings settings;
  private final LinkLoops loops;

  /** The index of the server that is asked first, which is the last one that returned records. */
  private volatile int preferred;

  NameServers(ResolverSettings settings, LinkLoops loops) {
    this.settings = settings;
    this.loops = loops;
  }

  @Override
  public CompletableFuture<DnsAnswer> query(DnsQuestion question) {
    return follow(question, MAX_ALIASES);
  }

  private CompletableFuture<DnsAnswer> follow(DnsQuestion question, int aliasesLeft) {
    return query(question, preferred, DnsAnswer.failed(List.of(), false))
        .thenCompose(
            answer -> {
              if (answer.alias().isEmpty()) {
                return CompletableFuture.completedFuture(answer);
              }
              String alias = answer.alias().get();
              if (aliasesLeft == 0) {
                String error = "the CNAME chain has a loop or is too long at " + alias;
                return CompletableFuture.completedFuture(DnsAnswer.failed(List.of(error), true));
              }
              return follow(new DnsQuestion(alias, question.type()), aliasesLeft - 1)
                  .thenApply(next -> next.withMaxTtl(answer.ttlSeconds()));
            });
  }

  private CompletableFuture<DnsAnswer> query(DnsQuestion question, int index, DnsAnswer before) {
    List<InetSocketAddress> servers = settings.servers();
    if (before.errors().size() == servers.size()) {
      return CompletableFuture.completedFuture(before);
    }
    return send(servers.get(index), question)
        .thenCompose(
            answer -> {
              if (!answer.targets().isEmpty()) {
                preferred = index;
              }
              return answer.errors().isEmpty()
                  ? CompletableFuture.completedFuture(answer)
                  : query(
                      question,
                      (index + 1) % servers.size(),
                      DnsAnswer.failed(
                          Stream.concat(before.errors().stream(), answer.errors().stream())
                              .toList(),
                          before.reachable() || answer.reachable()));
            });
  }

  private CompletableFuture<DnsAnswer> send(InetSocketAddress server, DnsQuestion question) {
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
                return DnsAnswer.read(name, question, envelope.content());
              } finally {
                envelope.release();
              }
            })
        .exceptionally(
            thrown ->
                DnsAnswer.failed(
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
}
