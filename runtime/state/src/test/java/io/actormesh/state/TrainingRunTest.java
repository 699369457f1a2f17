package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Ledger;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UncontactedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trains an application with a production configuration in its own JVM. */
@Tag("release")
@StartsJvms
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class TrainingRunTest {

  private static final String HANDLER_RAN = "The application's code has run";

  @TempDir Path folder;

  @Test
  void trainsWithoutContactsSecretsOrHandlers() throws Exception {
    try (UncontactedServer server = new UncontactedServer()) {
      Path config =
          Files.writeString(
              folder.resolve("prod.conf"),
              """
              actormesh {
                profile = prod
                cluster { arbiter = database, tls { enabled = on, key-file = missing.pem } }
                state { url = "jdbc:postgresql://SERVER/shop", password = ${MISSING_PASSWORD} }
                ingress.auth.jwt { issuer = "http://SERVER", jwks = "http://SERVER/keys" }
                external.partner.endpoints = [{ address = "SERVER" }]
                consul { address = "http://SERVER", publish = on }
                policies.directory = policies
              }
              """
                  .replace("SERVER", server.address()));

      String output =
          application(
                  "-Dconfig.file=" + config,
                  "-Dactormesh.tracing.enabled=on",
                  "-Dactormesh.tracing.endpoint=http://" + server.address())
              .env("MESH_SEEDS", server.address())
              .env("MESH_TRAINING", "on")
              .run()
              .assertSuccess();

      assertThat(output)
          .contains("This is a training run", "Decoded a greeting", "The training run is complete")
          .doesNotContain(HANDLER_RAN);
      assertThat(folder.toFile().list()).containsExactly("prod.conf");
    }
  }

  @Test
  void failureExitsWithStatusOne() {
    assertThat(application("-Dactormesh.training=on", "-Dbroken=true").run().assertExitCode(1))
        .contains("The training run failed", "Missing class of a greeting");
  }

  @Test
  void mistypedValueIsRejected() {
    assertThat(application().env("MESH_TRAINING", "onn").run().assertExitCode(1))
        .contains("MESH_TRAINING", "onn", "on or off")
        .doesNotContain("This is a training run");
  }

  private Program application(String... options) {
    return Program.java(options)
        .arguments("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
        .arguments(Application.class.getName())
        .in(folder)
        .timeout(Duration.ofMinutes(5));
  }

  /** A message whose constructor shows that a codec has used it. */
  public record Greet(String name, ActorRef<String> replyTo) {
    public Greet {
      if (Boolean.getBoolean("broken")) {
        throw new NoClassDefFoundError("Missing class of a greeting");
      }
      System.out.println("Decoded a greeting");
    }
  }

  static final class Application {
    private Application() {}

    public static void main(String[] args) {
      ServiceContract<Greet> greeter = ServiceContract.of("greeter", Greet.class);
      MeshNodeBuilder node =
          MeshNode.builder()
              .host(greeter, () -> fail())
              .expose(greeter)
              .check(greeter, "partner", () -> fail())
              .routes(context -> fail())
              .guardianWith(clients -> fail());
      Ledger.host(node);
      node.start();
      System.out.println(HANDLER_RAN);
    }

    @SuppressWarnings("TypeParameterUnusedInFormals") // It never returns.
    private static <T> T fail() {
      System.out.println(HANDLER_RAN);
      throw new IllegalStateException(HANDLER_RAN);
    }
  }
}
