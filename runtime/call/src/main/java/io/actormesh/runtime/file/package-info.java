/** The transfer of uploaded files from the node that spooled them to the nodes that read them. */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.file;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
