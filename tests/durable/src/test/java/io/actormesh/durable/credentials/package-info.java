/** Tests of the settings that hold credentials or enable protection. */
@NullMarked
package io.actormesh.durable.credentials;

import org.jspecify.annotations.NullMarked;
