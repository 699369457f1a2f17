/**
 * The generators of the configuration and error pages of the manual. They are in this module
 * because it depends on all of their sources.
 */
@NullMarked
package io.actormesh.runtime.pages;

import org.jspecify.annotations.NullMarked;
