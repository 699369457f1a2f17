package io.actormesh.durable.entities;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.ServiceClients;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import javax.sql.DataSource;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/** The service of docs/how-to/jdbc-and-other-services.md. */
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

  private final ServiceClient<Catalog> catalog;
  private final ServiceClient<Customers> customers;
  private final DataSource database;
  private final Executor jdbcThreads;

  private Invoices(ServiceClients clients, DataSource database, Executor jdbcThreads) {
    this.catalog = clients.client(CATALOG);
    this.customers = clients.client(CUSTOMERS);
    this.database = database;
    this.jdbcThreads = jdbcThreads;
  }

  static Behavior<Command> create(
      ServiceClients clients, DataSource database, Executor jdbcThreads) {
    Invoices invoices = new Invoices(clients, database, jdbcThreads);
    return Behaviors.receive(Command.class)
        .onMessage(Issue.class, invoices::onIssue)
        .onMessage(Show.class, invoices::onShow)
        .build();
  }

  private Behavior<Command> onIssue(Issue issue) {
    MeshRequest request = MeshRequest.of(issue.replyTo());
    CompletionStage<Long> price =
        catalog.forRequest(request).askWithStatus(r -> new GetPrice(issue.sku(), r));
    CompletionStage<Integer> discount =
        customers.forRequest(request).ask(r -> new GetDiscount(issue.customer(), r));
    CompletionStage<Invoice> stored =
        price
            .thenCombine(discount, (cents, percent) -> cents * (100 - percent) / 100)
            .thenApplyAsync(cents -> insert(new Invoice(issue.id(), cents)), jdbcThreads);
    MeshReplies.reply(issue.replyTo(), stored);
    return Behaviors.same();
  }

  private Invoice insert(Invoice invoice) {
    try (Connection connection = database.getConnection();
        PreparedStatement insert =
            connection.prepareStatement("INSERT INTO invoices (id, cents) VALUES (?, ?)")) {
      insert.setString(1, invoice.id());
      insert.setLong(2, invoice.cents());
      insert.executeUpdate();
      return invoice;
    } catch (SQLException e) {
      throw new CompletionException(e);
    }
  }

  private Behavior<Command> onShow(Show show) {
    try (Connection connection = database.getConnection();
        PreparedStatement select =
            connection.prepareStatement("SELECT cents FROM invoices WHERE id = ?")) {
      select.setString(1, show.id());
      try (ResultSet row = select.executeQuery()) {
        StatusReply<Invoice> reply =
            row.next()
                ? StatusReply.success(new Invoice(show.id(), row.getLong("cents")))
                : StatusReply.error("Invoice not found: " + show.id());
        show.replyTo().tell(reply);
      }
    } catch (SQLException e) {
      MeshReplies.fail(show.replyTo(), e);
    }
    return Behaviors.same();
  }
}
