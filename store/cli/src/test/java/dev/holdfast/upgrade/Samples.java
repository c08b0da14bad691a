package dev.holdfast.upgrade;

import static java.util.Map.entry;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import dev.holdfast.guard.Guards;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Valid requests and values of fields, in Protobuf's text format and with the placeholders of
/// [Subjects]. A method or field needs an entry only if the values for its type are all invalid.
final class Samples {

  private static final String A = "type: 'A' ttl_seconds: 1 values: '192.0.2.4'";
  private static final String WWW = "name: 'new.$zone' " + A;
  private static final String PLANNED =
      "endpoints {name: 'new.$zone' record_sets {%s}}".formatted(A);
  private static final String KEY = "{algorithm: 13 octets: '%s'}".formatted("k".repeat(32));
  private static final String BACKEND = "backends {check: 'one' pools: 'www.example. A main'}";
  private static final String OVERRIDE = "rules: 'never-empty' endpoints: 'www.$zone' ";
  private static final String ENACT = "generation: $plan mode: ENACT_MODE_ATOMIC ";
  private static final String POLICY =
      "zone: '$zone' policy {stage_percents: 100 wait {seconds: 600} gate: %s}";
  private static final String GATE = "'http://$dns/'";
  private static final List<String> ROLL_BACKS =
      List.of("endpoints: 'mail.$zone' # $live", "all_of_plan: $live");

  private static final String SEAL =
      "generation: $open digest: '$digest' endpoint_count: 1 record_set_count: 1 ";
  private static final String OPEN =
      "source: PLAN_SOURCE_FILES planner: 'one' files_version {digest: 1} ";
  static final String OFFER =
      "offer {source: '$source' checkout {} zones {zone: '$zone' extent: HEAD_EXTENT_PLANNED}}";

  /// By method. A further request is needed for fields that exclude those of the first one. A
  /// placeholder in a comment only prepares the store.
  private static final Map<String, List<String>> REQUESTS =
      Map.ofEntries(
          entry("AbandonPlan", List.of("generation: $plan")),
          entry("AbortRollOut", List.of("zone: '$zone' id: $rollout")),
          entry(
              "AcceptVersions",
              List.of("source: '$headed' versions {zone: '$zone' version {digest: 1}}")),
          entry(
              "AddToken",
              List.of(
                  "token_id: '$unique' principal: 'ada' secret_sha256: '%s'"
                      .formatted("s".repeat(32)),
                  "token_id: '$unique' principal: 'ada' tsig_algorithm: TSIG_ALGORITHM_HMAC_SHA256 tsig_secret: 'secret'")),
          entry("ApproveStage", List.of("zone: '$zone' step: $step override_ids: $approval")),
          entry(
              "ClaimEnactment", List.of("target: 'bind' generation: $plan valid_for {seconds: 1}")),
          entry("CleanUp", List.of("keep_newest: 1 open_older_than {seconds: 1}")),
          entry("CreateZone", List.of("name: 'new.$zone' $soa apex {%s} apex {$ns}".formatted(A))),
          entry("DeleteRecordSets", List.of("keys {name: 'www.$zone' type: 'AAAA'}")),
          entry("DeleteZone", List.of("name: '$zone' override_ids: $override")),
          entry(
              "EnactPlan",
              List.of(ENACT + "all_endpoints: true", ENACT + "endpoints: 'mail.$zone'")),
          entry("ForgetSource", List.of("source: '$headed'")),
          entry("ForgetTarget", List.of("target: '$target'")),
          entry("Freeze", List.of("zone: '$zone'", "")),
          entry("GrantOverride", List.of(OVERRIDE + "expires_in {seconds: 60} uses: 1", OVERRIDE)),
          entry(
              "GrantRole",
              List.of("principal: '$unique' role: ACCESS_ROLE_READER scope {store: true}")),
          entry(
              "ImportZone",
              List.of(
                  "zone: '$zone' $soa serial: 7 generation: $plan",
                  "zone: '$zone' $soa serial: 7 " + PLANNED,
                  "zone: '$zone' $soa serial: 7 generation: $open seal {digest: '$digest' endpoint_count: 1 record_set_count: 1}")),
          entry("JoinSource", List.of("planner: 'one' files {name_count: 1}")),
          entry("OfferVersions", List.of(OFFER)),
          entry(
              "OpenPlan",
              List.of("", OPEN, OPEN + "states_definitions: true files {source: 'team'}")),
          entry("PreviewRollBack", ROLL_BACKS),
          entry("PutRecordSets", List.of("record_sets {%s}".formatted(WWW))),
          entry("ReportBackends", List.of("planner: 'one' " + BACKEND, "planner: 'one'")),
          entry(
              "ReportEnactment",
              List.of("target: '$target' generation: $plan endpoints: 'mail.$zone'")),
          entry("ReportOrphans", List.of("planner: '$planner' orphans {zone: '$zone'}")),
          entry("ReportPlanner", List.of("planner: 'one'", "planner: 'one' part: true")),
          entry("ResumeRollOut", List.of("zone: '$zone' id: $aborted")),
          entry("RevokeOverride", List.of("id: $override")),
          entry(
              "RevokeRole",
              List.of("principal: '$granted' role: ACCESS_ROLE_READER scope {store: true}")),
          entry("RevokeToken", List.of("token_id: '$token'")),
          entry("RollBack", ROLL_BACKS),
          entry("RollKey", List.of("zone: '$signed'")),
          entry("SealPlan", List.of(SEAL, SEAL + OFFER)),
          entry(
              "SetRetirement",
              List.of(
                  "suffix: '$zone' terms {delay {seconds: 60} budget: 1 window {seconds: 600}}")),
          entry("SetGuards", List.of("zone: '$zone' settings {}", "zone: '$zone'")),
          entry(
              "SetRollOutPolicy",
              List.of(
                  POLICY.formatted("GATE_KIND_APPROVAL"),
                  POLICY.formatted("GATE_KIND_HTTP gate_url: " + GATE),
                  POLICY.formatted("GATE_KIND_PROMETHEUS gate_query: 'up' gate_url: " + GATE))),
          entry("SetSourceBranch", List.of("source: '$headed' branch: 'main'")),
          entry("SignZone", List.of("zone: '$zone'", "zone: '$zone' ksk " + KEY)),
          entry("StageRecordSets", List.of("generation: $open " + PLANNED)),
          entry(
              "Transact",
              List.of(
                  "comparisons {name: 'www.$zone' exists: true} then {put {%s}}".formatted(WWW))),
          entry("Undrain", List.of("id: $drain")),
          entry("Unfreeze", List.of("zone: '$frozen'", "")),
          entry("UnsignZone", List.of("zone: '$signed'")),
          entry("UpdateBackends", List.of("planner: 'one' " + BACKEND, "planner: 'one'")));

