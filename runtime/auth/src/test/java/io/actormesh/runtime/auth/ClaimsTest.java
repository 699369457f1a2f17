package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.util.JSONObjectUtils;
import java.text.ParseException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resource_access.shop.api.roles | {"resource_access": {"shop": {}, "shop.api": {"roles": ["a", "b"]}}} | [a, b]
          https://shop.example/user.roles | {"https://shop.example/user": {"roles": "a b"}} | [a b]
          role | {"role": "a,b"} | [a,b]
          scope | {"scope": "a b"} | [a, b]
          scp | {"scp": "a b"} | [a, b]
          groups | {"_claim_names": {"groups": "src1"}} | null
          groups | {"groups": [], "hasgroups": true} | null
          realm.roles | {"_claim_names": {"realm": "src1"}} | null
          roles | {"roles": [{"name": "a"}]} | null
          roles | {"roles": ["a", "b\\n"]} | null
          roles | {"roles": "a", "hasgroups": true, "_claim_names": {"groups": "src1"}} | [a]
          urn:project:roles | {"urn:project:roles": {"a": {"1": "shop.example"}}} | [a]
          roles | {"roles": {"a": true, "b": false, "c": null, "d": {}}} | [a]
          roles.a | {"roles": ["a"]} | []
          """)
  void rolesAreFoundInTheFormsOfCommonIssuers(String path, String json, String roles)
      throws ParseException {
    assertThat(String.valueOf(Claims.names(JSONObjectUtils.parse(json), path))).isEqualTo(roles);
  }
}
