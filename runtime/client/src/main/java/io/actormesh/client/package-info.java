/** A typed client that calls services through the ingress, without joining the cluster. */
@NullMarked
package io.actormesh.client;

import org.jspecify.annotations.NullMarked;
