/** The database servers that tests start, and access to them with JDBC. */
@NullMarked
package io.actormesh.test.database;

import org.jspecify.annotations.NullMarked;
