package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.RequestMatch;
import io.actormesh.runtime.ingress.proxy.MatchConditions.Condition;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteIndexTest {

  private static final List<String> METHODS = List.of("GET", "PUT", "OPTIONS");

  private final SplittableRandom random = new SplittableRandom(1);

  private record Entry(String host, RequestMatch match, boolean cors) {}

  private static Entry entry(String host, RequestMatch.Kind kind, String path) {
    return new Entry(host, new RequestMatch(kind, path, "", Map.of(), Map.of()), false);
  }

  private static RouteIndex<Entry> index(List<Entry> entries) {
    return new RouteIndex<>(entries, Entry::host, Entry::match, Entry::cors);
  }

  @ParameterizedTest
  @CsvSource({
    "shop.test, SHOP.test, true",
    "shop.test, shop.test., true",
    "shop.test, a.shop.test, false",
    "shop.test, '', false",
    "*.shop.test, a.b.shop.test, true",
    "*.shop.test, shop.test, false",
    "*.shop.test, .shop.test, false",
    "*.shop.test, workshop.test, false"
  })
  void hostMatchesWholeLabelsInAnyCase(String pattern, String host, boolean matches) {
    var index = index(List.of(entry(pattern, RequestMatch.Kind.PREFIX, "")));

    assertThat(index.find(host, "/", false, List::of) != null).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "/shop.Cart, /shop.Cart/Add, true",
    "/shop.Cart, /shop.Carts/Add, false",
    "/shop.Cart, /shop.Cart/Add/More, false",
    "/shop.*, /shop.v1.Cart/Add, true",
    "/shop.*, /shopping.Cart/Add, false",
    "/*, /Cart/Add, true",
    "/*, /../Add, false",
    "/*, /Cart, false"
  })
  void grpcRouteMatchesOnlyMethodsOfItsServices(String service, String path, boolean matches) {
    var index = index(List.of(entry("", RequestMatch.Kind.GRPC, service)));

    assertThat(index.find("", path, true, List::of) != null).isEqualTo(matches);
  }

  @Test
  void readsOnlyTheConditionsOfTheRequestsOwnRoute() {
    List<Entry> entries =
        IntStream.range(0, 10_000)
            .mapToObj(
                i ->
                    new Entry(
                        "site" + i % 10,
                        new RequestMatch(
                            RequestMatch.Kind.PREFIX,
                            "/s" + i / 10 % 10,
                            "GET",
                            Map.of("h" + i / 100, "1"),
                            Map.of()),
                        false))
            .toList();
    List<Condition> met =
        new MatchConditions(entries.stream().map(Entry::match).toList())
            .metBy(HttpRequest.GET("/").addHeader(RawHeader.create("H42", "1")), "GET", null, "/");
    var reads = new AtomicInteger();
    List<Condition> counted =
        new AbstractList<>() {
          @Override
          public Condition get(int i) {
            reads.incrementAndGet();
            return met.get(i);
          }

          @Override
          public int size() {
            return met.size();
          }
        };

    assertThat(index(entries).find("site7", "/s3" + "/x".repeat(4000), false, () -> counted))
        .isSameAs(entries.get(4237));
    // The search visits the root, the method and the header.
    assertThat(reads).hasValue(3 * met.size());
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }

  private Map<String, String> fields(String... names) {
    return Stream.of(names)
        .filter(name -> random.nextInt(3) == 0)
        .collect(Collectors.toMap(name -> name, name -> pick(List.of("1", "1,1", ""))));
  }

  private Entry randomEntry() {
    String method = random.nextBoolean() ? "" : pick(METHODS);
    return new Entry(
        "",
        new RequestMatch(
            RequestMatch.Kind.PREFIX,
            pick(List.of("", "/a")),
            method,
            fields("a", "b", "content-type"),
            fields("a", "c d")),
        random.nextBoolean());
  }

  private record Request(String method, Map<String, String> headers, Map<String, String> query) {
    boolean matches(Entry entry) {
      String announced =
          entry.cors && method.equals("OPTIONS") && headers.containsKey("origin")
              ? headers.get("access-control-request-method")
              : null;
      return List.of("", announced == null ? method : announced).contains(entry.match.method())
          && (announced != null || headers.entrySet().containsAll(entry.match.headers().entrySet()))
          && query.entrySet().containsAll(entry.match.query().entrySet());
    }

    /** Sends each element of a header as a field, and repeats each parameter with another value. */
    List<Condition> conditions(MatchConditions conditions) {
      List<HttpHeader> fields = new ArrayList<>();
      headers.forEach(
          (name, values) ->
              Stream.of(values.split(",", -1))
                  .forEach(value -> fields.add(RawHeader.create(name, value))));
      StringBuilder target = new StringBuilder("/a?%zz");
      query.forEach(
          (name, value) ->
              target.append(
                  ("&" + name + (value.isEmpty() ? "" : "=" + value) + "&" + name + "=2")
                      .replace(" ", "%20")));
      HttpRequest request =
          HttpRequest.create()
              .withMethod(HttpMethods.lookup(method).orElseThrow())
              .addHeaders(fields);
      return conditions.metBy(request, method, headers.get("content-type"), target.toString());
    }
  }

  @Test
  void findsTheRouteOfALinearSearch() {
    Comparator<RequestMatch> precedence =
        Comparator.<RequestMatch>comparingInt(match -> -match.path().length())
            .thenComparing(match -> match.method().isEmpty())
            .thenComparingInt(match -> -match.headers().size())
            .thenComparingInt(match -> -match.query().size());
    for (int round = 0; round < 100; round++) {
      List<Entry> entries = Stream.generate(this::randomEntry).limit(1 + round).toList();
      List<Entry> ranked =
          entries.stream().sorted(Comparator.comparing(Entry::match, precedence)).toList();
      var index = index(entries);
      var conditions = new MatchConditions(entries.stream().map(Entry::match).toList());
      for (int i = 0; i < 50; i++) {
        Map<String, String> headers = new HashMap<>(fields("a", "b", "content-type", "origin"));
        if (random.nextInt(4) > 0) {
          headers.put("access-control-request-method", pick(METHODS));
        }
        Request request = new Request(pick(METHODS), headers, fields("a", "c d"));
        assertThat(index.find("", "/a", false, () -> request.conditions(conditions)))
            .isSameAs(ranked.stream().filter(request::matches).findFirst().orElse(null));
      }
    }
  }
}
