package io.actormesh.runtime.link.frame;

import io.actormesh.router.HeaderDigest;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.RuleHeader;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;

/**
 * The FULL_BAGGAGE frame, which replaces the BAGGAGE frame if the baggage has rule headers or
 * exceeds that frame's limits. Calls between clusters use the same body.
 */
public final class FullBaggageFrame {

  /** An upper bound of the number of entries that the size limit of baggage allows. */
  private static final int MAX_COUNT = 2048;

  private FullBaggageFrame() {}

  static void write(FrameWriter writer, ByteBuf out, Baggage baggage) {
    int start = writer.begin(out, FrameType.FULL_BAGGAGE, FrameType.OPTIONAL);
    writeBody(out, baggage);
    writer.end(out, start);
  }

  /** Writes the entries and then the rule headers. */
  public static void writeBody(ByteBuf out, Baggage baggage) {
    Map<String, String> entries = baggage.toMap();
    FrameFields.writeVarint(out, entries.size());
    entries.forEach((name, value) -> writeEntry(out, name, value));
    FrameFields.writeVarint(out, baggage.ruleHeaders().size());
    baggage.ruleHeaders().forEach((name, header) -> writeEntry(out, name, header.value()));
  }

  private static void writeEntry(ByteBuf out, String name, String value) {
    FrameFields.writeText(out, name);
    FrameFields.writeText(out, value);
  }

  /**
   * Reads the body.
   *
   * @throws LinkProtocolException if the entries exceed the size limit of baggage
   */
  public static Baggage read(ByteBuf in) {
    Map<String, String> entries = readEntries(in);
    Map<String, RuleHeader> headers = new HashMap<>();
    readEntries(in)
        .forEach(
            (name, value) ->
                headers.put(name, new RuleHeader(value, HeaderDigest.isDigest(value))));
    try {
      return Baggage.of(entries).withRuleHeaders(headers);
    } catch (IllegalArgumentException invalid) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, String.valueOf(invalid.getMessage()));
    }
  }

  private static Map<String, String> readEntries(ByteBuf in) {
    Map<String, String> entries = new HashMap<>();
    for (int i = FrameFields.readInt(in, MAX_COUNT, "baggage entry count"); i > 0; i--) {
      entries.put(FrameFields.readText(in), FrameFields.readText(in));
    }
    return entries;
  }
}
