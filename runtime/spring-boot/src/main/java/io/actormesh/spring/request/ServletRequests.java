package io.actormesh.spring.request;

import io.actormesh.runtime.node.assembly.ManagedNode;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Reads the current request of Spring MVC. Requests that call no service are left alone. */
final class ServletRequests {

  private static final String ATTRIBUTE = WebRequestIds.class.getName();

  private ServletRequests() {}

  /** Returns the current thread's request, or null if it has none. */
  static @Nullable WebRequest current(ManagedNode node) {
    if (!(RequestContextHolder.getRequestAttributes()
        instanceof ServletRequestAttributes current)) {
      return null;
    }
    try {
      WebRequestIds ids =
          current.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST)
                  instanceof WebRequestIds known
              ? known
              : read(current.getRequest(), current.getResponse(), node);
      return new WebRequest(ids, current.getRequest().getUserPrincipal());
    } catch (IllegalStateException completed) {
      // The application has passed the attributes to a task that outlives the request.
      return null;
    }
  }

  private static WebRequestIds read(
      HttpServletRequest request, @Nullable HttpServletResponse response, ManagedNode node) {
    String assigned = response == null ? null : response.getHeader(WebRequestIds.HEADER);
    WebRequestIds ids = WebRequestIds.read(request::getHeader, assigned, node);
    request.setAttribute(ATTRIBUTE, ids);
    if (response != null && assigned == null) {
      response.setHeader(WebRequestIds.HEADER, ids.requestId());
    }
    return ids;
  }
}
