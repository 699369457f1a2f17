/** The test that a contract still serves the clients of its published {@code .proto} file. */
@NullMarked
package io.actormesh.grpc.testkit;

import org.jspecify.annotations.NullMarked;
