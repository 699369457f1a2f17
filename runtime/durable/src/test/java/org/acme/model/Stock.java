package org.acme.model;

/** A mutable class without {@code equals} and {@code hashCode}. */
public final class Stock {
  private int count;

  public void add() {
    count++;
  }

  @Override
  public String toString() {
    return "Stock of " + count;
  }
}
