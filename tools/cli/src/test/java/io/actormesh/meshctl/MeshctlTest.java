package io.actormesh.meshctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the table output, JSON output and exit codes of meshctl. */
@Tag("extended")
class MeshctlTest {

  private static final String NODES =
      """
      {"scope":"mesh","nodes":[
        {"name":"a","address":"10.0.0.1:7355","zone":"north","version":"1.2","state":"READY",
         "member":"up","why":"","since":"2030-01-01T11:57:00Z",
         "warnings":[{"check":"front-door","reason":"the certificate expires soon"}]},
        {"name":"node-b","address":"10.0.0.2:7355","zone":"","version":"1.3","state":"DRAINING",
         "member":"leaving","why":"draining","since":"2030-01-01T11:59:50Z","warnings":null}],
       "missing":["node-b"]}\
      """;

  private static FakeNode node;

  @BeforeAll
  static void start() throws IOException {
    node = new FakeNode();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void failuresShowsTheCountsOfTheApiAndOneCallOfEachKind() {
    String failure =
        "{\"caller\":\"a\",\"service\":\"b\",\"code\":\"MESH-DEADLINE\",\"phase\":\"queued\"}";
    node.on(
        "GET /mesh/v1/failures",
        200,
        """
        {"periodSeconds":900,
         "counts":[{"service":"b","code":"MESH-DEADLINE","count":25,"total":40,"millisAgo":4000},
                   {"service":"b","code":"MESH-REJECTED","count":1,"total":1,"millisAgo":5000}],
         "failures":[\
        """
            + failure
            + ","
            + failure
            + "]}");

    assertThat(node.meshctl("failures").out())
        .startsWith(
            """
            SERVICE  CODE           LAST 15 MIN  SINCE NODE START   LATEST
            b        MESH-DEADLINE           25                40  4 s ago

            """)
        .containsOnlyOnce("in phase queued");
  }

  @Test
  void policiesGetShowsEachDifferingValueWithItsNodes() {
    node.on("GET /mesh/v1/policies/payments", 200, "{\"values\":{},\"revision\":0}");
    node.on(
        "GET /mesh/v1/policies/payments/differences",
        200,
        """
        {"missing":[],"differences":[{"setting":"deadline","value":"2 s","nodes":["a","b"]},
                                     {"setting":"deadline","value":"(default)","nodes":["c"]}]}
        """);

    assertThat(node.meshctl("policies", "get", "payments").out())
        .contains("The configuration differs")
        .containsPattern("deadline +a, b +2 s\ndeadline +c +\\(default\\)");
  }

  @Test
  void nodesPrintsTable() {
    node.on("GET /mesh/v1/nodes", 200, NODES);

    FakeNode.Run run = node.meshctl("nodes");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .isEqualTo(
            """
            NODE    STATE     MEMBER   ZONE   VERSION  ADDRESS        SINCE  REASON
            a       READY     up       north  1.2      10.0.0.1:7355  3 min
            node-b  DRAINING  leaving  -      1.3      10.0.0.2:7355  10 s   draining
            ! a, front-door: the certificate expires soon

            Results are incomplete: no response from node-b.
            """);
  }

  @Test
  void unreachableNodeIsNotListedAsReady() {
    node.on("GET /mesh/v1/nodes", 200, NODES.replace("\"up\"", "\"up\",\"reachable\":false"));

    assertThat(node.meshctl("nodes").out()).contains("UNREACHABLE").doesNotContain("READY");
  }

  @Test
  void entitiesAreListedWithoutControlCharactersAndErased() {
    node.on(
        "GET /mesh/v1/entities/cart/keys?limit=100", 200, "{\"keys\":[\"ann\",\"b\\u001bob\"]}");
    node.on("POST /mesh/v1/entities/cart/erase?key=ann", 200, "{\"key\":\"ann\",\"deleted\":3}");

    assertThat(node.meshctl("entities", "list", "cart").out()).isEqualTo("ann\nb?ob\n");
    assertThat(node.meshctl("entities", "erase", "cart", "ann").out())
        .isEqualTo("Erased cart ann. Deleted rows: 3.\n");
  }

  @Test
  void remindersAreListedWithTheirSchedules() {
    node.on(
        "GET /mesh/v1/entities/cart/reminders?limit=100",
        200,
        """
        {"reminders":[{"schedule":"0 9 * * MON UTC"},{"intervalMs":300000},{"intervalMs":0}]}
        """);

    assertThat(node.meshctl("entities", "reminders", "cart").out())
        .containsSubsequence("SCHEDULE", "0 9 * * MON UTC", "every 5 min", "once");
  }

  @Test
  void verificationFollowsItsCursorAndExitsWithOneAfterADifference() {
    String verify = "POST /mesh/v1/entities/cart/verify";
    node.on(
        verify,
        200,
        """
        {"equal":2,"cursor":"c","results":[{"key":"ann","outcome":"discarded","detail":"Cart.total"}]}
        """);
    String last =
        """
        {"equal":1,"cursor":"","results":[{"key":"bob","outcome":"unverifiable","detail":"Deleted"}]}
        """;
    node.on(verify + "?cursor=c", 200, last).on(verify + "?key=bob", 200, last);

    FakeNode.Run all = node.meshctl("entities", "verify", "cart");

    assertThat(all.code()).isOne();
    assertThat(all.out().lines())
        .containsExactly(
            "ann: discarded. Cart.total.",
            "bob: unverifiable. Deleted.",
            "Entities with snapshots: 3 equal, 1 different, 1 unverifiable.");
    assertThat(node.meshctl("-o", "json", "entities", "verify", "cart").out())
        .startsWith("{")
        .contains("\"equal\" : 3", "ann", "bob");
    assertThat(node.meshctl("entities", "verify", "cart", "bob").code()).isZero();
    assertThat(node.meshctl("entities", "verify", "cart", "").code()).isEqualTo(2);
  }

  @Test
  void jsonOutputMatchesNodeResponse() throws IOException {
    node.on("GET /mesh/v1/nodes", 200, NODES);

    String json = node.meshctl("-o", "json", "nodes").out();

    var mapper = new ObjectMapper();
    assertThat(mapper.readTree(json)).isEqualTo(mapper.readTree(NODES));
    assertThat(node.meshctl("nodes", "-o", "json").out()).isEqualTo(json);
  }

  @Test
  void rejectionShowsReasonAndHint() {
    node.on(
        "POST /mesh/v1/nodes/a/drain",
        401,
        "{\"detail\":\"An admin token is required.\",\"code\":\"MESH-UNAUTHENTICATED\"}");

    FakeNode.Run run = node.meshctl("drain", "a");

    assertThat(run.code()).isEqualTo(3);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains("An admin token is required. (MESH-UNAUTHENTICATED)", "$MESHCTL_TOKEN");
  }

  @Test
  void usesFirstAddressThatResponds() {
    node.on("GET /mesh/v1/services", 200, "{\"services\":[]}");

    assertThat(node.meshctl("services", "-a", "127.0.0.1:1," + node.address()).code()).isZero();
    FakeNode.Run unreachable = node.meshctl("services", "-a", "127.0.0.1:1");

    assertThat(unreachable.code()).isEqualTo(4);
    assertThat(unreachable.err()).contains("No response from 127.0.0.1:1", "--address");
  }

  @Test
  void invalidAddressIsRejectedWithReason() {
    assertThat(node.meshctl("nodes", "-a", "my_host:7626").err())
        .contains("'my_host:7626'", "contains an underscore");
    assertThat(node.meshctl("nodes", "-a", "my host").err()).contains("expected: host:port");
  }

  @Test
  void detectsServerThatIsNotAnAdminPort() {
    node.on("GET /mesh/v1/traffic", 200, "<html>");

    FakeNode.Run run = node.meshctl("graph");

    assertThat(run.code()).isEqualTo(4);
    assertThat(run.err()).contains("is not an Actormesh admin port");

    node.on(
        "GET /mesh/v1/traffic",
        404,
        "{\"detail\":\"No route matches GET /mesh/v1/traffic.\",\"code\":\"MESH-NOT-FOUND\"}");
    assertThat(node.meshctl("graph").err()).contains("8080 is the ingress port");
  }

  @Test
  void graphShowsAggregatedTrafficByDefault() {
    String calls = "\"calls\":{\"callsPerSecond\":%s,\"p50Micros\":900,\"inFlight\":0}";
    node.on(
        "GET /mesh/v1/traffic",
        200,
        ("{\"edges\":[{\"from\":\"service:cart\",\"to\":\"stock\"," + calls + "},").formatted("2")
            + ("{\"from\":\"http\",\"to\":\"cart\"," + calls + "}]}").formatted("30"));

    assertThat(node.meshctl("graph").out())
        .isEqualTo(
            """
            CALLER        CALLEE  CALLS/S  FAILED/S     P50  P99  IN FLIGHT  REJECTED/S
            HTTP clients  cart         30         0  900 µs    -          0           0
            cart          stock       2.0         0  900 µs    -          0           0
            """);
  }

  @Test
  void identicalErrorsOfNodesAreGrouped() {
    node.on(
        "PUT /mesh/v1/policies/greeter?wait=10s",
        400,
        "{\"detail\":\"a: unknown key\\nb: unknown key\",\"code\":\"MESH-BAD-REQUEST\"}");

    assertThat(node.meshctl("policies", "put", "greeter", "-s", "deadlin = 2 s").err())
        .isEqualTo("meshctl: a, b: unknown key (MESH-BAD-REQUEST)\n");
  }

  @Test
  void optionsOverrideEnvironmentWhichOverridesConfigFile(@TempDir Path folder) throws IOException {
    node.on("GET /mesh/v1/services", 200, "{\"services\":[]}");
    Path file = folder.resolve("meshctl.properties");
    Files.writeString(file, "address = " + node.address() + "\ntoken = of-the-file\n");
    String config = file.toString();

    assertThat(token(Map.of("MESHCTL_CONFIG", config))).isEqualTo("Bearer of-the-file");
    assertThat(token(Map.of("MESHCTL_CONFIG", config, "MESHCTL_TOKEN", "of-the-environment")))
        .isEqualTo("Bearer of-the-environment");
    assertThat(token(Map.of("MESHCTL_TOKEN", "x"), "--config", config, "--token", "of-the-option"))
        .isEqualTo("Bearer of-the-option");

    Files.writeString(file, "adress = x");
    FakeNode.Run misspelled = FakeNode.run(Map.of("MESHCTL_CONFIG", config), "", "services");
    assertThat(misspelled.code()).isEqualTo(2);
    assertThat(misspelled.err()).contains("[adress] (expected: address, token, ca)");
  }

  private static String token(Map<String, String> environment, String... extraArgs) {
    String[] args = new String[extraArgs.length + 1];
    args[0] = "services";
    System.arraycopy(extraArgs, 0, args, 1, extraArgs.length);
    assertThat(FakeNode.run(environment, "", args).code()).isZero();
    return String.join("", node.lastRequest().headers().getOrDefault("Authorization", List.of()));
  }

  @Test
  void policyChangeSendsAuthorAndListsPendingNodes() {
    node.on(
        "PATCH /mesh/v1/policies/greeter?wait=10s",
        202,
        "{\"name\":\"greeter\",\"revision\":3,\"applied\":\"2/3\",\"missing\":{\"c\":\"no"
            + " response\"},\"kept\":\"0/3\",\"warnings\":[\"Only in memory.\"]}");

    FakeNode.Run run =
        node.meshctl(
            "policies",
            "put",
            "greeter",
            "--merge",
            "--set",
            "deadline = 2 s",
            "--if-revision",
            "2");

    assertThat(run.code()).isEqualTo(5);
    assertThat(run.out())
        .isEqualTo(
            """
            greeter is at revision 3, applied on 2/3 nodes.
            ! Not yet applied on c: no response
            ! Only in memory.
            """);
    assertThat(node.lastRequest().body()).isEqualTo("deadline = 2 s");
    assertThat(node.lastRequest().headers())
        .containsEntry("X-author", List.of("ann"))
        .containsEntry("If-match", List.of("\"2\""));
  }

  @Test
  void rollbackSendsRevisionAndEncodedAuthorAndRejectsAnEmptyRevision() {
    node.on("POST /mesh/v1/policies/a/rollback?revision=0&wait=10s", 200, "{}");

    FakeNode.Run run =
        node.meshctl("policies", "rollback", "a", "0", "--if-revision", "1", "--author", "Jü 李");

    assertThat(run.code()).as(run.err()).isZero();
    assertThat(node.lastRequest().headers())
        .containsEntry("X-author", List.of("UTF-8''J%C3%BC%20%E6%9D%8E"))
        .containsEntry("If-match", List.of("\"1\""));
    assertThat(node.meshctl("policies", "delete", "a", "--if-revision", "").err())
        .contains("--if-revision");
  }

  @Test
  void invalidPolicyFailsCheckAndDiff() {
    node.on(
        "PUT /mesh/v1/policies/greeter?dryRun=true",
        422,
        "{\"problems\":[\"deadline: '-1' (expected: >"
            + " 0)\"],\"warnings\":[],\"differences\":[],\"missing\":{\"c\":\"unreachable\"}}");

    FakeNode.Run check = node.meshctl("policies", "check", "greeter", "-s", "deadline = -1");
    FakeNode.Run diff = node.meshctl("policies", "diff", "greeter", "-s", "deadline = -1");

    assertThat(check.code()).isEqualTo(1);
    assertThat(check.out())
        .isEqualTo("Error: deadline: '-1' (expected: > 0)\n! Not validated by c: unreachable\n");
    assertThat(diff.code()).isEqualTo(3);
    assertThat(diff.err()).contains("expected: > 0");
  }

  @Test
  void diffShowsCurrentAndProposedRules() {
    node.on(
        "PUT /mesh/v1/policies/greeter?dryRun=true",
        200,
        """
        {"problems":[],"warnings":[],"missing":{},"revision":4,"differences":[{"service":"greeter","key":"routes",
          "now":[],"then":[{"split":{"version:2":1}}],"nodes":["a"]}]}\
        """);
    assertThat(node.meshctl("policies", "diff", "greeter", "-s", "routes = []").out())
        .isEqualTo(
            """
            SERVICE  SETTING  CURRENT  PROPOSED                     NODES
            greeter  routes   []       [{"split":{"version:2":1}}]  all

            To apply exactly these changes, use --if-revision 4.
            """);
  }

  @Test
  void settingsFileMustBeUtf8(@TempDir Path folder) throws IOException {
    node.on("PUT /mesh/v1/policies/greeter?wait=10s", 200, "{\"name\":\"greeter\"}");
    String text = "\uFEFFdeadline = 2 s # \u00fc\r\n";
    Path settings = Files.writeString(folder.resolve("greeter.conf"), text);
    node.meshctl("policies", "put", "greeter", "-f", settings.toString());
    assertThat(node.lastRequest().body()).isEqualTo(text);

    for (var charset : List.of(UTF_16LE, UTF_16BE, ISO_8859_1)) {
      Files.write(settings, text.getBytes(charset));
      FakeNode.Run run = node.meshctl("policies", "put", "greeter", "-f", settings.toString());
      assertThat(run.code()).isEqualTo(2);
      assertThat(run.err())
          .contains(settings + " is not valid UTF-8", "Save the settings as UTF-8");
    }
  }

  @Test
  void configFileMustBeUtf8(@TempDir Path folder) throws IOException {
    node.on("GET /mesh/v1/policies", 200, "{\"policies\":[]}");
    String text = "\uFEFFaddress = " + node.address() + "\r\n";
    Path file = Files.writeString(folder.resolve("own"), text);
    Map<String, String> environment = Map.of("MESHCTL_CONFIG", file.toString());
    assertThat(FakeNode.run(environment, "", "policies", "get").code()).isZero();

    Files.writeString(file, text, UTF_16LE);
    assertThat(FakeNode.run(environment, "", "policies", "get").err())
        .contains(file + " is not valid UTF-8", "Save the file as UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "a.conf, , application/hocon",
    "a.json, , application/hocon",
    "a.YML, , application/yaml",
    "a.txt, yaml, application/yaml",
    "a.yaml, hocon, application/hocon"
  })
  void optionOrExtensionSelectsTheFormat(
      String name, @Nullable String format, String mediaType, @TempDir Path folder)
      throws IOException {
    node.on("PUT /mesh/v1/policies/greeter?wait=10s", 200, "{\"name\":\"greeter\"}");
    String file = Files.writeString(folder.resolve(name), "{}").toString();
    if (format == null) {
      node.meshctl("policies", "put", "greeter", "-f", file);
    } else {
      node.meshctl("policies", "put", "greeter", "-f", file, "--format", format);
    }
    assertThat(node.lastRequest().headers().get("Content-type")).containsExactly(mediaType);
  }

  @ParameterizedTest
  @CsvSource({"-, standard input", "greeter.txt, greeter.txt"})
  void formatIsNeverGuessed(String file, String source) {
    FakeNode.Run run = node.meshctl("policies", "put", "greeter", "-f", file);
    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("The format of " + source + " is unknown", "--format yaml");
  }

  @Test
  void multilineSettingsArePrintedInOneRow() {
    node.on(
        "GET /mesh/v1/policies",
        200,
        """
        {"policies":[{"name":"greeter","revision":1,"author":"ann","at":"2030-01-01T11:59:58Z",
          "settings":"{\\n  \\"deadline\\" : \\"2 s\\"\\n}","refusedHere":[]}]}\
        """);

    assertThat(node.meshctl("policies", "get").out())
        .isEqualTo(
            """
            POLICY   REVISION  AUTHOR  AGE  SETTINGS
            greeter         1  ann     2 s  { "deadline" : "2 s" }
            """);
  }

  @Test
  void checkExitsWithOneForWarningButNotForInfo() {
    String finding =
        "{\"code\":\"CHECK-CLOCKS\",\"severity\":\"%s\",\"about\":\"node b\","
            + "\"explanation\":\"The clock is slow.\",\"fix\":\"Use NTP.\"}";
    String page = "{\"nodes\":1,\"services\":2,\"findings\":[" + finding + "]}";

    node.on("GET /mesh/v1/check", 200, page.formatted("warning"));
    FakeNode.Run warning = node.meshctl("check");
    node.on("GET /mesh/v1/check", 200, page.formatted("info"));

    assertThat(warning.code()).isEqualTo(1);
    assertThat(warning.out())
        .isEqualTo(
            """
            WARNING  node b  (CHECK-CLOCKS)
              The clock is slow.
              → Use NTP.

            Checked 1 node and 2 services: 1 finding.
            """);
    assertThat(node.meshctl("check").code()).isZero();
  }

  @Test
  void tapShowsCallsAndOmittedCount() {
    node.on(
        "GET /mesh/v1/tap?outcome=failed",
        200,
        """

        {"node":"a","dropped":7}
        {"at":0,"node":"a","caller":"cart","service":"stock","operation":"reserve","outcome":"OK",
        """
                .stripTrailing()
            + "\"endpoint\":\"b/0\",\"attempts\":2,\"totalMicros\":1500,\"headers\":{\"tenant\":\"t1\"}}\n");

    FakeNode.Run run = node.meshctl("tap", "--outcome", "failed", "-n", "1");

    assertThat(run.code()).isZero();
    assertThat(run.out())
        .startsWith("… 7 calls omitted on a\n")
        .endsWith("cart → stock/reserve  OK  1.5 ms  at b/0  2 attempts  tenant: t1\n");
    assertThat(node.meshctl("tap", "--outcome", "failed").code()).isEqualTo(4);
  }

  @Test
  void usageErrorsAreBriefAndSubcommandsHaveHelp() {
    FakeNode.Run run = node.meshctl("nodez");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.err()).contains("nodez", "Did you mean", "nodes").hasLineCount(3);
    assertThat(node.meshctl("endpoints").err())
        .hasLineCount(2)
        .contains("<service>", "'meshctl endpoints --help'");
    assertThat(node.meshctl("policies").code()).isEqualTo(2);
    assertThat(node.meshctl("policies").err()).contains("rollback");
    assertThat(node.meshctl("tap", "--outcome", "lost").err()).contains("expected: OK, failed");
    FakeNode.Run help = node.meshctl("policies", "put", "--help");
    assertThat(help.code()).isZero();
    assertThat(help.out()).contains("--if-revision", "--address");
  }