  private static final List<String> NAMES = List.of("'www.$zone'", "'missing.invalid.'");
  private static final List<String> ZONES = List.of("'$zone'", "'missing.invalid.'");
  private static final List<String> GENERATIONS = List.of("$plan", "999999");

  /// By `Message.field`, or by the field's name alone. The first value is the most usual one.
  private static final Map<String, List<String>> VALUES =
      Map.ofEntries(
          entry("AliasRecordSet.type", List.of("'AAAA'")),
          entry("BackendCheck.interval_millis", List.of("1000")),
          entry("BranchCheck.compared_with", List.of("'%s'".formatted("b".repeat(16)))),
          entry("CancelRolloverRequest.zone", List.of("'$signed'")),
          entry("CheckAddress.address", List.of("'127.0.0.6'")),
          entry("CheckAddress.backend", List.of("'127.0.0.5'")),
          entry("Comparison.type", List.of("'A'", "'DS'")),
          entry("ConfirmDsRequest.zone", List.of("'$signed'")),
          entry("CreateZoneRequest.name", List.of("'$zone'")),
          entry("DeleteZoneRequest.name", ZONES),
          entry("FoundAddresses.addresses", List.of("'192.0.2.5'")),
          entry("GrantOverrideRequest.plan", GENERATIONS),
          entry("GitCommit.id", List.of("'%s'".formatted("a".repeat(40)))),
          entry("HttpStatusRange.first", List.of("200")),
          entry("HttpStatusRange.last", List.of("299")),
          entry("OrphanList.names", NAMES),
          entry("ParentServers.addresses", List.of("'$dns'")),
          entry("PoolMember.value", List.of("'127.0.0.5'")),
          entry("PoolRule.places", List.of("'EU'")),
          entry("PoolRule.subnets", List.of("'192.0.2.0/24'")),
          entry("ProbeHeader.name", List.of("'X-Token'")),
          entry("ProbeHeader.value", List.of("'HEALTHCHECK_TOKEN'")),
          entry("ProbeOptions.host_header", List.of("'www.example'")),
          entry("ProbeOptions.timeout_millis", List.of("1000")),
          entry("RecordSet.name", List.of("'new.$zone'")),
          entry("RecordSetKey.type", List.of("'A'", "'DS'")),
          entry("RollKeyRequest.zone", List.of("'$signed'")),
          entry("SealPlanRequest.generation", List.of("$open", "999999")),
          entry("SetRetirementRequest.suffix", ZONES),
          entry("StageRecordSetsRequest.generation", List.of("$open", "999999")),
          entry("Variant.places", List.of("'EU'", "'text'")),
          entry("Variant.subnets", List.of("'192.0.2.0/24'", "'text'")),
          entry("VersionOffer.ancestors", List.of("'%s'".formatted("b".repeat(16)))),
          entry("algorithm", List.of("13", "15")),
          entry("all_of_plan", GENERATIONS),
          entry("endpoint", NAMES),
          entry("endpoints", NAMES),
          entry("gate_query", List.of("'up'")),
          entry("gate_url", List.of(GATE)),
          entry("generation", GENERATIONS),
          entry("kept_types", List.of("'TXT'")),
          entry("key_count", List.of("2", "1")),
          entry("max_seconds", List.of("3600")),
          entry("name", NAMES),
          entry("networks", List.of("'192.0.2.0/24'")),
          entry("only_first_label", List.of("'_acme-challenge'")),
          entry("only_types", List.of("'TXT'")),
          entry("other_keys", List.of("'256 3 13 %s=='".formatted("A".repeat(86)))),
          entry("override_ids", List.of("$override", "999999")),
          entry("path", List.of("'/'")),
          entry("pointer", List.of("'/free'")),
          entry("position", List.of("''")),
          entry("rules", Guards.LIFTABLE.stream().map(rule -> "'" + rule + "'").toList()),
          entry("stage_percents", List.of("100")),
          entry("to_generation", GENERATIONS),
          entry("token_id", List.of("'$unique'")),
          entry("type", List.of("'A'")),
          entry("values", List.of("'192.0.2.5'")),
          entry("zone", ZONES));

