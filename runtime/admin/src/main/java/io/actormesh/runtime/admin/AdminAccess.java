package io.actormesh.runtime.admin;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import io.actormesh.runtime.secrets.ReloadingFile;
import io.actormesh.runtime.tls.SecretSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Role-based access control for the admin port. Health probes and metrics are open to every client
 * that can reach the port; this class authorizes all other API requests.
 */
public final class AdminAccess {

  /** The minimum length of a token. Shorter tokens are too easy to guess. */
  public static final int MIN_TOKEN_LENGTH = 16;

  static final HttpHeader CHALLENGE =
      RawHeader.create("WWW-Authenticate", "Bearer realm=\"actormesh-admin\"");

  private static final String TOKEN_FILE = "actormesh.admin.token-file";
  private static final String SCHEME = "Bearer ";
  private static final Pattern LOOPBACK_ORIGIN =
      Pattern.compile("https?://(localhost|127(\\.\\d+){3}|\\[::1])(:\\d+)?");

  /** Accepts the host names that a web page can rebind to the loopback address through DNS. */
  private static final Predicate<String> REBINDABLE_HOST =
      Pattern.compile("(?i)(([\\w.-]+\\.)?localhost|[\\d.]+|\\[[\\da-f:.]+])(:\\d*)?")
          .asMatchPredicate()
          .negate();

  private final Optional<String> token;
  private final Optional<ReloadingFile<List<AdminToken>>> tokenFile;
  private final Optional<SecretSource> secrets;
  private final boolean loopback;
  private final boolean open;
  private final boolean openToReaders;

  private AdminAccess(
      Optional<String> token,
      Optional<Path> tokenFile,
      Optional<SecretSource> secrets,
      boolean open,
      boolean readRequiresToken) {
    boolean noTokens = token.isEmpty() && tokenFile.isEmpty() && secrets.isEmpty();
    this.token = token;
    this.secrets = secrets;
    this.tokenFile =
        tokenFile.map(file -> new ReloadingFile<>(TOKEN_FILE, file, AdminToken::parseAll));
    this.loopback = open;
    this.open = open && noTokens;
    this.openToReaders = noTokens || !readRequiresToken;
  }

  /**
   * Creates the access rules of an admin port.
   *
   * @param token a token with full access
   * @param tokenFile a file with one token per line. The file is read for every request, so tokens
   *     can be rotated without a restart.
   * @param secrets the secrets of the mesh, each of which yields a token with full access
   * @param open whether to allow unauthenticated changes when there is no token. Pass true only if
   *     the port is bound to a loopback address.
   * @param readRequiresToken whether read-only requests require a token, as changes do. Ignored if
   *     no token is configured.
   */
  public static AdminAccess of(
      Optional<String> token,
      Optional<Path> tokenFile,
      Optional<SecretSource> secrets,
      boolean open,
      boolean readRequiresToken) {
    return new AdminAccess(token, tokenFile, secrets, open, readRequiresToken);
  }

  /** Returns an error if the token file is malformed, or if it leaves the port without a token. */
  public static List<Finding> check(Optional<String> token, Optional<Path> tokenFile) {
    try {
      if (tokenFile.isPresent()) {
        CredentialFile file = CredentialFile.read(tokenFile.get());
        if (AdminToken.parseAll(file).isEmpty() && token.isEmpty()) {
          throw file.invalid("contains no token");
        }
      }
      return List.of();
    } catch (CredentialFileException e) {
      return List.of(
          Finding.error(TOKEN_FILE, "", e.problem(), "Set it to a file with one token per line"));
    }
  }

  /** Reads the token file, so that a failed reload is reported without a request. May block. */
  public void refresh() {
    tokenFile.ifPresent(ReloadingFile::refresh);
  }

  /** Returns a warning if the token file has become unusable. */
  public List<String> warnings() {
    return tokenFile.flatMap(ReloadingFile::warning).stream().toList();
  }

  /**
   * The result of authorizing a request.
   *
   * @param principal the name associated with the token, or an empty string if no token was checked
   * @param rejection the response to send if access is denied
   */
  record Result(String principal, Optional<HttpResponse> rejection) {

    static final Result ANONYMOUS = new Result("", Optional.empty());
  }

  /** Returns whether a request that requires the given role is allowed without a token. */
  boolean allowsAnonymous(HttpRequest request, AdminRole requiredRole) {
    return requiredRole == AdminRole.READ && openToReaders && !mayBeRebound(request);
  }

  /** Returns whether a page of another site may have reached a loopback port under its own name. */
  private boolean mayBeRebound(HttpRequest request) {
    return loopback && header(request, "Host").filter(REBINDABLE_HOST).isPresent();
  }

