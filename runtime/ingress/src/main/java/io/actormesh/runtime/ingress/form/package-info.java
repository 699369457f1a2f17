/**
 * Reading of URL-encoded and multipart forms, and the spool that holds their large files on disk.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.runtime.ingress.form;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
