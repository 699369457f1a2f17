/** Tests of the test kit's support for durable services. */
@NullMarked
package io.actormesh.durable.testkit;

import org.jspecify.annotations.NullMarked;
