package com.example.bank;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import java.util.concurrent.CompletionStage;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
record AccountController(ServiceClient<Account.Command> accounts) {

  private static final long MAX_CENTS = 100_000_000;

  @PostMapping("/accounts/{owner}/deposits")
  CompletionStage<Account.Balance> deposit(
      @PathVariable String owner,
      @RequestParam long cents,
      @RequestHeader("Idempotency-Key") String key,
      MeshRequest request) {
    requireValid(cents);
    return accounts
        .forRequest(request)
        .withIdempotencyKey(key)
        .ask(replyTo -> new Account.Deposit(owner, cents, replyTo));
  }

  @PostMapping("/accounts/{owner}/withdrawals")
  CompletionStage<Account.Balance> withdraw(
      @PathVariable String owner, @RequestParam long cents, MeshRequest request) {
    requireValid(cents);
    return accounts
        .forRequest(request)
        .askWithStatus(replyTo -> new Account.Withdraw(owner, cents, replyTo));
  }

  private static void requireValid(long cents) {
    if (cents < 1 || cents > MAX_CENTS) {
      throw new ResponseStatusException(
          HttpStatus.BAD_REQUEST, "cents: " + cents + " (expected: 1 to " + MAX_CENTS + ")");
    }
  }
}
