package com.example.bank;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Repository;

/** The withdrawal limits, which are in a table that Flyway creates. */
@Repository
public class Limits {

  private static final long DEFAULT_CENTS = 10_000;

  private final JdbcClient jdbc;

  Limits(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  @PreAuthorize("#owner == authentication.name or hasRole('TELLER')")
  public long dailyLimit(String owner) {
    return jdbc.sql("select cents from daily_limit where owner = ?")
        .param(owner)
        .query(Long.class)
        .optional()
        .orElse(DEFAULT_CENTS);
  }
}
