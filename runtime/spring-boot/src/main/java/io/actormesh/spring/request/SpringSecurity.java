package io.actormesh.spring.request;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Authorities;
import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.context.OutsideRequest;
import io.actormesh.runtime.context.RequestOrigin;
import io.actormesh.runtime.context.WorkScope;
import java.security.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.AuthenticationCredentialsNotFoundException;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/** Converts between Spring Security's authentication and the user of a call. Thread-safe. */
final class SpringSecurity implements SecurityIntegration {

  /** Marks a remembered user, so that {@code isFullyAuthenticated()} is also false in a handler. */
  private static final String REMEMBERED = "ACTORMESH_REMEMBER_ME";

  private static final AuthenticationTrustResolver TRUST = new AuthenticationTrustResolverImpl();

  private static final Logger LOG = LoggerFactory.getLogger(SpringSecurity.class);

  private final AtomicBoolean globalHolderLogged = new AtomicBoolean();
  private final @Nullable SecurityContextHolderStrategy configured;

  SpringSecurity(BeanFactory beans) {
    this.configured = beans.getBeanProvider(SecurityContextHolderStrategy.class).getIfUnique();
  }

  private SecurityContextHolderStrategy holder() {
    return configured == null ? SecurityContextHolder.getContextHolderStrategy() : configured;
  }

  @Override
  public @Nullable Principal current() {
    return holder().getContext().getAuthentication();
  }

  @Override
  public @Nullable Authorities authoritiesOf(Principal principal) {
    if (!(principal instanceof Authentication user)) {
      return Authorities.NONE;
    }
    if (!user.isAuthenticated() || TRUST.isAnonymous(user)) {
      return null;
    }
    return Authorities.of(
        Stream.concat(
            Stream.ofNullable(user.getAuthorities())
                .flatMap(Collection::stream)
                .map(GrantedAuthority::getAuthority)
                .filter(Objects::nonNull),
            TRUST.isRememberMe(user) ? Stream.of(REMEMBERED) : Stream.empty()));
  }

  @Override
  public Runnable bind(@Nullable RequestOrigin origin) {
    SecurityContextHolderStrategy holder = holder();
    if (holder.getClass().getSimpleName().equals("GlobalSecurityContextHolderStrategy")) {
      // All threads share one user, so concurrent handlers would see each other's callers.
      if (globalHolderLogged.compareAndSet(false, true)) {
        LOG.warn(
            "Handlers do not see the user of their call, because Spring Security's context holder strategy is MODE_GLOBAL. Use the default strategy, MODE_THREADLOCAL.");
      }
      return () -> {};
    }
    Supplier<SecurityContext> previous = holder.getDeferredContext();
    holder.setDeferredContext(new HandlerContext(holder, origin));
    return () -> holder.setDeferredContext(previous);
  }

  @Override
  public boolean denies(Throwable error) {
    return error instanceof AccessDeniedException
        || error instanceof AuthenticationCredentialsNotFoundException;
  }

  /**
   * The security context of one scope, which has a user only within {@code runAs}. It is selected
   * on each access, because a thread that the task starts can inherit this supplier.
   */
  private static final class HandlerContext implements Supplier<SecurityContext> {

    private final SecurityContextHolderStrategy holder;
    private final @Nullable RequestOrigin origin;
    private @Nullable SecurityContext ofUser;
    private @Nullable SecurityContext withoutUser;

    HandlerContext(SecurityContextHolderStrategy holder, @Nullable RequestOrigin origin) {
      this.holder = holder;
      this.origin = origin;
    }

    @Override
    public SecurityContext get() {
      if (origin == null || !isCurrentUser(origin.context())) {
        if (withoutUser == null) {
          withoutUser = holder.createEmptyContext();
        }
        return withoutUser;
      }
      if (ofUser == null) {
        SecurityContext created = holder.createEmptyContext();
        created.setAuthentication(authenticationOf(origin));
        ofUser = created;
      }
      return ofUser;
    }

    private static boolean isCurrentUser(CallContext own) {
      WorkScope scope = WorkScope.current();
      return scope != null && scope.grantsUser() && own.identity() != null;
    }

    private static Authentication authenticationOf(RequestOrigin origin) {
      if (origin instanceof OutsideRequest request
          && request.authentication() instanceof Authentication original) {
        return original;
      }
      String name = requireNonNull(origin.context().identity());
      List<String> names = new ArrayList<>(origin.context().inherited().authorities().names());
      boolean remembered = names.remove(REMEMBERED);
      List<GrantedAuthority> authorities =
          AuthorityUtils.createAuthorityList(
              names.stream().filter(each -> !each.isBlank()).toArray(String[]::new));
      return remembered
          ? new RememberMeAuthenticationToken(REMEMBERED, name, authorities)
          : UsernamePasswordAuthenticationToken.authenticated(name, null, authorities);
    }
  }
}
