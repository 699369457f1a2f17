/** The project that the pages in {@code docs/getting-started} build from the template. */
@NullMarked
package com.example.hello;

import org.jspecify.annotations.NullMarked;
