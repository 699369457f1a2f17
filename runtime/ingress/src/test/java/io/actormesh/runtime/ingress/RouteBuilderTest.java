package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

class RouteBuilderTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("stock", Command.class);

  sealed interface Command {}

  record Find(String item, Optional<Integer> limit, ActorRef<Done> replyTo) implements Command {}

  record Reserve(String item, List<Line> lines, ActorRef<Done> replyTo) implements Command {}

  record Line(int quantity) {}

  record Tag(List<String> tags, Map<String, String> labels, ActorRef<Done> replyTo)
      implements Command {}

  record Note(String text) implements Command {}

  @Test
  void everyOperationHasConventionalRoute() {
    assertThat(ExposedService.of(CONTRACT).describe())
        .containsExactly(
            "POST /stock/find", "POST /stock/reserve", "POST /stock/tag", "POST /stock/note");
  }

  @Test
  void serviceWithDeclaredRoutesHasOnlyThose() {
    ExposedService<Command> exposed =
        ExposedService.of(
            CONTRACT,
            http ->
                http.get("/stock/{item}{?limit}", Find.class)
                    .post("/stock/{item}/reservations", Reserve.class));

    assertThat(exposed.describe())
        .containsExactly("GET /stock/{item}", "POST /stock/{item}/reservations");
  }

  @Test
  void reportsAllInvalidRoutesTogetherWithFixes() {
    RouteException exception =
        catchRouteException(
            http ->
                http.withDefaultRoutes()
                    .get("stock", Find.class)
                    .get("/a//b", Find.class)
                    .get("/a/x{item}", Find.class)
                    .get("/{item}/{item}", Find.class)
                    .get("/{itm}", Find.class)
                    .get("/{item}{?item}", Find.class)
                    .get("/r/{item}", Reserve.class)
                    .post("/t/{tags}", Tag.class)
                    .get("/n", Note.class)
                    .post("/stock/find", Find.class));

    assertThat(
            exception.findings().stream()
                .map(finding -> finding.where() + ": " + finding.problem()))
        .satisfiesExactly(
            problem("GET stock: ", "does not start with '/'"),
            problem("GET /a//b: ", "segment ''", "neither a valid literal"),
            problem("GET /a/x{item}: ", "segment 'x{item}'", "neither a valid literal"),
            problem("GET /{item}/{item}: ", "duplicate parameter 'item'"),
            problem("GET /{itm}: ", "path parameter 'itm'", "not a component of Find"),
            problem("GET /{item}{?item}: ", "component 'item'", "bound to both"),
            problem(
                "GET /r/{item}: ",
                "component 'lines'",
                Line.class.getTypeName(),
                "not supported in the query"),
            problem(
                "POST /t/{tags}: ",
                "component 'tags'",
                "java.util.List<java.lang.String>",
                "not supported in the path"),
            problem("GET /n: ", "one-way operation"),
            problem("POST /stock/find: ", "conflicts with POST /stock/find of stock/find"));
    assertThat(exception).hasMessageContaining("Fix: Use one of [item, limit]");
    assertThat(exception.findings()).allSatisfy(finding -> assertThat(finding.fix()).isNotBlank());
  }

  @Test
  void pathsThatDifferOnlyInParameterNamesConflict() {
    RouteException exception =
        catchRouteException(
            http -> http.get("/a/{item}", Find.class).get("/a/{limit}", Find.class));

    assertThat(exception.findings()).hasSize(1);
    assertThat(exception.findings().get(0).problem())
        .contains("conflicts with GET /a/{item} of stock/find");
  }

  @Test
  void rejectsConflictingRoutesOfDifferentServices() {
    ServiceContract<Command> other = ServiceContract.of("other", Command.class);
    ExposedService<Command> one =
        ExposedService.of(CONTRACT, http -> http.get("/find/{item}", Find.class));
    ExposedService<Command> two =
        ExposedService.of(other, http -> http.get("/find/{item}", Find.class));

    assertThatThrownBy(() -> new ExposedRoutes(List.of(one, two)))
        .isInstanceOf(RouteException.class)
        .hasMessageContaining("conflicts with GET /find/{item} of stock/find");
  }

  private static Consumer<String> problem(String prefix, String... phrases) {
    return text -> assertThat(text).startsWith(prefix).contains(phrases);
  }

  private static RouteException catchRouteException(IngressRoutes<Command> routes) {
    return catchThrowableOfType(RouteException.class, () -> ExposedService.of(CONTRACT, routes));
  }
}
