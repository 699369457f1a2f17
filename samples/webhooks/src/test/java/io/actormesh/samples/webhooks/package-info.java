/** Tests of the webhook platform. */
@NullMarked
package io.actormesh.samples.webhooks;

import org.jspecify.annotations.NullMarked;
