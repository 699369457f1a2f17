/** The API of the Spring Boot starter. */
@NullMarked
package io.actormesh.spring;

import org.jspecify.annotations.NullMarked;
