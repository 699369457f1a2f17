/** The implementation of existing {@code .proto} services by actors. */
@NullMarked
package io.actormesh.grpc.proto;

import org.jspecify.annotations.NullMarked;
