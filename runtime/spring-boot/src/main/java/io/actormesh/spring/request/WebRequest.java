package io.actormesh.spring.request;

import java.security.Principal;
import org.jspecify.annotations.Nullable;

/**
 * The request to Spring's web server that a thread is serving.
 *
 * @param principal the user that the server or a filter has authenticated, or null
 */
record WebRequest(WebRequestIds ids, @Nullable Principal principal) {}
