package com.example.bank;

import io.actormesh.client.HttpServiceClient;
import io.actormesh.client.MeshClient;
import io.actormesh.runtime.failure.MeshFailure;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Writes numbered entries from 16 threads until its input ends, and never repeats a call itself.
 * It prints the outcome of each write, and then the stored entries.
 */
public final class WriteLoad {
  private static final int GROUPS = 8;
  private static final Set<String> USED = ConcurrentHashMap.newKeySet();
  private static volatile boolean stopped;

  public static void main(String[] args) throws IOException, InterruptedException {
    URI[] ingresses = Stream.of(System.getenv("BANK_URLS").split(",")).map(URI::create).toArray(URI[]::new);
    var tokens = new Tokens(URI.create(System.getenv("TOKEN_URL")), "bank-import", System.getenv("CLIENT_SECRET"));
    HttpServiceClient<Account.Command> accounts =
        MeshClient.builder(ingresses).token(tokens).build().client(Account.CONTRACT).withDeadline(Duration.ofMinutes(2));

    List<Thread> writers = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      String prefix = "a" + group;
      for (String kind : List.of("deposit", "note")) {
        writers.add(new Thread(() -> write(accounts, prefix, kind)));
      }
    }
    writers.forEach(Thread::start);
    System.in.readAllBytes();
    stopped = true;
    for (Thread writer : writers) {
      writer.join();
    }
    for (String id : USED) {
      accounts.ask(Account.GetEntries::new, id).join().forEach(entry -> System.out.println("STORED " + entry));
    }
  }

  private static void write(HttpServiceClient<Account.Command> accounts, String prefix, String kind) {
    for (int number = 0; !stopped; number++) {
      // Moving on to a new account bounds the size of each account's state.
      String id = prefix + "-" + number / 500;
      USED.add(id);
      String entry = kind + "-" + prefix + "-" + number;
      CompletableFuture<Long> reply =
          kind.equals("deposit")
              ? accounts.askWithStatus(Account.Deposit::new, id, entry, 1L)
              : accounts.ask(Account.AddNote::new, id, entry);
      try {
        reply.join();
        System.out.println("ACKNOWLEDGED " + entry);
      } catch (CompletionException e) {
        MeshFailure failure = (MeshFailure) e.getCause();
        System.out.println(failure.started() + " " + entry + " " + failure.code() + " " + failure.detail().message());
      }
    }
  }
}
