/** The first versions of the classes that later pages of the guide change. */
@NullMarked
package com.example.hello.first;

import org.jspecify.annotations.NullMarked;
