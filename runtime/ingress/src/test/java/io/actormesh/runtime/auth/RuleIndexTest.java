package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.IngressSecurity.Rule;
import io.actormesh.runtime.contract.ContractFindings;
import io.actormesh.runtime.ingress.application.HandlerTable;
import io.actormesh.runtime.ingress.application.PlainHandler;
import io.actormesh.runtime.ingress.route.HandlerRoute;
import io.actormesh.runtime.ingress.route.PathText;
import io.actormesh.test.Allocations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.junit.jupiter.api.Test;

/** Compares the indexes of access rules and plain handlers with a linear search. */
class RuleIndexTest {

  private final SplittableRandom random = new SplittableRandom(1);

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String path(String... segments) {
    return IntStream.range(0, random.nextInt(1, 4))
        .mapToObj(i -> "/" + any(segments).replace("{}", "{p" + i + "}"))
        .collect(Collectors.joining());
  }

  private static <T> List<T> list(int size, IntFunction<T> element) {
    return IntStream.range(0, size).mapToObj(element).toList();
  }

  private static RuleBook book(List<String> patterns) {
    return new RuleBook(List.of(new Rule("rule", false, List.of("anyone"), patterns)), Map.of());
  }

  private String pattern() {
    return random.nextInt(4) == 0
        ? any("s", "S", "t", "*", "s*") + "/" + any("get", "GET", "a-b", "a*", "*", "*b")
        : any("", "GET ", "POST ")
            + path("a", "A", "b", "ab", "*", "a*", "*b", "{}", "{}.b", "a%2Fb");
  }

  private GuardedRequest request() {
    String path =
        path("a", "A", "b", "ab", "a.b", "a%2Fb", "a;b", "%61", "b%20") + any("", "", "/", "//a");
    HttpRequest http = random.nextBoolean() ? HttpRequest.HEAD(path) : HttpRequest.POST(path);
    String service = any("s", "S", "t", "");
    String operation = any("get", "GET", "a-b", "aB", "");
    return random.nextBoolean()
        ? GuardedRequest.of(http, service, operation)
        : GuardedRequest.proxied(http, path, "", service, operation);
  }

  @Test
  void rulesMatchAsInALinearSearch() {
    for (int round = 0; round < 40; round++) {
      List<String> patterns = list(20, i -> pattern());
      RuleBook book = book(patterns);
      for (GuardedRequest request : list(50, i -> request())) {
        MatchedRules matched = book.match(request, rules -> true);
        assertThat(
                patterns.stream().filter(text -> matched.contains(book.ofPattern(text))).toList())
            .as("%s", request)
            .isEqualTo(
                patterns.stream()
                    .filter(text -> book.ofPattern(text).pattern.restricts(request))
                    .toList());
      }
    }
  }

  @Test
  void globsMatchAsInALinearSearch() {
    for (int round = 0; round < 40; round++) {
      List<String> globs = list(20, i -> path("a", "b", "", "*", "**", "a*b", "{}", "{}b", "*{}"));
      GlobIndex<String> index = new GlobIndex<>();
      globs.forEach(glob -> index.add(glob, glob));
      for (String text : list(50, i -> path("a", "b", "ab", "abb", "", "*"))) {
        List<String> found = new ArrayList<>();
        index.find(text, found);
        assertThat(found.stream().sorted().toList())
            .as(text)
            .isEqualTo(
                globs.stream().filter(glob -> new PathGlob(glob).matches(text)).sorted().toList());
      }
    }
  }

  private static PlainHandler handler(String route) {
    return new PlainHandler(
        HandlerRoute.parse(route, new ContractFindings()),
        (request, origin) -> new CompletableFuture<>());
  }

  @Test
  void handlersMatchAsInALinearSearch() {
    for (int round = 0; round < 40; round++) {
      List<PlainHandler> handlers =
          list(
              12,
              i ->
                  handler(
                      any("GET ", "PUT ")
                          + any(
                              "/",
                              "/{*rest}",
                              path("a", "b"),
                              path("a", "{}", "{}.b"),
                              path("a", "{}") + "/{*rest}")));
      HandlerTable table = new HandlerTable(handlers);
      for (String path :
          list(50, i -> path("a", "b", "a.b", ".b", "..b", "", "a%2Fb", "%61", "*"))) {
        PlainHandler expected =
            handlers.stream()
                .filter(each -> each.route().method().equals("GET"))
                .filter(each -> each.route().match(PathText.segments(path)) != null)
                .min(Comparator.comparing(PlainHandler::route))
                .orElse(null);
        HandlerTable.Match found = table.find("HEAD", path);
        assertThat(found == null ? null : found.handler()).as(path).isSameAs(expected);
      }
    }
  }

  @Test
  void unusedRulesAndHandlersAllocateNothing() {
    GuardedRequest request = GuardedRequest.of(HttpRequest.GET("/t7/a"));
    IntFunction<Long> bytes =
        count -> {
          RuleBook book = book(list(count, i -> "GET /t" + i + "/*"));
          HandlerTable table = new HandlerTable(list(count, i -> handler("GET /t" + i + "/{id}")));
          return Allocations.bytesOf(
              () -> {
                var unusedRules = book.match(request, rules -> true);
                var unusedHandler = table.find("GET", "/t7/a");
              });
        };

    long few = bytes.apply(10);
    assertThat(bytes.apply(1000)).isLessThan(2 * few);
  }
}
