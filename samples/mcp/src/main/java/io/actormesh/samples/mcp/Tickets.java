package io.actormesh.samples.mcp;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.ServiceClients;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.pattern.StatusReply;

/** A help desk that keeps its open tickets in memory. It does not depend on MCP. */
public final class Tickets {
  public static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("tickets", Command.class).errors(NoSuchTicket.class).build();

  public sealed interface Command {}

  /**
   * Opens a support ticket.
   *
   * @param title a summary of the problem in one line
   */
  public record Open(String title, Customer customer, ActorRef<Ticket> replyTo)
      implements Command {}

  /**
   * Finds the open tickets whose title contains a text.
   *
   * @param text the text to search for, or an empty string for all tickets
   */
  public record Search(String text, ActorRef<List<Ticket>> replyTo) implements Command {}

  /**
   * Closes a ticket.
   *
   * @param id the ID of an open ticket
   */
  public record Close(int id, ActorRef<StatusReply<Ticket>> replyTo) implements Command {}

  /** Deletes all tickets. */
  public record Purge(ActorRef<Done> replyTo) implements Command {}

  /**
   * The person who has reported a problem.
   *
   * @param email the address that receives the answer
   */
  public record Customer(String name, String email) {}

  public record Ticket(int id, String title, Customer customer) {}

  /** No open ticket has the requested ID. */
  public static final class NoSuchTicket extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NoSuchTicket(String message) {
      super(message);
    }
  }

  private final SortedMap<Integer, Ticket> tickets = new TreeMap<>();
  private int lastId;

  private Tickets() {}

  /** Creates the service, of which a mesh must have only one instance. */
  public static Behavior<Command> create(ServiceClients clients) {
    var desk = new Tickets();
    return clients
        .handlers(CONTRACT)
        .on(Open.class, Open::replyTo, (open, unused) -> desk.open(open))
        .on(Search.class, Search::replyTo, (search, unused) -> desk.search(search.text()))
        .onStatus(Close.class, Close::replyTo, (close, unused) -> desk.close(close.id()))
        .on(Purge.class, Purge::replyTo, (purge, unused) -> desk.purge())
        .build();
  }

  private Ticket open(Open open) {
    var ticket = new Ticket(++lastId, open.title(), open.customer());
    tickets.put(ticket.id(), ticket);
    return ticket;
  }

  private List<Ticket> search(String text) {
    return tickets.values().stream().filter(ticket -> ticket.title().contains(text)).toList();
  }

  private Ticket close(int id) {
    Ticket ticket = tickets.remove(id);
    if (ticket == null) {
      throw new NoSuchTicket("No open ticket has the ID " + id + ". Search for its title.");
    }
    return ticket;
  }

  private Done purge() {
    tickets.clear();
    return Done.done();
  }
}