  /**
   * Authenticates a request and checks that the client has the required role. May block, because it
   * reads the token file.
   */
  Result authorize(HttpRequest request, AdminRole requiredRole) {
    if (allowsAnonymous(request, requiredRole)) {
      return Result.ANONYMOUS;
    }
    if (open && mayBeRebound(request)) {
      return denied(
          forbidden(
              request,
              "Invalid Host header: '"
                  + header(request, "Host").orElse("")
                  + "' (expected: localhost or an IP address). To use another name, set MESH_ADMIN_TOKEN."));
    }
    if (open) {
      // Reject cross-origin requests. Binding to loopback does not prevent them, because any
      // website that is open in a browser on this machine can send requests to the loopback
      // address.
      return new Result(
          "",
          header(request, "Origin")
              .filter(origin -> !isLoopbackPage(origin, request))
              .map(
                  origin ->
                      forbidden(
                          request, "Cross-origin changes are not allowed from " + origin + ".")));
    }
    List<AdminToken> validTokens = tokens();
    if (validTokens.isEmpty()) {
      return denied(forbidden(request, noTokenMessage()));
    }
    String authorization = header(request, "Authorization").orElse("");
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      String detail =
          "An admin token is required. Send it in the header Authorization: Bearer <token>."
              + (secrets.isPresent() ? " With MESH_SECRET set, meshctl token prints one." : "");
      return denied(unauthorized(request, FailureCode.UNAUTHENTICATED, detail));
    }
    return checkToken(
        request, validTokens, authorization.substring(SCHEME.length()).strip(), requiredRole);
  }

  private static boolean isLoopbackPage(String origin, HttpRequest request) {
    // A referrer policy can hide the origin. Sec-Fetch-Site alone is not sufficient, because DNS
    // rebinding makes a page of another host the same origin as this port.
    boolean hidden =
        origin.equals("null") && header(request, "Sec-Fetch-Site").orElse("").equals("same-origin");
    return LOOPBACK_ORIGIN
        .matcher(hidden ? "http://" + header(request, "Host").orElse("") : origin)
        .matches();
  }

  /**
   * Returns whether the given header value carries an admin token with read access. The token is
   * checked even if the admin port allows reads without a token. May block, because it reads the
   * token file.
   *
   * @param authorization the value of the {@code Authorization} header: {@code Bearer <token>}
   */
  public boolean hasReadToken(String authorization) {
    return hasToken(authorization, AdminRole.READ);
  }

  /**
   * Returns whether a header value carries a token that may make changes, like {@link
   * #hasReadToken}.
   */
  public boolean hasWriteToken(String authorization) {
    return hasToken(authorization, AdminRole.WRITE);
  }

  private boolean hasToken(String authorization, AdminRole role) {
    if (!authorization.regionMatches(true, 0, SCHEME, 0, SCHEME.length())) {
      return false;
    }
    String text = authorization.substring(SCHEME.length()).strip();
    // Unlike anyMatch(), count() does not short-circuit, so the response time does not reveal which
    // token matched.
    return tokens().stream()
            .filter(candidate -> candidate.matches(text) && candidate.role().includes(role))
            .count()
        > 0;
  }

  private static Result checkToken(
      HttpRequest request,
      List<AdminToken> validTokens,
      String presentedToken,
      AdminRole requiredRole) {
    // Every token is compared, so the response time does not reveal which token matched.
    List<AdminToken> matching =
        validTokens.stream().filter(candidate -> candidate.matches(presentedToken)).toList();
    if (matching.isEmpty()) {
      return denied(unauthorized(request, FailureCode.BAD_CREDENTIALS, "Invalid admin token."));
    }
    AdminToken token = matching.get(0);
    if (!token.role().includes(requiredRole)) {
      String detail =
          "The token of "
              + token.name()
              + " has the role "
              + token.role().label()
              + ", but this request requires the role "
              + requiredRole.label()
              + ".";
      return new Result(token.name(), Optional.of(forbidden(request, detail)));
    }
    return new Result(token.name(), Optional.empty());
  }

  private static Result denied(HttpResponse rejection) {
    return new Result("", Optional.of(rejection));
  }

  private List<AdminToken> tokens() {
    return Stream.of(
            token.map(AdminToken::withFullAccess).stream(),
            tokenFile.stream().flatMap(AdminAccess::tokensOf),
            secrets.stream()
                .flatMap(source -> source.secrets().stream())
                .map(secret -> new AdminToken("mesh-secret", AdminRole.WRITE, secret.adminToken())))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<AdminToken> tokensOf(ReloadingFile<List<AdminToken>> file) {
    try {
      return file.read().stream();
    } catch (CredentialFileException neverValid) {
      return Stream.empty();
    }
  }

  private String noTokenMessage() {
    return tokenFile.isPresent()
        ? "The file of tokens ("
            + TOKEN_FILE
            + ") is unreadable or contains no valid token of at least "
            + MIN_TOKEN_LENGTH
            + " characters."
        : "This node rejects changes because no admin token is configured. Set "
            + TOKEN_FILE
            + " or MESH_ADMIN_TOKEN.";
  }

  private static Optional<String> header(HttpRequest request, String name) {
    return request.getHeader(name).map(HttpHeader::value);
  }

  private static HttpResponse forbidden(HttpRequest request, String detail) {
    return JsonResponses.problem(FailureCode.FORBIDDEN, 403, detail, request.getUri().path());
  }

  private static HttpResponse unauthorized(HttpRequest request, FailureCode code, String detail) {
    return JsonResponses.problem(code, 401, detail, request.getUri().path()).addHeader(CHALLENGE);
  }
}