  @Test
  void completionScriptContainsCommandsAndOptions() {
    FakeNode.Run run = node.meshctl("completion");

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("complete -F _complete_meshctl", "policies", "--if-revision");
  }

  @Test
  void failuresShowsAttemptsAndFix() {
    node.on(
        "GET /mesh/v1/failures?service=stock",
        200,
        """
        {"failures":[
          {"node":"a","millisAgo":4200,"caller":"cart","service":"stock","operation":"reserve","code":"MESH-OVERLOADED",
           "message":"b/0 has a full queue.","fix":"Retry later.","elapsedMicros":1234,"traceId":"0af7",
           "attempts":["b/0: rejected after 1 ms"],"candidates":["c/0: draining"],"alike":3}],
         "missing":["d"]}\
        """);

    assertThat(node.meshctl("failures", "--service", "stock").out())
        .isEqualTo(
            """
            4 s ago  cart → stock/reserve  MESH-OVERLOADED after 1.2 ms
              b/0 has a full queue.
              tried b/0: rejected after 1 ms
              candidate c/0: draining
              trace 0af7

            → MESH-OVERLOADED: Retry later.

            Results are incomplete: no response from d.
            """);
    node.on("GET /mesh/v1/failures?trace=1", 200, "{\"counts\":[{\"count\":2}],\"failures\":[]}");
    assertThat(node.meshctl("failures", "--trace", "1").out()).startsWith("No recent failed calls");
    assertThat(node.meshctl("failures", "--service", "stock", "-o", "json").out())
        .contains("MESH-OVERLOADED");
  }

