package io.actormesh.runtime.external;

import io.actormesh.membership.MembershipException;
import io.actormesh.runtime.call.Ticker;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.discovery.Lookup;

/**
 * Looks up the A and AAAA records or the SRV records of a name. A result is cached for the shortest
 * TTL that led to it, including those of negative answers. An empty result is not cached.
 * Concurrent callers share one lookup. Thread-safe.
 *
 * <p>Servers often refuse the questions that they have no records for, such as AAAA or a name with
 * a search domain. An error therefore fails a lookup only if its question has returned records
 * before, or if no question ever has.
 *
 * <p>The next name server is queried after an error, a referral or 2 seconds of silence. A
 * truncated answer is requested again over TCP. An error, or a negative answer without an SOA
 * record, counts as a TTL of 30 seconds.
 */
final class DnsLookup {

  /** The records of a lookup and their TTL. */
  record Result(List<DnsTarget> targets, long ttlSeconds) {}

  /** The name servers. A query never fails, because its answer contains the errors. */
  interface Servers {

    CompletableFuture<DnsAnswer> query(DnsQuestion question);

    /** Sends the questions concurrently, and returns the answers in the same order. */
    default CompletableFuture<Map<DnsQuestion, DnsAnswer>> queryAll(List<DnsQuestion> questions) {
      CompletableFuture<Map<DnsQuestion, DnsAnswer>> all =
          CompletableFuture.completedFuture(new LinkedHashMap<>());
      for (DnsQuestion question : questions) {
        all =
            all.thenCombine(
                query(question),
                (answers, answer) -> {
                  answers.put(question, answer);
                  return answers;
                });
      }
      return all;
    }
  }

  private final Servers servers;
  private final ResolverSettings resolver;
  private final String name;
  private final boolean srv;
  private final Function<Result, CompletableFuture<Result>> completion;
  private final Ticker ticker;

  /** The questions that returned the latest records. */
  private volatile Set<DnsQuestion> productive = Set.of();

  private volatile long expiryNanos;
  private CompletableFuture<List<DnsTarget>> latest = CompletableFuture.completedFuture(List.of());

  /**
   * Creates a lookup.
   *
   * @param completion adds to a result before it is cached
   */
  DnsLookup(
      Servers servers,
      ResolverSettings resolver,
      Lookup lookup,
      Function<Result, CompletableFuture<Result>> completion,
      Ticker ticker) {
    this.servers = servers;
    this.resolver = resolver;
    this.name =
        lookup
                .getPortName()
                .map(port -> "_" + port + "._" + lookup.getProtocol().orElse("tcp") + ".")
                .orElse("")
            + lookup.serviceName();
    this.srv = lookup.getPortName().isPresent();
    this.completion = completion;
    this.ticker = ticker;
    this.expiryNanos = ticker.nowNanos();
  }

  /** Returns the records. The future fails with a {@link MembershipException}. */
  synchronized CompletableFuture<List<DnsTarget>> targets() {
    Optional<String> literal = DnsTarget.literalAddress(name);
    if (literal.isPresent()) {
      return CompletableFuture.completedFuture(List.of(DnsTarget.of(name, literal.get())));
    }
    if (latest.isDone() && ticker.nowNanos() - expiryNanos >= 0) {
      latest =
          search(resolver.candidates(name).iterator(), new LinkedHashMap<>())
              .thenCompose(completion)
              .thenApply(this::cache);
    }
    return latest.copy();
  }

  private CompletableFuture<Result> search(
      Iterator<String> names, Map<DnsQuestion, DnsAnswer> all) {
    String next = names.next();
    return servers
        .queryAll(
            srv ? List.of(new DnsQuestion(next, DnsRecordType.SRV)) : DnsQuestion.addresses(next))
        .thenCompose(
            answers -> {
              all.putAll(answers);
              List<Map.Entry<DnsQuestion, DnsAnswer>> failed =
                  all.entrySet().stream()
                      .filter(each -> !each.getValue().errors().isEmpty())
                      .toList();
              if (answers.values().stream().noneMatch(DnsAnswer::reachable)
                  || failed.stream().map(Map.Entry::getKey).anyMatch(productive::contains)) {
                throw failure(failed.get(failed.size() - 1));
              }
              if (answers.values().stream().anyMatch(answer -> !answer.targets().isEmpty())) {
                return CompletableFuture.completedFuture(accept(all));
              }
              if (names.hasNext()) {
                return search(names, all);
              }
              if (productive.isEmpty() && !failed.isEmpty()) {
                throw failure(failed.get(0));
              }
              return CompletableFuture.completedFuture(new Result(List.of(), 0));
            });
  }

  private Result accept(Map<DnsQuestion, DnsAnswer> answers) {
    productive =
        answers.entrySet().stream()
            .filter(each -> !each.getValue().targets().isEmpty())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    List<DnsTarget> targets = new ArrayList<>();
    answers.values().forEach(answer -> targets.addAll(answer.targets()));
    // The target "." states that the service is not available (RFC 2782), so it ends the search.
    targets.removeIf(target -> target.host().isEmpty());
    return new Result(
        List.copyOf(targets),
        answers.values().stream().mapToLong(DnsAnswer::ttlSeconds).min().orElse(0));
  }

  private List<DnsTarget> cache(Result result) {
    long ttlNanos = result.targets().isEmpty() ? 0 : TimeUnit.SECONDS.toNanos(result.ttlSeconds());
    expiryNanos = ticker.nowNanos() + Math.min(resolver.maxTtl().toNanos(), ttlNanos);
    return result.targets();
  }

  private static MembershipException failure(Map.Entry<DnsQuestion, DnsAnswer> failed) {
    return new MembershipException(
        "No name server answered the query for "
            + failed.getKey().name()
            + ": "
            + String.join(", ", failed.getValue().errors())
            + ".",
        "Check the name servers in /etc/resolv.conf or pekko.io.dns.async-dns.nameservers.");
  }
}
