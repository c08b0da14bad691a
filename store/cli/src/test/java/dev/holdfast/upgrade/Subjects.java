package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.v1.DrainResponse;
import dev.holdfast.v1.GetRollOutResponse;
import dev.holdfast.v1.GrantOverrideResponse;
import dev.holdfast.v1.ListPlansResponse;
import dev.holdfast.v1.OpenPlanResponse;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.StageRecordSetsResponse;
import dev.holdfast.wanted.HealthCheck;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The things in the store that one request is about. A request names them by placeholders such as
/// `$zone`, and each is created when it is first named.
final class Subjects {

  /// The zone around all others, so that they have delegations and a parent in the store.
  static final String PARENT = "example.";

  /// A change of `$zone` that breaks every guard which is set there.
  static final String HARMFUL_CHANGE =
      """
      then {
        put {name: 'www.$zone' type: 'A' ttl_seconds: 99999 values: '198.51.100.1'}
        delete {name: 'www.$zone' type: 'AAAA'}
        delete {name: 'mail.$zone'}
      }
      """;

  private static final int OPEN_PLANS_KEPT = 48;
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$(\\w+)");
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final Api api;
  private final Map<String, String> values = new HashMap<>();

  /// @param dns the address of a DNS server of the test
  Subjects(Api api, String dns) {
    this.api = api;
    values.put("dns", dns);
    values.put("unique", "s" + NUMBERS.incrementAndGet());
    values.put("ns", "type: 'NS' ttl_seconds: 1 values: 'ns.invalid.'");
    values.put(
        "soa",
        "soa {primary_name_server: 'ns.invalid.' responsible_mailbox: 'a.invalid.' ttl_seconds: 1 minimum_seconds: 1}");
  }

  boolean hasZone() {
    return values.containsKey("zone");
  }

  /// The next `$plan` is a newer one.
  void forgetPlan() {
    values.keySet().removeAll(List.of("open", "digest", "plan", "live"));
  }

