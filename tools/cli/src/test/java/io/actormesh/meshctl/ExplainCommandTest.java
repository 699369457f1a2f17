package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ExplainCommandTest {

  @Test
  void pathShowsTheMatchingRoute() throws IOException {
    try (FakeNode node = new FakeNode()) {
      node.on(
          "GET /mesh/v1/routes/explain?url=%2Fcart&method=POST",
          200,
          "{\"route\":\"/cart/*\",\"setting\":\"proxy[0].prefix\",\"action\":\"forward to shop as /\"}");

      assertThat(node.meshctl("explain", "/cart", "-X", "POST").out())
          .isEqualTo(
              """
              The request matches the route /cart/*.
              Setting: proxy[0].prefix
              Action: forward to shop as /
              """);
      assertThat(node.meshctl("explain", "/cart", "--caller", "a").err())
          .contains("only --method and --header");
      assertThat(node.meshctl("explain", "cart", "-X", "POST").err()).contains("use --operation");
    }
  }
}
