package io.actormesh.benchmarks.spring;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The ledger with Spring Boot's defaults. Each request is one SQL statement. */
@SpringBootApplication
@RestController
@RequestMapping("/accounts/{id}")
public class SpringLedger {
  private static final String POST =
      """
      WITH updated AS (
        UPDATE account SET balance = balance + :amount
        WHERE id = :id AND balance + :amount >= -100000 RETURNING balance),
      inserted AS (INSERT INTO entry (account, amount, text) SELECT :id, :amount, :text FROM updated)
      SELECT balance FROM updated
      """;

  private static final String READ =
      """
      SELECT account.balance, latest.amount, latest.text, latest.at
      FROM account LEFT JOIN LATERAL (
        SELECT * FROM entry WHERE entry.account = account.id ORDER BY entry.id DESC LIMIT 10) latest ON true
      WHERE account.id = ? ORDER BY latest.id DESC
      """;

  public record Post(long amount, String text) {}

  public record Balance(long balance) {}

  public record Entry(long amount, String text, Instant at) {}

  public record Statement(long balance, List<Entry> latest) {}

  private final JdbcClient database;

  SpringLedger(JdbcClient database) {
    this.database = database;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(SpringLedger.class, arguments);
  }

  @PostMapping
  Balance post(@PathVariable int id, @RequestBody Post post) {
    return database
        .sql(POST)
        .param("id", id)
        .param("amount", post.amount())
        .param("text", post.text())
        .query((row, index) -> new Balance(row.getLong(1)))
        .optional()
        .orElseThrow(() -> new ResponseStatusException(HttpStatus.UNPROCESSABLE_ENTITY));
  }

  @GetMapping
  Statement read(@PathVariable int id) {
    return database.sql(READ).param(id).query(SpringLedger::statement);
  }

  private static Statement statement(ResultSet rows) throws SQLException {
    long balance = 0;
    List<Entry> latest = new ArrayList<>();
    while (rows.next()) {
      balance = rows.getLong(1);
      Timestamp at = rows.getTimestamp(4);
      if (at != null) {
        latest.add(new Entry(rows.getLong(2), rows.getString(3), at.toInstant()));
      }
    }
    return new Statement(balance, latest);
  }
}
