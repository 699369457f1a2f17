/** Views: SQL tables with one row for each key of an event-sourced service, and their queries. */
@NullMarked
package io.actormesh.runtime.view;

import org.jspecify.annotations.NullMarked;
