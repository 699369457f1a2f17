/** Tests of the verification of snapshots. */
@NullMarked
package io.actormesh.runtime.entity.verify;

import org.jspecify.annotations.NullMarked;
