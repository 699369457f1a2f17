/**
 * A fault checker for consumers, idempotency keys, views and topics, on several JVMs and a real
 * PostgreSQL server.
 */
@NullMarked
package io.actormesh.it.checker;

import org.jspecify.annotations.NullMarked;
