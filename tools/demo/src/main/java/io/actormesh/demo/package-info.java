/**
 * The demo driver. It starts the shop's nodes as separate processes and sends them customer
 * requests over HTTP while it kills, replaces and overloads nodes. It then reports whether any of
 * the mesh's guarantees was violated. Each step is a {@link io.actormesh.demo.Scenario}, and {@link
 * io.actormesh.demo.Report} collects the results.
 */
@NullMarked
package io.actormesh.demo;

import org.jspecify.annotations.NullMarked;
