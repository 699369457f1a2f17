package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ConsumersCommandTest {

  private static final String MAIL =
      """
      "name":"mail","service":"orders","pendingEvents":12,"oldestPendingMs":180000,"failingKeys":2,
      "runningOn":["a","b"],"missingOn":["c"],"status":"failing"\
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
  void listShowsBacklogAndIncompleteResults() {
    node.on(
        "GET /mesh/v1/consumers",
        200,
        "{\"consumers\":[{" + MAIL + "}],\"missing\":{\"d\":\"Connection refused\"}}");

    assertThat(node.meshctl("consumers").out())
        .isEqualTo(node.meshctl("consumers", "list").out())
        .isEqualTo(
            """
            CONSUMER  SERVICE  PENDING  OLDEST  FAILING KEYS  NODES         STATUS
            mail      orders        12   3 min             2  2 (not on c)  failing
            ! Results are incomplete: d: Connection refused
            """);
    assertThat(node.meshctl("consumers", "-o", "json").out()).contains("\"pendingEvents\" : 12");
  }

  @Test
  void jsonOutputKeepsEveryDigitOfADecimal() {
    node.on(
        "GET /mesh/v1/consumers",
        200,
        "{\"consumers\":[],\"amounts\":[12345678901234567890.123456789,19.90]}");

    assertThat(node.meshctl("consumers", "-o", "json").out())
        .contains("12345678901234567890.123456789, 19.90");
  }

  @Test
  void showPrintsKeysAndErrorsWithoutControlCharacters() {
    String failures =
        """
        ,"next":"b","failures":[{"key":"a\\u001bb","sequenceNumber":7,"attempts":3,"status":"failing",
        "nextAttempt":"2030-01-01T12:00:08Z","error":"No\\n  \\u009bway"}]}\
        """;
    node.on("GET /mesh/v1/consumers/a%2Fb?limit=1", 200, "{" + MAIL + failures);

    assertThat(node.meshctl("consumers", "show", "a/b", "--limit", "1").out())
        .endsWith(
            """
            KEY  EVENT  ATTEMPTS  STATUS   NEXT ATTEMPT  ERROR
            a?b      7         3  failing  in 8 s        No ?way
            More keys are failing. To list them, pass the last key as --after.
            """);
  }

  @Test
  void pausedKeyHasNoNextAttemptAndLowerBoundsAreMarked() {
    String rest =
        """
        ,"lowerBounds":true,"warnings":["Lower bounds."],"failures":[
        {"key":"a","sequenceNumber":7,"attempts":3,"status":"paused","error":"No"},
        {"key":"b","sequenceNumber":1,"attempts":1,"status":"failing","nextAttempt":"now","error":"No"}]}\
        """;
    node.on("GET /mesh/v1/consumers/mail?limit=100", 200, "{" + MAIL + rest);

    assertThat(node.meshctl("consumers", "show", "mail").out())
        .contains(" 12+ ", "! Lower bounds.", "paused   none", "failing  now");
  }

  @Test
  void retryRequiresAKeyOrAll() {
    node.on("POST /mesh/v1/consumers/mail/retry?all=true", 200, "{\"retriedKeys\":2}");

    assertThat(node.meshctl("consumers", "retry", "mail", "--all").out())
        .isEqualTo("Retrying 2 keys.\n");
    assertThat(node.meshctl("consumers", "retry", "mail", "").err()).contains("<key> or --all");
    assertThat(node.meshctl("consumers", "retry", "mail", "ann", "--all").code())
        .isEqualTo(ExitStatus.USAGE.code());
  }

  @Test
  void olderNodeIsExplained() {
    node.on(
        "GET /mesh/v1/consumers/old?limit=100",
        404,
        "{\"code\":\"MESH-NOT-FOUND\",\"detail\":\"Path not found. Available paths: /metrics.\"}");

    assertThat(node.meshctl("consumers", "show", "old").err()).contains("an updated node");
  }

  @Test
  void completionIncludesTheSubcommands() {
    assertThat(node.meshctl("completion").out()).contains("consumers_skip", "consumers_retire");
  }
}
