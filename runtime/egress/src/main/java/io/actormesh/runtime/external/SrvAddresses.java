package io.actormesh.runtime.external;

import io.actormesh.runtime.external.DnsLookup.Result;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Resolves the SRV targets whose addresses a response has omitted, which servers do for aliases,
 * for other zones and to save space. A target keeps its previous addresses if its query fails. Only
 * one call may be pending.
 *
 * <p>If the name servers have no addresses for a target, the JVM resolves its name.
 */
final class SrvAddresses {

  /** The maximum number of queries in flight, each of which has its own socket. */
  private static final int MAX_QUERIES = 64;

  private final DnsLookup.Servers servers;
  private volatile Map<DnsQuestion, List<DnsTarget>> previous = Map.of();

  SrvAddresses(DnsLookup.Servers servers) {
    this.servers = servers;
  }

  CompletableFuture<Result> resolve(Result result) {
    List<DnsQuestion> questions =
        result.targets().stream()
            .filter(target -> target.addresses().isEmpty())
            .map(DnsTarget::host)
            .filter(host -> DnsTarget.literalAddress(host).isEmpty())
            .distinct()
            .flatMap(host -> DnsQuestion.addresses(host).stream())
            .toList();
    Map<DnsQuestion, DnsAnswer> answers = new HashMap<>();
    CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
    for (int i = 0; i < questions.size(); i += MAX_QUERIES) {
      List<DnsQuestion> batch = questions.subList(i, Math.min(questions.size(), i + MAX_QUERIES));
      done = done.thenCompose(ignored -> servers.queryAll(batch)).thenAccept(answers::putAll);
    }
    return done.thenApply(ignored -> merge(result, answers));
  }

  private Result merge(Result result, Map<DnsQuestion, DnsAnswer> answers) {
    Map<DnsQuestion, List<DnsTarget>> records = new HashMap<>();
    answers.forEach(
        (question, answer) ->
            records.put(
                question,
                answer.errors().isEmpty()
                    ? answer.targets()
                    : previous.getOrDefault(question, List.of())));
    previous = records;
    return new Result(
        result.targets().stream()
            .map(target -> target.addresses().isEmpty() ? resolved(target, records) : target)
            .toList(),
        answers.values().stream()
            .mapToLong(DnsAnswer::ttlSeconds)
            .reduce(result.ttlSeconds(), Math::min));
  }

  private static DnsTarget resolved(DnsTarget target, Map<DnsQuestion, List<DnsTarget>> records) {
    return target.resolvedTo(
        DnsQuestion.addresses(target.host()).stream()
            .flatMap(question -> records.getOrDefault(question, List.of()).stream())
            .flatMap(record -> record.addresses().stream())
            .toList());
  }
}
