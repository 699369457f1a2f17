package io.actormesh.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.access.StoredDataAccess;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.tls.PeerIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
          checkout,       inner-1,    , check, only to other callers
          checkout,       inner-1,    , note,  allowed
          checkout,       edge-1,     , check, allowed
          reports,        edge-1,  ann, check, rule 3
          reports,        edge-1,  eve, check, rule 1
          other,          inner-1, ann, say,   only to other callers
          other,          inner-1, ann, ping,  access.default is deny
          probe,          inner-1,    , say,   allowed
          inner-1,        inner-1, ann, say,   'allow = ["node:inner-1"], operations = [say]'
          ingress@edge-1, edge-1,     , say,   denied by the service
          ingress@edge-1, edge-1,     , ping,  denied by the service
          mirror@edge-1,  edge-1,     , say,   allowed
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
  void unmatchedCallIsDeniedByDefaultOnlyOnSecuredNode() {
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {allow=["service:a"]}                                                    | a
          {allow=["service:a"]}, {allow=[ingress]}                                 | a ingress@n
          {allow=["service:a"], operations=[note]}                                 | a b ingress@n
          {deny=["service:a"]}                                                     | b ingress@n
          {allow=[anyone]}, {allow=["service:a"], operations=[say]}                | a
          {allow=["service:a"], operations=["s*"]}, {allow=[authenticated]}        | a
          {allow=["identity:*"], operations=["s*"]}, {allow=[ingress], operations=[say]} | ingress@n
          {allow=["service:b"]}, {allow=["service:a"], operations=[say]}           | a b
          {allow=["service:a"], operations=[say]}, {allow=[ingress]}               | a
          {allow=["service:a"]}, {allow=[anyone], operations=[say]}                | a b ingress@n
          """)
  void allowRuleExcludesOtherCallersWhateverTheDefault(String rules, String allowed) {
    AccessPolicy policy = access("default = allow, rules = [" + rules + "]");
    var say = gate(false).of("probe", "say");
    assertThat(List.of("a", "b", "ingress@n"))
        .filteredOn(caller -> say.refusal(policy, call(caller, INNER, "ann")) == null)
        .containsExactly(allowed.split(" "));
    assertThat(say.mayAllowIngress(policy)).isEqualTo(allowed.contains("ingress"));
    assertThat(say.mayAllowService(policy, INNER, "b")).isEqualTo(allowed.contains("b"));
    assertThat(say.refusal(policy, call("probe", INNER, null))).isNull();
  }

  @Test
  void onlyExplicitDefaultDeniesIngress() {
    FakeCall call = call("ingress@edge-1", EDGE, null);
    assertThat(gate(true).of("probe", "say").refusal(access(""), call)).isNull();
    assertThat(gate(false).of("probe", "say").refusal(access("default = deny"), call))
        .extracting(Refusal::detail)
        .asString()
        .contains("is not allowed to call probe/say")
        .doesNotContain("access.default", "allow =");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | rules = []                                                      | a ingress@n
          true  | rules = []                                                      | ''
          true  | default = allow                                                 | ''
          false | default = deny                                                  | ''
          false | rules = [{allow=[ingress, "service:a"]}]                        | ''
          false | rules = [{allow=[anyone], operations=["*", "entities*"]}]       | ''
          false | rules = [{deny=["service:a"]}]                                  | ingress@n
          true  | rules = [{allow=["service:a"], operations=["entities.*"]}]      | a
          true  | rules = [{allow=["service:a"], operations=["entities.manage"]}] | ''
          true  | rules = [{deny=[ingress]}, {allow=[anyone], operations=["entities.read"]}] | a
          """)
  void storedDataIsGrantedOnlyByName(boolean secured, String access, String allowed) {
    StoredDataAccess data = new StoredDataAccess(gate(secured), policies(access));
    Predicate<String> mayRead =
        caller -> data.denial("probe", "entities.read", data.origin(caller, null)) == null;
    assertThat(Stream.of("a", "ingress@n").filter(mayRead).collect(Collectors.joining(" ")))
        .isEqualTo(allowed);
    assertThat(mayRead).accepts("probe");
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
    assertThat(refusal(byCertificate, "desk-1", INNER)).contains("only to other callers");

    AccessPolicy byNode = access("default = deny, rules = [{ allow = [\"node:inner-*\"] }]");
    assertThat(refusal(byNode, "checkout", INNER)).isEmpty();
    assertThat(refusal(byNode, "checkout", certifiedNode("inner-1", List.of("checkout"), false)))
        .contains("only to other callers");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          probe,    ,         true,  true,  true
          probe,    probe,    true,  true,  true
          probe,    ,         false, false, false
          probe,    checkout, true,  false, false
          checkout, ,         true,  true,  false
          checkout, checkout, true,  false, false
          """)
  void onlyTheBookkeepingOfTheServiceItselfPassesDenyRules(
      String caller, @Nullable String certified, boolean marked, boolean exempt, boolean allowed) {
    CallingNode node =
        certified == null ? INNER : certifiedNode("desk-1", List.of(certified), false);
    FakeCall call = call(caller, node, null);
    call.bookkeeping = marked;
    var access = gate(true).of("probe", "say");

    assertThat(access.isBookkeeping(call)).isEqualTo(exempt);
    assertThat(access.refusal(access("rules = [{ deny = [anyone] }]"), call) == null)
        .isEqualTo(allowed);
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

  private AccessGate gate(boolean secured) {
    return new AccessGate(
        () -> new CallingNode("self", "10.0.0.3:7355", 1),
        secured,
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
    return policies(access).of("probe").current().access();
  }

  private static ConfiguredPolicies policies(String access) {
    String text = "groups.edge { zone = edge }, services.probe.access {\n" + access + "\n}";
    return ConfiguredPolicies.load(
        ConfigFactory.parseString("actormesh {\n" + text + "\n}")
            .withFallback(ConfigFactory.load()));
  }
}
