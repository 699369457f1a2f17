package io.actormesh.benchmarks.ledger;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.SplittableRandom;
import java.util.function.Supplier;

/** A seeded sequence of HTTP requests to a range of accounts. Not thread-safe. */
public final class Postings implements Supplier<byte[]> {
  private final SplittableRandom random = new SplittableRandom(1);
  private final int firstAccount;
  private final int accounts;
  private final double writeShare;
  private long writes;

  public Postings(int firstAccount, int accounts, double writeShare) {
    this.firstAccount = firstAccount;
    this.accounts = accounts;
    this.writeShare = writeShare;
  }

  /** Returns the number of requests so far that store an entry. */
  long writes() {
    return writes;
  }

  @Override
  public byte[] get() {
    String head =
        " /accounts/"
            + (firstAccount + random.nextInt(accounts))
            + " HTTP/1.1\r\nHost: localhost\r\n";
    if (random.nextDouble() >= writeShare) {
      return ("GET" + head + "\r\n").getBytes(US_ASCII);
    }
    writes++;
    String body = "{\"amount\":" + (random.nextBoolean() ? 100 : -70) + ",\"text\":\"groceries\"}";
    return ("POST"
            + head
            + "Content-Type: application/json\r\nContent-Length: "
            + body.length()
            + "\r\n\r\n"
            + body)
        .getBytes(US_ASCII);
  }
}
