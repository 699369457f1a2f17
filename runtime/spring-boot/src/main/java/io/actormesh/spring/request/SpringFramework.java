package io.actormesh.spring.request;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.context.Framework;
import io.actormesh.runtime.context.OutsideRequest;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.node.assembly.ManagedNode;
import io.actormesh.runtime.tracing.Tracing;
import java.security.Principal;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Spring as the mesh's {@link Framework}. Each of the libraries that it uses is optional. */
public final class SpringFramework extends Framework {

  private static final boolean WEB =
      isPresent("org.springframework.web.bind.annotation.ResponseStatus");
  private static final boolean SERVLET =
      WEB && isPresent("jakarta.servlet.http.HttpServletRequest");

  private final SecurityIntegration security;
  private volatile Supplier<@Nullable TraceContext> spans = () -> null;
  private volatile @Nullable ManagedNode node;

  /** Creates the integration, before the node starts its services. */
  public SpringFramework(BeanFactory beans) {
    this.security =
        isPresent("org.springframework.security.core.context.SecurityContextHolder")
            ? new SpringSecurity(beans)
            : SecurityIntegration.NONE;
  }

  private static boolean isPresent(String className) {
    return ClassUtils.isPresent(className, SpringFramework.class.getClassLoader());
  }

  /** Starts to read requests and spans. The tracer may itself depend on the node. */
  public void onBeansCreated(ManagedNode started, BeanFactory beans) {
    node = started;
    if (isPresent("io.micrometer.tracing.Tracer")) {
      spans = MicrometerTraces.of(beans);
    }
  }

  @Override
  protected @Nullable OutsideRequest currentRequest() {
    return requestOf(webRequest(), security.current());
  }

  /** Returns the request of a servlet's thread as a value. */
  MeshRequest ofCurrentThread() {
    OutsideRequest request = currentRequest();
    return MeshRequest.from(() -> request);
  }

  /**
   * Returns a request as a value, without reading the user from the thread.
   *
   * @param ids reads the request's identifiers, unless a test slice has started no node
   */
  MeshRequest of(Function<ManagedNode, WebRequestIds> ids, @Nullable Principal user) {
    ManagedNode started = node;
    OutsideRequest request =
        requestOf(started == null ? null : new WebRequest(ids.apply(started), user), user);
    return MeshRequest.from(() -> request);
  }

  private @Nullable OutsideRequest requestOf(
      @Nullable WebRequest web, @Nullable Principal authenticated) {
    Principal user = authenticated;
    if (user == null && web != null) {
      user = web.principal();
    }
    Authorities authorities = user == null ? null : security.authoritiesOf(user);
    String identity =
        user == null || authorities == null ? null : UserNames.toIdentity(user.getName());
    TraceContext trace = currentTrace(web);
    if (identity == null && web == null && trace == null) {
      return null;
    }
    InheritedValues inherited =
        new InheritedValues(
            web == null ? null : web.ids().requestId(),
            requireNonNullElse(authorities, Authorities.NONE));
    return new OutsideRequest(OutsideRequest.contextOf(identity, trace, inherited), user);
  }

  private @Nullable WebRequest webRequest() {
    ManagedNode started = node;
    return SERVLET && started != null ? ServletRequests.current(started) : null;
  }

  private @Nullable TraceContext currentTrace(@Nullable WebRequest web) {
    TraceContext trace = Tracing.current();
    if (trace == null) {
      trace = spans.get();
    }
    return trace == null && web != null ? web.ids().trace() : trace;
  }

  @Override
  protected Runnable bind(@Nullable RequestOrigin origin) {
    return security.bind(origin);
  }

  @Override
  protected boolean denies(Throwable error) {
    return security.denies(error);
  }

  @Override
  protected OptionalInt statusOf(Class<?> error) {
    return WEB ? ResponseStatuses.codeOf(error) : OptionalInt.empty();
  }
}
