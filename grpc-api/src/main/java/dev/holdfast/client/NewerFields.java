package dev.holdfast.client;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The fields of requests that some release lacks although it has their method. Its nodes ignore
/// such a field, and report success.
final class NewerFields {
  /// The format of a field that may be sent to any node: the request works without it, or the node
  /// rejects the request.
  private static final int ANY = 0;

  /// For each field, the format version that a node must support.
  static final Map<String, Integer> FORMATS =
      Map.ofEntries(
          field("AddTokenRequest.tsig_algorithm", 3),
          field("AddTokenRequest.tsig_secret", 8),
          field("AddTokenRequest.only_types", 8),
          field("AddTokenRequest.only_first_label", 8),
          field("GrantOverrideRequest.without_end", 4),
          field("Selection.name_part", 4),
          field("CleanUpRequest.deleted_older_than", 6),
          field("EnactPlanRequest.wanted_only", 6),
          field("GetRecordSetsRequest.client", 6),
          field("GrantOverrideRequest.for_enactors", 6),
          field("GuardSettings.max_endpoints_changed_window", 6),
          field("RecordSet.variants", 6),
          field("RollKeyRequest.algorithm", 6),
          field("RollKeyRequest.compromised", 6),
          field("RollKeyRequest.key_count", 6),
          field("SigningSettings.ds_ttl", 6),
          field("SigningSettings.ignore_targets", 6),
          field("SigningSettings.nxdomain", 6),
          field("UnsignZoneRequest.ds_ttl", 6),
          field("ImportZoneRequest.seal", 8),
          field("ListBackendsRequest.name", 8),
          field("ListDriftRequest.name", 8),
          field("ListRecordSetsRequest.value", 9),
          field("ListRecordSetsRequest.value_part", 9),
          field("ListRecordSetsRequest.with_details", 9),
          field("OpenPlanRequest.atomic", 9),
          field("OpenPlanRequest.files", 8),
          field("SealPlanRequest.offer", 8),
          field("GiveBackRequest.rejected_of_plan", 8),
          field("PutRecordSetsRequest.make_static", 8),
          field("RollBackRequest.type", 8),
          field("TransactRequest.make_static", 8),
          field("OperatorAction.put", 8),
          field("OperatorAction.delete", 8),
          field("OperatorAction.transact", 8),
          field("OperatorAction.give_back", 8),
          field("OperatorAction.freeze", 8),
          field("OperatorAction.unfreeze", 8),
          field("OperatorAction.drain", 8),
          field("DiffPlanRequest.with_override", 9),
          field("GrantOverrideRequest.plan", 9),
          field("GuardSettings.max_endpoints_changed_floor", 9),
          field("BackendCheck.probe", 9),
          field("PreviewActionRequest.assumed_override", 10),
          field("PreviewedImport.assumed_override", 10),
          field("ProbeOptions.host_header", 10),
          field("ImportZoneRequest.only_new", 10),
          field("Comparison.in_use", 10),
          field("RequestHeader.fail_on_warnings", 10),
          field("DrainRequest.force", 7),
          field("ListBackendsRequest.zone", 7),
          field("PlannedEndpoint.definition", 7),
          field("PlannedEndpoint.ends_hand_edit", 7),
          field("PlannedEndpoint.kept_types", 7),
          field("RollOutPolicy.gate_at_least", 7),
          field("RollOutPolicy.gate_at_most", 7),
          field("SurveyDrainRequest.force", 7),
          field("GateAnswer.used_bounds", ANY),
          field("BackendReport.checked_after", ANY),
          field("BackendReport.found", ANY),
          field("BackendReport.is_tentative", ANY),
          field("CreateZoneRequest.serial", ANY),
          field("FilesCheckout.branch", ANY),
          field("FollowDefinitionsRequest.knows_host_header", ANY),
          field("FollowDefinitionsRequest.knows_probe_options", ANY),
          field("FreezeRequest.purpose", ANY),
          field("GetAgreedHealthRequest.votes_after", ANY),
          field("GetAgreedHealthRequest.votes_only", ANY),
          field("GetPlanRequest.names_only", ANY),
          field("GetPlanRequest.progress_in", ANY),
          field("GetPlanRequest.waiting_only", ANY),
          field("GetRecordSetsRequest.with_references", ANY),
          field("ImportZoneRequest.endpoints", ANY),
          field("InspectEndpointsRequest.with_definitions", ANY),
          field("ListSecondariesRequest.zone", ANY),
          field("OfferedZone.soa", ANY),
          field("OpenPlanRequest.files_version", ANY),
          field("OpenPlanRequest.keeps_hand_edits", ANY),
          field("OpenPlanRequest.planner", ANY),
          field("OpenPlanRequest.source", ANY),
          field("OpenPlanRequest.states_definitions", ANY),
          field("PlannedEndpoint.pools", ANY),
          field("PreviewPlanRequest.files", ANY),
          field("PreviewPlanRequest.zone_import", ANY),
          field("ReadJournalRequest.knows_soa_changes", ANY),
          field("ReadJournalRequest.line", ANY),
          field("ReadTrafficRequest.name", ANY),
          field("ReportEnactmentRequest.delay", ANY),
          field("ReportPlannerRequest.git_clone", ANY),
          field("ReportPlannerRequest.knows_sources", ANY),
          field("RequestHeader.with_effect", ANY),
          field("SaveBackupRequest.newest_format_version", ANY),
          field("StatusRequest.with_certificates", ANY),
          field("StatusRequest.with_drift", ANY),
          field("StatusRequest.with_zone_replies", ANY),
          field("UnsignZoneRequest.override_ids", ANY),
          field("VersionOffer.branch_check", ANY),
          field("ZoneVersion.soa", ANY),
          field("WatchPlansRequest.with_rule_changes", ANY),
          field("WatchRecordSetsRequest.edits_only", ANY),
          field("WatchRecordSetsRequest.names_only_from", ANY));