  /// `text` with the values of its placeholders.
  String fill(String text) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(value(found.group(1))));
  }

  private String value(String placeholder) {
    if (!values.containsKey(placeholder)) {
      values.put(placeholder, create(placeholder));
    }
    return values.get(placeholder);
  }

  private String create(String placeholder) {
    return switch (placeholder) {
      case "zone" -> zone();
      case "frozen" -> after("Freeze", "zone: '$zone'", "$zone");
      case "signed" -> after("SignZone", "zone: '$zone'", "$zone");
      case "open" -> open("");
      case "digest" -> stage("record_sets {type: 'A' ttl_seconds: 1 values: '192.0.2.9'}");
      case "pooled" -> pooledPlan();
      case "plan" ->
          after(
              "SealPlan",
              "generation: $open digest: '$digest' endpoint_count: 1 record_set_count: 1",
              "$open");
      case "live" ->
          after(
              "EnactPlan",
              "generation: $plan all_endpoints: true mode: ENACT_MODE_ATOMIC",
              "$plan");
      case "staged" ->
          after(
              "SetRollOutPolicy",
              "zone: '$zone' policy {stage_percents: [1, 100] wait {seconds: 600} gate: GATE_KIND_APPROVAL}",
              "$zone");
      case "rollout" -> Long.toString(rollOut().getId());
      case "step" -> Long.toString(rollOut().getStep());
      case "aborted" -> after("AbortRollOut", "zone: '$zone' id: $rollout", "$rollout");
      case "approval" -> Long.toString(override(List.of("staged-rollout")));
      case "source" -> afterIfKnown("JoinSource", "source: '$unique' files {}", "$unique");
      case "headed" -> afterIfKnown("OfferVersions", Samples.OFFER, "$source");
      case "drain" -> drain();
      case "planner" -> after("ReportPlanner", "planner: 'one' zones {name: '$zone'}", "one");
      case "override" -> Long.toString(override(List.of("never-empty", "zone-not-empty")));
      case "target" ->
          after(
              "ClaimEnactment", "target: 'bind' generation: $plan valid_for {seconds: 1}", "bind");
      case "granted" ->
          after(
              "GrantRole",
              "principal: '$unique' role: ACCESS_ROLE_READER scope {store: true}",
              "$unique");
      case "token" ->
          after(
              "AddToken",
              "token_id: '$unique' principal: 'ada' secret_sha256: '%s'".formatted("s".repeat(32)),
              "$unique");
      default -> throw new IllegalArgumentException("unknown placeholder $" + placeholder);
    };
  }

  private String after(String method, String request, String value) {
    api.call(method, fill(request));
    return fill(value);
  }

  /// For a method that the leader or another member may lack.
  private String afterIfKnown(String method, String request, String value) {
    try {
      assertThat(api.refusals(method, fill(request))).isSubsetOf(Rule.FORMAT_NOT_YET);
    } catch (StatusRuntimeException failed) {
      if (failed.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
        throw failed;
      }
    }
    return fill(value);
  }

  private String zone() {
    values.put("zone", fill("$unique." + PARENT));
    api.call("CreateZone", fill("name: '$zone' $soa apex {$ns}"));
    return after(
        "PutRecordSets",
        """
        record_sets {name: 'www.$zone' type: 'A' ttl_seconds: 1
                     values: ['192.0.2.1', '192.0.2.2', '192.0.2.3']}
        record_sets {name: 'www.$zone' type: 'AAAA' ttl_seconds: 1 values: '2001:db8::1'}
        record_sets {name: 'mail.$zone' type: 'A' ttl_seconds: 1 values: '192.0.2.1'}
        record_sets {name: 'alias.$zone' type: 'CNAME' ttl_seconds: 1 values: 'www.$zone'}
        """,
        "$zone");
  }

  /// The zone comes first, so that the plan is newer than its records.
  private String open(String request) {
    value("zone");
    makeRoomForPlans();
    return Long.toString(((OpenPlanResponse) api.call("OpenPlan", request)).getGeneration());
  }

  /// An old leader accepts every field that it does not know, so its sweep of chunks leaves more
  /// open plans than one caller may have.
  private void makeRoomForPlans() {
    var open = (ListPlansResponse) api.call("ListPlans", "states: PLAN_STATE_OPEN");
    open.getPlansList().stream()
        .map(Plan::getGeneration)
        .sorted(Comparator.reverseOrder())
        .skip(OPEN_PLANS_KEPT)
        .forEach(generation -> api.call("AbandonPlan", "generation: " + generation));
  }

  /// A rollout of `$plan` that waits for an approval.
  private RollOut rollOut() {
    fill("$staged $live");
    var shown = (GetRollOutResponse) api.call("GetRollOut", fill("zone: '$zone'"));
    return shown.getZone().getRollout();
  }

  private String drain() {
    var drained =
        (DrainResponse) api.call("Drain", fill("networks: '192.0.2.1' scopes {zone: '$zone'}"));
    return Long.toString(drained.getDrain().getId());
  }

  /// A `$plan` that gives `mail.$zone` a pool of one backend.
  private String pooledPlan() {
    String set = "type: 'A' ttl_seconds: 1 values: '127.0.0.6'";
    String contents =
        """
        record_sets {%s}
        definition {pooled {%s policy: POLICY_FAIL_OPEN min_healthy_percent: 50
                            pools {name: 'main' members {value: '127.0.0.6' weight: 1 status: STATUS_OBEY}}
                            check {protocol: PROTOCOL_TCP port: 9 rise: %d fall: %d}}}
        """
            .formatted(set, set, HealthCheck.Schedule.RISE, HealthCheck.Schedule.FALL);
    values.put("open", open("states_definitions: true"));
    values.put("digest", stage(contents));
    return value("plan");
  }

  private String stage(String contents) {
    String chunk = "generation: $open endpoints {name: 'mail.$zone' %s}".formatted(contents);
    var staged = (StageRecordSetsResponse) api.call("StageRecordSets", fill(chunk));
    return TextFormat.escapeBytes(staged.getStagedDigest());
  }

  /// Grants an override of some guards at all names of `$zone`.
  long override(List<String> rules) {
    String request =
        """
        rules: ['%s'] endpoints: ['$zone', 'www.$zone', 'mail.$zone', 'alias.$zone']
        expires_in {seconds: 3600} uses: 9
        """
            .formatted(String.join("', '", rules));
    return ((GrantOverrideResponse) api.call("GrantOverride", fill(request))).getOverride().getId();
  }
}
