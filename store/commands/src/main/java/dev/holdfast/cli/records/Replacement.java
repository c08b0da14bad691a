package dev.holdfast.cli.records;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.guard.Guards;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.EffectKind;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.Precondition;
import dev.holdfast.v1.PreviewActionResponse;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.PutRecordSetsResponse;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/// Puts a record set at a name in place of others there, in one step: an alias in place of
/// addresses, addresses in place of an alias, or anything in place of everything.
///
/// @param request what puts the record set beside the others
record Replacement(PutRecordSetsRequest request) {

  private static final String ALIAS = "CNAME";
  private static final List<String> ADDRESSES = List.of("A", "AAAA");

  /// Puts the record set beside the others, or, where only addresses and an alias stand against
  /// each other, in place of them.
  PutRecordSetsResponse put(HoldfastClient client) {
    try {
      return client.recordSets().put(request);
    } catch (RefusedException refused) {
      if (replaced().isEmpty() || !isAboutAlias(refused.refusals())) {
        throw refused;
      }
      return replace(client, replaced());
    }
  }

  /// Puts the record set in place of everything at the name.
  PutRecordSetsResponse putAlone(HoldfastClient client) {
    return replace(client, List.of(key().build()));
  }

  /// The preview of [#putAlone] or of [#put].
  PreviewActionResponse preview(HoldfastClient client, boolean isAlone) {
    if (isAlone) {
      return previewReplacing(client, List.of(key().build()));
    }
    PreviewActionResponse beside =
        client.cluster().preview(OperatorAction.newBuilder().setPut(request).build());
    return replaced().isEmpty() || !isAboutAlias(beside.getRefusalsList())
        ? beside
        : previewReplacing(client, replaced());
  }

  private PreviewActionResponse previewReplacing(
      HoldfastClient client, List<RecordSetKey> deleted) {
    PreviewActionResponse preview =
        client
            .cluster()
            .preview(OperatorAction.newBuilder().setTransact(transaction(deleted)).build());
    if (preview.getHeader().getEffect().getNotesList().stream()
        .anyMatch(it -> it.getKind() == EffectKind.EFFECT_KIND_COMPARISON_FAILS)) {
      throw unmetPrecondition();
    }
    return preview;
  }

  RecordSet recordSet() {
    return request.getRecordSets(0);
  }

  private RecordSetKey.Builder key() {
    return RecordSetKey.newBuilder().setName(recordSet().getName());
  }

  /// The record sets that make way for the record set without being asked.
  private List<RecordSetKey> replaced() {
    return replacedTypes().stream().map(type -> key().setType(type).build()).toList();
  }

  private List<String> replacedTypes() {
    String type = recordSet().getType().toUpperCase(Locale.ROOT);
    if (type.equals(ALIAS)) {
      return ADDRESSES;
    }
    return ADDRESSES.contains(type) ? List.of(ALIAS) : List.of();
  }

  static boolean isAboutAlias(List<Refusal> refusals) {
    return !refusals.isEmpty()
        && refusals.stream().allMatch(refusal -> refusal.getRule().equals(Guards.CNAME_ALONE));
  }

  private TransactRequest transaction(List<RecordSetKey> deleted) {
    TransactRequest.Builder transaction =
        TransactRequest.newBuilder()
            .setHeader(request.getHeader())
            .setMakeStatic(request.getMakeStatic())
            .setThen(TransactBranch.newBuilder().addAllDelete(deleted).addPut(recordSet()))
            .addAllOverrideIds(request.getOverrideIdsList());
    String id = request.getHeader().getRequestId();
    if (!id.isEmpty()) {
      // The id given belongs to the request that was refused; the same command makes the same one.
      byte[] name = ("replace " + id).getBytes(StandardCharsets.UTF_8);
      transaction.getHeaderBuilder().setRequestId(UUID.nameUUIDFromBytes(name).toString());
    }
    request.getPreconditionsList().forEach(it -> transaction.addComparisons(comparison(it)));
    return transaction.build();
  }

  private CommandException unmetPrecondition() {
    return CommandException.refused(
        "Refused: %s does not meet the precondition (precondition). Read it again before you repeat the change."
            .formatted(recordSet().getName()));
  }

  private PutRecordSetsResponse replace(HoldfastClient client, List<RecordSetKey> deleted) {
    TransactResponse response = client.recordSets().transact(transaction(deleted));
    if (!response.getComparisonsHeld()) {
      throw unmetPrecondition();
    }
    return PutRecordSetsResponse.newBuilder()
        .setHeader(response.getHeader())
        .setGeneration(response.getGeneration())
        .setEnactedCount(response.getEnactedCount())
        .build();
  }

  private static Comparison comparison(Precondition precondition) {
    Comparison.Builder comparison = Comparison.newBuilder().setName(precondition.getName());
    return precondition.hasGeneration()
        ? comparison.setGeneration(precondition.getGeneration()).build()
        : comparison.setExists(precondition.getPresent()).build();
  }
}
