/** A Spring Boot application whose accounts are durable entities. */
@NullMarked
package com.example.bank;

import org.jspecify.annotations.NullMarked;
