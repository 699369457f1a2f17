package io.actormesh.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.Program;
import io.actormesh.test.StartsJvms;
import io.actormesh.test.UncontactedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trains the gateway in its own JVM. */
@Tag("release")
@StartsJvms
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class GatewayTrainingTest {

  @Test
  void trainsWithoutBackendsOrSecrets(@TempDir Path folder) throws Exception {
    try (UncontactedServer server = new UncontactedServer()) {
      Path file =
          Files.writeString(
              folder.resolve("gateway.conf"),
              """
              actormesh {
                training = on
                profile = prod
                admin.token = ${MISSING_TOKEN}
                external.billing.endpoints = [{ address = "SERVER" }]
                ingress.proxy = [{ prefix = "/", service = billing }]
                ingress.auth.jwt.jwks = "http://SERVER/keys"
              }
              """
                  .replace("SERVER", server.address()));

      String output =
          Program.java("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"))
              .arguments(Gateway.class.getName(), file.toString())
              .timeout(Duration.ofMinutes(5))
              .run()
              .assertSuccess();

      assertThat(output).contains("The training run is complete");
    }
  }
}
