/** An actor that calls a Node.js gRPC service and is called by a Node.js gRPC client. */
@NullMarked
package io.actormesh.samples.polyglot;

import org.jspecify.annotations.NullMarked;
