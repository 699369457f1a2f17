package io.actormesh.runtime.external;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.HostPort;
import io.actormesh.runtime.external.NameServers.Answer;
import io.actormesh.runtime.external.NameServers.Question;
import io.actormesh.runtime.external.NameServers.Target;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.util.NetUtil;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.pekko.discovery.Lookup;

/**
 * The instances in the A and AAAA records or in the SRV records of a name. Lookups run one at a
 * time.
 *
 * <p>Servers often refuse the questions that they have no records for, such as AAAA or a name with
 * a search domain. An error therefore fails a lookup only if its question has returned records
 * before, or if no question ever has.
 */
final class DnsSource implements InstanceSource {

  private final NameServers servers;
  private final ResolverSettings resolver;
  private final ExternalSettings settings;
  private final Ticker ticker;

  /** The questions that returned the latest records. */
  private Set<Question> productive = Set.of();

  private List<ExternalInstance> cached = List.of();
  private long expiryNanos;

  DnsSource(
      NameServers servers, ResolverSettings resolver, ExternalSettings settings, Ticker ticker) {
    this.servers = servers;
    this.resolver = resolver;
    this.settings = settings;
    this.ticker = ticker;
  }

  @Override
  public CompletionStage<List<ExternalInstance>> lookUp() {
    Lookup lookup = settings.lookup();
    String name =
        lookup
                .getPortName()
                .map(port -> "_" + port + "._" + lookup.getProtocol().orElse("tcp") + ".")
                .orElse("")
            + lookup.serviceName();
    if (NetUtil.createByteArrayFromIpAddressString(name) != null) {
      return CompletableFuture.completedFuture(List.of(instance(new Target(name, name, 0, 0))));
    }
    if (!cached.isEmpty() && ticker.nowNanos() - expiryNanos < 0) {
      return CompletableFuture.completedFuture(cached);
    }
    return search(resolver.candidates(name).iterator(), new ArrayList<>());
  }

  private CompletionStage<List<ExternalInstance>> search(
      Iterator<String> names, List<Answer> failed) {
    return query(names.next())
        .thenCompose(
            answers -> {
              answers.stream().filter(answer -> !answer.errors().isEmpty()).forEach(failed::add);
              if (answers.stream().noneMatch(Answer::reachable)
                  || failed.stream().map(Answer::question).anyMatch(productive::contains)) {
                throw failure(failed.get(failed.size() - 1));
              }
              List<Answer> found =
                  answers.stream().filter(answer -> !answer.targets().isEmpty()).toList();
              if (!found.isEmpty()) {
                return CompletableFuture.completedFuture(accept(found));
              }
              if (names.hasNext()) {
                return search(names, failed);
              }
              if (productive.isEmpty() && !failed.isEmpty()) {
                throw failure(failed.get(0));
              }
              return CompletableFuture.completedFuture(List.of());
            });
  }

  private CompletionStage<List<Answer>> query(String name) {
    return settings.lookup().getPortName().isPresent()
        ? servers.query(new Question(name, DnsRecordType.SRV)).thenApply(List::of)
        : servers
            .query(new Question(name, DnsRecordType.A))
            .thenCombine(servers.query(new Question(name, DnsRecordType.AAAA)), List::of);
  }

  private List<ExternalInstance> accept(List<Answer> answers) {
    List<Target> targets = answers.stream().flatMap(answer -> answer.targets().stream()).toList();
    long ttlSeconds = targets.stream().mapToLong(Target::ttlSeconds).min().orElse(0);
    productive = answers.stream().map(Answer::question).collect(Collectors.toSet());
    expiryNanos =
        ticker.nowNanos()
            + Math.min(resolver.maxTtl().toNanos(), TimeUnit.SECONDS.toNanos(ttlSeconds));
    cached = targets.stream().map(this::instance).toList();
    return cached;
  }

  private ExternalInstance instance(Target target) {
    // The host name is needed only to verify a certificate.
    return ExternalInstance.of(
        new HostPort(target.address(), target.port() == 0 ? settings.port() : target.port()),
        settings.secure() ? target.host() : target.address(),
        Map.of());
  }

  private static MembershipException failure(Answer answer) {
    return new MembershipException(
        "No name server answered the query for "
            + answer.question().name()
            + ": "
            + String.join(", ", answer.errors())
            + ".",
        "Check the name servers in /etc/resolv.conf or pekko.io.dns.async-dns.nameservers.");
  }
}
