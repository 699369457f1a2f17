package io.actormesh.test.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A Markdown table of simulation results. */
public final class MarkdownTable {

  private final List<String> headers;
  private final List<List<String>> rows = new ArrayList<>();

  /** Creates a table. The first header belongs to the column of row labels. */
  public MarkdownTable(String firstHeader, List<String> otherHeaders) {
    this.headers = prepend(firstHeader, otherHeaders);
  }

  public MarkdownTable(String firstHeader, String... otherHeaders) {
    this(firstHeader, List.of(otherHeaders));
  }

  /** Adds a row, which must have one cell for each column after the first. */
  public MarkdownTable row(String label, List<String> cells) {
    if (cells.size() != headers.size() - 1) {
      throw new IllegalArgumentException(
          "cells of row %s: %d (expected: %d)".formatted(label, cells.size(), headers.size() - 1));
    }
    rows.add(prepend(label, cells));
    return this;
  }

  public MarkdownTable row(String label, String... cells) {
    return row(label, List.of(cells));
  }

  /** Prints the caption and the table to standard output. */
  public void print(String caption) {
    System.out.print("\n" + caption + "\n\n" + this);
  }

  /** Formats a number with the given number of decimal places, regardless of the locale. */
  public static String number(double value, int decimals) {
    return String.format(Locale.ROOT, "%,." + decimals + "f", value);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(line(headers));
    text.append("|---".repeat(headers.size())).append("|\n");
    rows.forEach(row -> text.append(line(row)));
    return text.toString();
  }

  private static String line(List<String> cells) {
    return "| " + String.join(" | ", cells) + " |\n";
  }

  private static List<String> prepend(String first, List<String> rest) {
    List<String> all = new ArrayList<>(rest);
    all.add(0, first);
    return all;
  }
}
