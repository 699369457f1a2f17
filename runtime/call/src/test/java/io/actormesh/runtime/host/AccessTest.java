package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.tls.PeerIdentity;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessTest {

  private static final CallingNode EDGE = new CallingNode("edge-1", "10.0.0.1:7355", 1);
  private static final CallingNode INNER = new CallingNode("inner-1", "10.0.0.2:7355", 1);

  private static final String RULES =
      """
      default = deny
      rules = [
        { deny = ["identity:eve"] }
        { allow = ["service:check*"], operations = [say, "no*"] }
        { deny = ["service:reports"] }
        { allow = ["group:edge", "node:inner-9"], operations = [check] }
        { allow = [authenticated], operations = [check] }
      ]
      """;

  private final List<String> denied = new ArrayList<>();

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          checkout,       inner-1, ann, say,   allowed
          checkout,       inner-1, eve, say,   rule 1
          checkout,       inner-1, ann, check, allowed
          checkout,       inner-1,    , check, access.default
          checkout,       inner-1,    , note,  allowed
          checkout,       edge-1,     , check, allowed
          reports,        edge-1,  ann, check, rule 3
          reports,        edge-1,  eve, check, rule 1
          other,          inner-1, ann, say,   access.default
          probe,          inner-1,    , say,   allowed
          inner-1,        inner-1, ann, say,   'allow = ["node:inner-1"], operations = [say]'
          ingress@edge-1, edge-1,     , say,   allowed
          ingress@edge-1, edge-1,  eve, say,   rule 1
          """)
  void firstMatchingRuleDecides(
      String caller, String node, String identity, String operation, String expected) {
    FakeCall call = call(caller, node.equals("edge-1") ? EDGE : INNER, identity);
    Refusal refusal = gate(false).of("probe", operation).refusal(access(RULES), call);
    if (expected.equals("allowed")) {
      assertThat(refusal).isNull();
    } else {
      assertThat(refusal).isNotNull();
      assertThat(refusal.reason()).isEqualTo(RefusalReason.FORBIDDEN);
      assertThat(refusal.detail()).contains(caller, "probe/" + operation, expected);
    }
  }

  @Test
  void unmatchedCallIsDeniedByDefaultOnlyInProd() {
    AccessPolicy policy = access("");
    FakeCall call = call("checkout", INNER, null);
    assertThat(gate(false).of("probe", "say").refusal(policy, call)).isNull();
    assertThat(gate(true).of("probe", "say").refusal(policy, call))
        .extracting(Refusal::detail)
        .asString()
        .contains(
            "checkout on inner-1 is not allowed to call probe/say",
            "access.default is auto",
            "prod profile",
            "{ allow = [\"service:checkout\"], operations = [say] }");
    assertThat(gate(true).of("probe", "say").refusal(access("default = allow"), call)).isNull();
  }

  @Test
  void dryRunCountsDenialButAllowsCall() {
    FakeCall call = call("reports", INNER, "ann");
    var access = gate(false).of("probe", "say");
    assertThat(access.refusal(access("dry-run = on," + RULES), call)).isNull();
    assertThat(access.refusal(access(RULES), call)).isNotNull();
    assertThat(denied).containsExactly("probe/say by reports true", "probe/say by reports false");
  }

  @Test
  void nodeCanCallOnlyAsServicesOfItsCurrentCertificate() {
    CallingNode desk = certifiedNode("desk-1", List.of("desk*", "reports"), false);
    CallingNode renewed = certifiedNode("desk-1", List.of("desk*"), false);
    AccessPolicy open = access("");
    assertThat(refusal(open, "reports", desk)).isEmpty();
    assertThat(refusal(open, "desk-1", desk)).isEmpty();
    assertThat(refusal(open, "reports", renewed))
        .contains(
            "reports on desk-1 is not allowed to call probe/say",
            "[spiffe://shop/desk] is authorized for [desk*]",
            "actormesh.cluster.tls.identities");
    assertThat(refusal(open, "ingress@desk-1", renewed)).contains("is authorized for [desk*]");
    assertThat(refusal(open, "ingress@desk-1", certifiedNode("desk-1", List.of(), true))).isEmpty();
    assertThat(refusal(access("dry-run = on"), "reports", renewed)).isEmpty();
  }

  @Test
  void rulesMatchCertificatesAndIgnoreUnverifiedNodeNames() {
    CallingNode desk = certifiedNode("desk-1", List.of("desk*"), false);
    AccessPolicy byCertificate =
        access("default = deny, rules = [{ allow = [\"certificate:spiffe://shop/*\"] }]");
    assertThat(refusal(byCertificate, "desk-1", desk)).isEmpty();
    assertThat(refusal(byCertificate, "desk-1", INNER)).contains("access.default");

    AccessPolicy byNode = access("default = deny, rules = [{ allow = [\"node:inner-*\"] }]");
    assertThat(refusal(byNode, "checkout", INNER)).isEmpty();
    assertThat(refusal(byNode, "checkout", certifiedNode("inner-1", List.of("checkout"), false)))
        .contains("access.default");
  }

  private String refusal(AccessPolicy policy, String caller, CallingNode node) {
    Refusal refusal = gate(false).of("probe", "say").refusal(policy, call(caller, node, null));
    return refusal == null ? "" : refusal.detail();
  }

  private static CallingNode certifiedNode(String name, List<String> services, boolean ingress) {
    return new CallingNode(
        name,
        "10.0.0.4:7355",
        1,
        PeerIdentity.limited(Set.of("spiffe://shop/desk"), services, ingress));
  }

  @Test
  void deniedCallDoesNotRunAndPolicyChangeAppliesToNextCall() {
    AtomicInteger runs = new AtomicInteger();
    try (HostFixture fixture = new HostFixture()) {
      fixture.serve(
          () ->
              Behaviors.receive(Probe.Command.class)
                  .onMessage(
                      Probe.Say.class,
                      say -> {
                        runs.incrementAndGet();
                        say.replyTo().tell(say.text());
                        return Behaviors.same();
                      })
                  .build());
      fixture.with(new HostFixture.Policy().access(access("default = deny")));
      assertThat(fixture.call(fixture.say("a")).awaitRefusal()).isEqualTo(RefusalReason.FORBIDDEN);
      assertThat(runs).hasValue(0);

      fixture.with(new HostFixture.Policy().access(access("rules = [{ allow = [anyone] }]")));
      fixture.call(fixture.say("b")).awaitReply();
      assertThat(runs).hasValue(1);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{ allow = ["role:admin"] }]                | rules[0].allow      | service:<name>
          [{ allow = ["group:edgy"] }]                | rules[0].allow      | Did you mean edge?
          [{ allow = [anyone], deny = [anyone] }]     | rules[0].allow      | exactly one of allow and deny
          [{ operations = [say] }]                    | rules[0].allow      | exactly one of allow and deny
          [{ deny = [] }]                             | rules[0].deny       | list of callers is empty
          [{ deny = [anyone], operations = ["s y"] }] | rules[0].operations | an operation name
          [{ deny = [anyone], routes = [say] }]       | rules[0].routes     | unknown key
          """)
  void reportsInvalidRuleWithPath(String rules, String path, String text) {
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> access("rules = " + rules));
    assertThat(exception.findings()).hasSize(1);
    assertThat(exception.findings().get(0).path())
        .isEqualTo("actormesh.services.probe.access." + path);
    assertThat(exception.getMessage()).contains(text);
  }

  private AccessGate gate(boolean prod) {
    return new AccessGate(
        new CallingNode("self", "10.0.0.3:7355", 1),
        prod,
        node -> Optional.of(group -> group.equals("edge") && node.equals(EDGE)),
        (service, operation, caller, dryRun) ->
            () -> denied.add(service + "/" + operation + " by " + caller + " " + dryRun));
  }

  private static FakeCall call(String caller, CallingNode node, @Nullable String identity) {
    FakeCall call = FakeCall.local(HostFixture.key("say"), "");
    call.caller = caller;
    call.node = node;
    call.identity = identity;
    return call;
  }

  private static AccessPolicy access(String access) {
    String text = "groups.edge { zone = edge }, services.probe.access {\n" + access + "\n}";
    return ConfiguredPolicies.load(
            ConfigFactory.parseString("actormesh {\n" + text + "\n}")
                .withFallback(ConfigFactory.load()))
        .of("probe")
        .current()
        .access();
  }
}
