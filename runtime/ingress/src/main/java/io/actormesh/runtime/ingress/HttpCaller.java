package io.actormesh.runtime.ingress;

import java.util.List;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.AttributeKey;

/**
 * The client that the ingress authenticated for a request to a Pekko HTTP route. It is a request
 * attribute, which is absent if the client is anonymous:
 *
 * <pre>{@code
 * optionalAttribute(HttpCaller.KEY, caller -> complete(caller.map(HttpCaller::identity).orElse("guest")))
 * }</pre>
 *
 * @param identity the name of the API key, or the identity claim of the token
 * @param roles the roles granted by the API key's configuration or by the token
 * @param scopes the scopes granted by the token
 */
public record HttpCaller(String identity, Set<String> roles, Set<String> scopes) {

  /** The key of the request attribute. */
  public static final AttributeKey<HttpCaller> KEY =
      AttributeKey.create("http-caller", HttpCaller.class);

  public HttpCaller {
    roles = Set.copyOf(roles);
    scopes = Set.copyOf(scopes);
  }

  /** Returns a caller with roles and without scopes. */
  public static HttpCaller of(String identity, String... roles) {
    return new HttpCaller(identity, Set.copyOf(List.of(roles)), Set.of());
  }
}