  private static final int NEWEST = Collections.max(FORMATS.values());

  /// For each type of message, the fields that need a format or can contain one that does.
  private static final Map<Descriptor, List<FieldDescriptor>> RELEVANT = new ConcurrentHashMap<>();

  private NewerFields() {}

  private static Map.Entry<String, Integer> field(String name, int format) {
    return Map.entry("holdfast.v1." + name, format);
  }

  static int format(FieldDescriptor field) {
    return FORMATS.getOrDefault(field.getFullName(), ANY);
  }

  /// Of the fields that are set in `request` and need more than `format`, the one that needs most.
  static Optional<FieldDescriptor> newest(Message request, int format) {
    if (format >= NEWEST) {
      return Optional.empty();
    }
    Set<FieldDescriptor> found = new LinkedHashSet<>();
    collect(request, format, found);
    return found.stream().max(Comparator.comparingInt(NewerFields::format));
  }

  private static void collect(Message message, int format, Set<FieldDescriptor> found) {
    for (FieldDescriptor field :
        RELEVANT.computeIfAbsent(message.getDescriptorForType(), NewerFields::relevant)) {
      for (Object value : values(message, field)) {
        if (format(field) > format) {
          found.add(field);
        }
        if (value instanceof Message inner) {
          collect(inner, format, found);
        }
      }
    }
  }

  private static List<?> values(Message message, FieldDescriptor field) {
    if (field.isRepeated()) {
      return (List<?>) message.getField(field);
    }
    return message.hasField(field) ? List.of(message.getField(field)) : List.of();
  }

  private static List<FieldDescriptor> relevant(Descriptor type) {
    return type.getFields().stream().filter(field -> isRelevant(field, new HashSet<>())).toList();
  }

  private static boolean isRelevant(FieldDescriptor field, Set<Descriptor> seen) {
    return format(field) != ANY
        || (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
            && seen.add(field.getMessageType())
            && field.getMessageType().getFields().stream().anyMatch(it -> isRelevant(it, seen)));
  }
}
