package io.actormesh.samples.polyglot;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.test.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Needs("node_grpc")
class PolyglotAppTest {

  @Test
  void splitsTrafficAndLosesNoCallWhenInstanceIsKilled() throws Exception {
    Program check = Program.of("node", "-e", "require.resolve('@grpc/grpc-js')");
    Prerequisites.require(check.succeeds(), "gRPC for Node.js");
    List<String> lines = new ArrayList<>();

    boolean succeeded = new PolyglotApp(Path.of("node"), lines::add).run();

    String output = String.join("\n", lines);
    assertThat(succeeded).as(output).isTrue();
    String[] phases = output.split("\n\n", -1);
    assertThat(phases[1]).contains("(v1-a)", "(v1-b)").doesNotContain("(v2)");
    Matcher canary = Pattern.compile("(\\d+) .*\\(v2\\)").matcher(phases[2]);
    assertThat(canary.find()).as(output).isTrue();
    assertThat(Integer.parseInt(canary.group(1))).isBetween(50, 150);
  }
}
