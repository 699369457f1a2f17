package io.actormesh.runtime.external;

import io.netty.handler.codec.dns.DnsRecordType;
import java.util.List;

/** A name and the record type to query for it. */
record DnsQuestion(String name, DnsRecordType type) {

  /** Returns the questions for the IPv4 and IPv6 addresses of a name. */
  static List<DnsQuestion> addresses(String name) {
    return List.of(
        new DnsQuestion(name, DnsRecordType.A), new DnsQuestion(name, DnsRecordType.AAAA));
  }
}
