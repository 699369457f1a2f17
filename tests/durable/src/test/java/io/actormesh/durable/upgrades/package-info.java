/** Tests that open the data of earlier releases and of other journals. */
@NullMarked
package io.actormesh.durable.upgrades;

import org.jspecify.annotations.NullMarked;
