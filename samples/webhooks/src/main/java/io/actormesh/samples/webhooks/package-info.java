/** A webhook platform with a lane for each endpoint. */
@NullMarked
package io.actormesh.samples.webhooks;

import org.jspecify.annotations.NullMarked;
