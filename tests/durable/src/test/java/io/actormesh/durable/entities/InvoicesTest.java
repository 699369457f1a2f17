package io.actormesh.durable.entities;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.actormesh.durable.entities.Invoices.Catalog;
import io.actormesh.durable.entities.Invoices.Customers;
import io.actormesh.durable.entities.Invoices.GetDiscount;
import io.actormesh.durable.entities.Invoices.GetPrice;
import io.actormesh.durable.entities.Invoices.Invoice;
import io.actormesh.durable.entities.Invoices.Issue;
import io.actormesh.durable.entities.Invoices.Show;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.failure.ServiceFailed;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.MeshCluster;
import java.sql.Connection;
import java.sql.Statement;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the service of docs/how-to/services.md against H2. */
@Tag("extended")
class InvoicesTest {

  @Test
  void storesInvoiceAndReportsFailuresOfItsDependencies() throws Exception {
    try (HikariDataSource database = new HikariDataSource()) {
      database.setJdbcUrl("jdbc:h2:mem:invoices");
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute("CREATE TABLE invoices (id VARCHAR(64) PRIMARY KEY, cents BIGINT)");
      }
      try (MeshCluster mesh =
          MeshCluster.builder().nodes(1).each((node, index) -> host(node, database)).start()) {
        ServiceClient<Invoices.Command> invoices = mesh.client(Invoices.CONTRACT);

        assertThat(issue(invoices, "1", "mug")).isEqualTo(new Invoice("1", 810));
        assertThatThrownBy(() -> issue(invoices, "1", "mug"))
            .hasCauseInstanceOf(ServiceFailed.class)
            .hasMessageContaining("IntegrityConstraintViolation");
        assertThatThrownBy(() -> issue(invoices, "2", "boat"))
            .hasCauseInstanceOf(Rejected.class)
            .hasMessageContaining("Product not found: boat");
        assertThat(show(invoices, "1")).isEqualTo(new Invoice("1", 810));
        assertThatThrownBy(() -> show(invoices, "2")).hasMessageContaining("Invoice not found: 2");
      }
    }
  }

  private static void host(MeshNodeBuilder node, HikariDataSource database) {
    node.hostWith(Invoices.CONTRACT, new Invoices(database)::behavior);
    node.host(Invoices.CATALOG, InvoicesTest::catalog);
    node.host(Invoices.CUSTOMERS, InvoicesTest::customers);
  }

  private static Behavior<Catalog> catalog() {
    return Behaviors.receiveMessage(
        message -> {
          GetPrice get = (GetPrice) message;
          get.replyTo()
              .tell(
                  get.sku().equals("mug")
                      ? StatusReply.success(900L)
                      : StatusReply.error("Product not found: " + get.sku()));
          return Behaviors.same();
        });
  }

  private static Behavior<Customers> customers() {
    return Behaviors.receiveMessage(
        message -> {
          ((GetDiscount) message).replyTo().tell(10);
          return Behaviors.same();
        });
  }

  private static Invoice issue(ServiceClient<Invoices.Command> invoices, String id, String sku)
      throws Exception {
    return invoices.<Invoice>ask(r -> new Issue(id, "ann", sku, r)).get(30, SECONDS);
  }

  private static Invoice show(ServiceClient<Invoices.Command> invoices, String id)
      throws Exception {
    return invoices.<Invoice>askWithStatus(r -> new Show(id, r)).get(30, SECONDS);
  }
}
