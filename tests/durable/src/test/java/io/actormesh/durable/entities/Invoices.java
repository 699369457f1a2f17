package io.actormesh.durable.entities;

import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/** The service of docs/how-to/services.md. */
final class Invoices {

  sealed interface Command {}

  record Issue(String id, String customer, String sku, ActorRef<Invoice> replyTo)
      implements Command {}

  record Show(String id, ActorRef<StatusReply<Invoice>> replyTo) implements Command {}

  record Invoice(String id, long cents) {}

  sealed interface Catalog {}

  record GetPrice(String sku, ActorRef<StatusReply<Long>> replyTo) implements Catalog {}

  sealed interface Customers {}

  record GetDiscount(String customer, ActorRef<Integer> replyTo) implements Customers {}

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("invoices", Command.class)
          .operation(Show.class, OperationBuilder::idempotent)
          .build();
  static final ServiceContract<Catalog> CATALOG = ServiceContract.of("catalog", Catalog.class);
  static final ServiceContract<Customers> CUSTOMERS =
      ServiceContract.of("customers", Customers.class);

  private final DataSource database;

  Invoices(DataSource database) {
    this.database = database;
  }

  Behavior<Command> behavior(ServiceClients clients) {
    return clients
        .handlers(CONTRACT)
        .on(Issue.class, Issue::replyTo, this::issue)
        .onStatus(Show.class, Show::replyTo, this::show)
        .build();
  }

  private Invoice issue(Issue issue, ServiceClients clients) throws SQLException {
    var price = clients.client(CATALOG).askWithStatus(GetPrice::new, issue.sku());
    var discount = clients.client(CUSTOMERS).ask(GetDiscount::new, issue.customer());
    Invoice invoice = new Invoice(issue.id(), price.join() * (100 - discount.join()) / 100);
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO invoices (id, cents) VALUES (?, ?)")) {
      insert.setString(1, invoice.id());
      insert.setLong(2, invoice.cents());
      insert.executeUpdate();
      return invoice;
    }
  }

  private Invoice show(Show show, ServiceClients clients) throws SQLException {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            connection.prepareStatement("SELECT cents FROM invoices WHERE id = ?")) {
      select.setString(1, show.id());
      try (ResultSet row = select.executeQuery()) {
        if (!row.next()) {
          throw new StatusReply.ErrorMessage("Invoice not found: " + show.id());
        }
        return new Invoice(show.id(), row.getLong("cents"));
      }
    }
  }
}
