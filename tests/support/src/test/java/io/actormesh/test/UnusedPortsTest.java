package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class UnusedPortsTest {

  /** Prints whether its JVM can reserve the given port. */
  public static final class OtherJvm {
    private OtherJvm() {}

    public static void main(String[] args) {
      System.out.println("reserved: " + UnusedPorts.reserve(Integer.parseInt(args[0])));
    }
  }

  @Test
  void portThatNoServerUsesIsNotGivenToAnotherTest() {
    int port = UnusedPorts.next();

    String output =
        Program.java("-cp", System.getProperty("java.class.path"))
            .arguments(OtherJvm.class.getName(), String.valueOf(port))
            .run()
            .assertSuccess();

    assertThat(output).contains("reserved: false");
    assertThat(UnusedPorts.reserve(port)).isFalse();
  }
}
