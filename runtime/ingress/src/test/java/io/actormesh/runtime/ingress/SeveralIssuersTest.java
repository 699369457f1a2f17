package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import io.actormesh.runtime.auth.AuthenticationResult;
import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.auth.CredentialRejection;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.ingress.request.IngressSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests an ingress that accepts the tokens of two issuers. */
class SeveralIssuersTest {

  private static final String A = "https://a.test";
  private static final String B = "https://b.test";

  private static ECKey keyOfA;
  private static ECKey keyOfB;
  private static Authenticator authenticator;

  @BeforeAll
  static void open(@TempDir Path folder) throws Exception {
    keyOfA = new ECKeyGenerator(Curve.P_256).keyID("same").generate();
    keyOfB = new ECKeyGenerator(Curve.P_256).keyID("same").generate();
    Path a = Files.writeString(folder.resolve("a.json"), new JWKSet(keyOfA).toString());
    Path b = Files.writeString(folder.resolve("b.json"), new JWKSet(keyOfB).toString());
    String jwt =
        "issuer = [a.test, \"" + A + "\", \"" + B + "\"], jwks = [\"" + a + "\", \"" + b + "\"]";
    authenticator =
        Authenticator.open(
            settings(jwt).security().auth(),
            InstantSource.system(),
            Ticker.system(),
            Runnable::run);
    authenticator.warmUp().toCompletableFuture().join();
  }

  private static IngressSettings settings(String jwt) {
    return IngressFixture.withConfig(
        "auth.jwt { audience = [shop-api], roles-claim = groups, " + jwt + " }");
  }

  private static JWTClaimsSet.Builder from(String issuer) {
    return TokenIssuer.claims().issuer(issuer);
  }

  private static AuthenticationResult check(JWTClaimsSet.Builder claims, ECKey key)
      throws JOSEException {
    return authenticator.checkBrowserToken(
        TokenIssuer.token(claims, JWSAlgorithm.ES256, "same", new ECDSASigner(key)), Runnable::run);
  }

  private static String identity(String issuer, ECKey key) throws JOSEException {
    return ((AuthenticationResult.Identified) check(from(issuer), key)).caller().identity();
  }

  @Test
  void equalSubjectsOfDifferentIssuersAreDifferentIdentities() throws Exception {
    assertThat(identity(A, keyOfA)).isEqualTo("ann");
    assertThat(identity("a.test", keyOfA)).isEqualTo("ann");
    assertThat(identity(B, keyOfB)).isEqualTo(B + "#ann");
    assertThat(check(from(A).subject(B + "#ann"), keyOfA))
        .isEqualTo(AuthenticationResult.rejected(CredentialRejection.IDENTITY));
  }

  @Test
  void keyVerifiesOnlyTheTokensOfItsIssuer() throws Exception {
    assertThat(check(from(A), keyOfB))
        .isEqualTo(AuthenticationResult.rejected(CredentialRejection.SIGNATURE));
    assertThat(check(from(B), keyOfA))
        .isEqualTo(AuthenticationResult.rejected(CredentialRejection.SIGNATURE));
    assertThat(check(from("b.test"), keyOfB))
        .isEqualTo(AuthenticationResult.rejected(CredentialRejection.ISSUER));
  }

  @Test
  void tokenThatOnlyRefersToItsRolesIsRejected() throws Exception {
    assertThat(check(from(A).claim("_claim_names", Map.of("groups", "src1")), keyOfA))
        .isEqualTo(AuthenticationResult.rejected(CredentialRejection.UNKNOWN_ROLES));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          issuer = "https://login.microsoftonline.com/common/v2.0" | each accepted tenant
          issuer = "https://a.test/{tenantid}/", jwks = keys.json | each accepted tenant
          issuer = [a, b], jwks = keys.json | one for each issuer
          issuer = [a, b], secret = abcdefghijklmnopqrstuvwxyz0123456789 | one for each issuer
          issuer = ["https://a.test", b] | invalid issuer for OpenID discovery
          issuer = [] | the value is empty
          """)
  void ambiguousIssuersStopTheStart(String jwt, String message) {
    assertThatThrownBy(() -> settings(jwt)).hasMessageContaining(message);
  }
}
