package com.example.hello;

import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/** A workflow that holds a room until the guest has paid. */
public final class Bookings {
  public static final Workflow<Booking> WORKFLOW =
      Workflow.builder("bookings", Booking.class)
          .step("hold-room", (booking, run) -> print("Holding a room for " + run.id()))
          .undo((booking, run) -> print("Releasing the room of " + run.id()))
          .await("payment", Payment.class, Duration.ofDays(1), Booking::withPayment)
          .step("record-visit", Bookings::recordVisit)
          .build();

  public record Booking(String name, int nights, Optional<Payment> payment) {
    Booking withPayment(Payment received) {
      return new Booking(name, nights, Optional.of(received));
    }
  }

  public record Payment(String reference) {}

  private Bookings() {}

  private static CompletionStage<?> recordVisit(Booking booking, StepContext run) {
    return run.client(Guest.CONTRACT).ask(Guest.AddVisit::new, booking.name(), booking.nights());
  }

  private static CompletionStage<Done> print(String text) {
    System.out.println(text);
    return CompletableFuture.completedFuture(Done.done());
  }
}