  @Test
  void topMarksCallsThatWereNeverSent() {
    node.on(
        "GET /mesh/v1/top",
        200,
        "{\"rows\":[{\"service\":\"cart\",\"node\":\"\",\"calls\":{\"callsPerSecond\":4}}]}");

    assertThat(node.meshctl("top", "-n", "1").out()).containsPattern("cart +\\(not sent\\) +4.0");
  }

  @Test
  void applicationErrorsCountAsRejectedNotFailed() {
    String rejected =
        "{\"failures\":[{\"service\":\"cart\",\"operation\":\"add\",\"traceId\":\"0af7\","
            + "\"code\":\"MESH-REJECTED\",\"message\":\"sold out\"}],\"missing\":[]}";
    String calls =
        "\"calls\":{\"callsPerSecond\":4,\"failuresPerSecond\":3,\"rejectedPerSecond\":3,\"inFlight\":0}";
    node.on(
            "GET /mesh/v1/top",
            200,
            "{\"rows\":[{\"service\":\"cart\",\"node\":\"a\"," + calls + "}]}")
        .on(
            "GET /mesh/v1/traffic",
            200,
            "{\"edges\":[{\"from\":\"http\",\"to\":\"cart\"," + calls + "}]}")
        .on(
            "GET /mesh/v1/services/cart",
            200,
            "{\"endpoints\":[{\"endpoint\":\"a/0\",\"state\":\"READY\"," + calls + "}]}")
        .on("GET /mesh/v1/failures", 200, rejected);

    assertThat(node.meshctl("top", "-n", "1").out())
        .isEqualTo(
            """
            SERVICE  NODE  CALLS/S  FAILED/S  FAILED  P50  P99  IN FLIGHT  REJECTED/S  ATTEMPTS/S
            cart     a         4.0         0   0.0 %    -    -          0         3.0           -

            """);
    assertThat(node.meshctl("graph").out()).containsPattern("cart +4.0 +0 +- +- +0 +3.0\n");
    assertThat(node.meshctl("endpoints", "cart").out()).containsPattern("READY .* 4.0 +0 .* 3.0");
    assertThat(node.meshctl("failures").out()).startsWith("No recent failed calls");
    node.on("GET /mesh/v1/failures?trace=0af7", 200, rejected);
    for (String option : List.of("--rejected", "--trace=0af7")) {
      assertThat(node.meshctl("failures", option).out()).contains("cart/add", "sold out");
    }
  }

