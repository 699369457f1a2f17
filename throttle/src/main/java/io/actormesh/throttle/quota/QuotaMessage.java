package io.actormesh.throttle.quota;

import java.util.List;

/**
 * A message with demand reports and leases, sent from one node to another. Delivery is not
 * guaranteed, because the next message supersedes a lost message.
 *
 * @param to the name of the destination node
 * @param declarations the sender's limits for stream quotas
 */
public record QuotaMessage(
    String to,
    List<QuotaDemand> needs,
    List<QuotaLease> leases,
    List<QuotaDeclaration> declarations) {

  public QuotaMessage {
    needs = List.copyOf(needs);
    leases = List.copyOf(leases);
    declarations = List.copyOf(declarations);
  }
}
