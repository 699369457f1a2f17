package io.actormesh.manual;

import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** The queue of docs/how-to/queues.md. */
public final class Mails {
  public record Mail(String to, String text) {}

  public static final Workflow<Mail> QUEUE =
      Workflow.builder("mails", Mail.class)
          .lanes(LaneLimits.concurrency(8))
          .step("send", Mails::send)
          .retries(Duration.ofSeconds(5), Duration.ofMinutes(5), Duration.ofHours(2))
          .build();

  private static CompletionStage<Done> send(Mail mail, StepContext run) throws IOException {
    if (mail.to().endsWith(".invalid")) {
      throw new IOException("The mail server is unavailable");
    }
    System.out.println("Sending " + mail + " with the ID " + run.idempotencyKey());
    return CompletableFuture.completedFuture(Done.done());
  }
}
