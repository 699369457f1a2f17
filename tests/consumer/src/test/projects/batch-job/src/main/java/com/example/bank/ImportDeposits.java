package com.example.bank;

import io.actormesh.client.HttpServiceClient;
import io.actormesh.client.MeshClient;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

public final class ImportDeposits {
  public static void main(String[] args) throws IOException {
    URI[] ingresses = Stream.of(System.getenv("BANK_URLS").split(",")).map(URI::create).toArray(URI[]::new);
    var tokens = new Tokens(URI.create(System.getenv("TOKEN_URL")), "bank-import", System.getenv("CLIENT_SECRET"));
    MeshClient mesh = MeshClient.builder(ingresses).token(tokens).build();
    HttpServiceClient<Account.Command> accounts = mesh.client(Account.CONTRACT).withDeadline(Duration.ofMinutes(2));

    int failures = 0;
    for (String line : Files.readAllLines(Path.of(args[0]))) {
      String[] fields = line.split(","); // account,reference,cents
      try {
        long balance =
            accounts
                .withIdempotencyKey(fields[1])
                .askWithStatus(Account.Deposit::new, fields[0], fields[1], Long.parseLong(fields[2]))
                .join();
        System.out.println(fields[1] + ": balance " + balance);
      } catch (CompletionException e) {
        if (e.getCause() instanceof MeshFailure failure && failure.code() == FailureCode.REPLY_LOST) {
          System.out.println(fields[1] + ": booked");
        } else {
          System.err.println(fields[1] + ": " + e.getCause().getMessage());
          failures++;
        }
      } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
        System.err.println("Invalid line '" + line + "': " + e.getMessage());
        failures++;
      }
    }
    System.exit(failures == 0 ? 0 : 1);
  }
}