  private Samples() {}

  /// The requests whose fields are varied; none for a method that has no entry.
  static List<String> requests(String method) {
    return REQUESTS.getOrDefault(method, List.of());
  }

  /// Whether `field` is left out of the requests that vary other fields. A mixed cluster refuses
  /// it, so those other fields would never reach the state machine.
  static boolean isSentOnlyForItself(FieldDescriptor field) {
    return field.getFullName().equals("holdfast.v1.BackendCheck.probe")
        || field.getFullName().equals("holdfast.v1.ProbeOptions.host_header");
  }

  /// Whether [#values] has values for `field`, which is no message or only a wrapper.
  static boolean isSimple(FieldDescriptor field) {
    return field.getJavaType() != FieldDescriptor.JavaType.MESSAGE
        || field.getMessageType().getFullName().startsWith("google.protobuf.");
  }

  /// Whether the values of `field` are only guesses from its type, of which one valid one suffices.
  static boolean isGuessed(FieldDescriptor field) {
    return listed(field).isEmpty()
        && field.getJavaType() != FieldDescriptor.JavaType.BOOLEAN
        && field.getJavaType() != FieldDescriptor.JavaType.ENUM;
  }

  private static List<String> listed(FieldDescriptor field) {
    return VALUES.getOrDefault(
        field.getContainingType().getName() + "." + field.getName(),
        VALUES.getOrDefault(field.getName(), List.of()));
  }

  static List<String> values(FieldDescriptor field) {
    if (!listed(field).isEmpty()) {
      return listed(field);
    }
    return switch (field.getJavaType()) {
      case BOOLEAN -> field.hasPresence() ? List.of("true", "false") : List.of("true");
      case INT, LONG, FLOAT, DOUBLE -> List.of("1", "50");
      case STRING -> List.of("'www.$zone'", "'192.0.2.1'", "'text'");
      case BYTE_STRING -> List.of("'" + "b".repeat(32) + "'");
      case ENUM -> {
        List<EnumValueDescriptor> all = field.getEnumType().getValues();
        // The value 0 comes last, because it is often invalid.
        yield Stream.concat(all.stream().skip(1), all.stream().limit(1))
            .map(EnumValueDescriptor::getName)
            .toList();
      }
      case MESSAGE ->
          field.getMessageType().equals(Duration.getDescriptor())
              ? List.of("{seconds: 600}", "{seconds: 2592000}")
              : List.of("{seconds: 4000000000}");
    };
  }
}
