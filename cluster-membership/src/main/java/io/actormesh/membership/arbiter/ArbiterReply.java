package io.actormesh.membership.arbiter;

import java.util.List;

/**
 * A snapshot of the arbiter after a request has committed.
 *
 * @param rows the sender's row, the watched rows, and all others that have not stopped
 * @param token the highest fencing token in any row
 * @param history a value that changes whenever the arbiter may have lost commits
 */
public record ArbiterReply(List<ArbiterRow> rows, long token, String history) {}