  @Test
  void keysLocatesKeyWithExplanation() {
    node.on(
        "GET /mesh/v1/services/cart/keys?key=42",
        200,
        """
        {"field":"cartId","partitions":64,"unplaced":"7","missing":[],
         "key":{"key":"42","partition":5,"endpoint":"a/0","because":"It is in partition 5."},
         "nodes":[{"endpoint":"a/0","node":"a","held":"0-6,8-63","partitions":63,
                   "hosted":{"actors":12,"queued":1,"inProgress":2,"endedPerSecond":30.5}}]}
        """);

    assertThat(node.meshctl("keys", "cart", "--key", "42").out())
        .isEqualTo(
            """
            cartId 42 is on a/0.
            It is in partition 5.

            ENDPOINT  PARTITIONS  ACTORS  QUEUED  RUNNING  CALLS/S  PARTITION IDS
            a/0               63      12       1        2       31  0-6,8-63
            Unassigned partitions: 7
            """);
  }

  @Test
  void changesListsNodeAndPolicyEventsNewestFirst() {
    node.on(
            "GET /mesh/v1/timeline",
            200,
            """
            {"events":[{"at":"2030-01-01T11:50:00Z","node":"b","state":"ready"},
                       {"at":"2030-01-01T11:59:00Z","node":"b","state":"lost"}]}\
            """)
        .on("GET /mesh/v1/policies", 200, "{\"policies\":[{\"name\":\"stock\"}]}")
        .on(
            "GET /mesh/v1/policies/stock/history",
            200,
            """
            {"revisions":[{"revision":1,"author":"ann","at":"2030-01-01T11:55:00Z","settings":"deadline=2s\\nrate=5"}]}\
            """);

    assertThat(node.meshctl("changes").out())
        .isEqualTo(
            """
            AGE     RESOURCE      CHANGED TO          AUTHOR
            60 s    node b        lost                -
            5 min   policy stock  deadline=2s rate=5  ann
            10 min  node b        ready               -
            """);
    assertThat(node.meshctl("changes", "-n", "1").out()).contains("lost").doesNotContain("ready");
  }
}
