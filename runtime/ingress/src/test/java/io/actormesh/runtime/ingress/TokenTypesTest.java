package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.actormesh.runtime.auth.AuthenticationResult;
import io.actormesh.runtime.auth.Authenticator;
import io.actormesh.runtime.call.Ticker;
import java.time.InstantSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that only access tokens grant access. */
class TokenTypesTest {

  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final Authenticator DEFAULT = authenticator("");
  private static final Authenticator PERMISSIVE =
      authenticator("allow-id-tokens = on, allow-bound-tokens = on");

  private static Authenticator authenticator(String options) {
    String settings =
        "auth.jwt { secret = \"%s\", audience = [shop-api], %s }".formatted(SECRET, options);
    return Authenticator.open(
        IngressFixture.withConfig(settings).security().auth(),
        InstantSource.system(),
        Ticker.system(),
        Runnable::run);
  }

  private static String outcome(Authenticator authenticator, SignedJWT token) {
    return authenticator.checkBrowserToken(token.serialize(), Runnable::run)
            instanceof AuthenticationResult.Rejected rejected
        ? rejected.reason().label()
        : "accepted";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JWT                      | {}                                   | accepted   | accepted
          at+jwt                   | {"token_use":"access"}               | accepted   | accepted
          JWT                      | {"typ":"Bearer","at_hash":"x"}       | accepted   | accepted
          JWT                      | {"events":["a:b"],"type":"offline"}  | accepted   | accepted
          JWT                      | {"events":{"concert":1},"typ":[7]}   | accepted   | accepted
          JWT                      | {"events":{"conf:2027":"organizer"}} | accepted   | accepted
          JWT                      | {"events":{"conf:2027":{"seat":4}}}  | accepted   | accepted
          JWT                      | {"events":{"https://a.example":[1]}} | accepted   | accepted
          JWT | {"events":{"http://schemas.openid.net/event/backchannel-logout":{},"revoke_offline_access":true}} | token-type | token-type
          JWT | {"events":{"https://schemas.openid.net/secevent/risc/event-type/account-disabled":{"reason":"x"}}} | token-type | token-type
          logout+jwt               | {}                                   | token-type | token-type
          Application/SecEvent+JWT | {}                                   | token-type | token-type
          token-introspection+jwt  | {}                                   | token-type | token-type
          dpop+jwt                 | {}                                   | token-type | token-type
          rt+jwt                   | {}                                   | token-type | token-type
          JWT                      | {"events":{"urn:example:logout":{}}} | token-type | token-type
          JWT                      | {"typ":"Logout"}                     | token-type | token-type
          JWT                      | {"typ":"Offline"}                    | token-type | token-type
          at+jwt                   | {"typ":"Refresh"}                    | token-type | token-type
          id_token+jwt             | {"token_type":"refresh"}             | token-type | token-type
          JWT                      | {"type":"refresh"}                   | token-type | token-type
          JWT                      | {"tokenName":"refresh_token"}        | token-type | token-type
          JWT                      | {"typ":"ID"}                         | accepted   | token-type
          JWT                      | {"token_use":"id"}                   | accepted   | token-type
          JWT                      | {"type":"id_token"}                  | accepted   | token-type
          id_token+jwt             | {}                                   | accepted   | token-type
          JWT                      | {"typ":"DPoP","cnf":{"jkt":"x"}}     | accepted   | bound
          at+jwt                   | {"cnf":{"x5t#S256":"x"}}             | accepted   | bound
          """)
  void declaredTypeDecides(String type, String json, String ifAllowed, String byDefault)
      throws Exception {
    JWTClaimsSet.Builder claims = TokenIssuer.claims();
    JSONObjectUtils.parse(json).forEach(claims::claim);
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).type(new JOSEObjectType(type)).build(),
            claims.build());
    token.sign(new MACSigner(SECRET));

    assertThat(outcome(PERMISSIVE, token)).isEqualTo(ifAllowed);
    assertThat(outcome(DEFAULT, token)).isEqualTo(byDefault);
  }

  @ParameterizedTest
  @CsvSource({"Refresh, token-type", "Bearer, algorithm"})
  void typeIsReportedBeforeADisallowedAlgorithm(String type, String reason) throws Exception {
    Authenticator restricted =
        Authenticator.open(
            IngressFixture.withConfig(
                    "auth.jwt { secret = \"%s\", audience = [shop-api], algorithms = [HS256] }"
                        .formatted(SECRET))
                .security()
                .auth(),
            InstantSource.system(),
            Ticker.system(),
            Runnable::run);
    SignedJWT token =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.HS512), TokenIssuer.claims().claim("typ", type).build());
    token.sign(new MACSigner(SECRET.repeat(2)));

    assertThat(outcome(restricted, token)).isEqualTo(reason);
  }
}
