package dev.holdfast.server.update;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.update.UpdateResult;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.server.change.UsableOverrides;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;

/// Builds the transaction for an update.
final class TransactMessage {

  private TransactMessage() {}

  /// The changes, on the condition that all names that were read in `state` are still the same.
  static TransactRequest of(
      State state, UpdateResult.Accepted update, RequestHeader header, String caller) {
    TransactRequest.Builder request = TransactRequest.newBuilder().setHeader(header);
    update.read().forEach(owner -> request.addComparisons(unchanged(state, owner)));
    TransactBranch.Builder changes = TransactBranch.newBuilder();
    update
        .changed()
        .forEach((owner, after) -> add(changes, owner, state.zones().contents(owner), after));
    return request
        .setThen(changes)
        .addAllOverrideIds(UsableOverrides.at(state, caller, update.changed().keySet()))
        .build();
  }

  private static Comparison.Builder unchanged(State state, DomainName owner) {
    Comparison.Builder comparison = Comparison.newBuilder().setName(owner.toString());
    return state
        .zones()
        .at(owner)
        .endpoint()
        .filter(endpoint -> !endpoint.isRetired())
        .map(endpoint -> comparison.setRevision(endpoint.live().change().revision()))
        .orElseGet(() -> comparison.setExists(false));
  }

  private static void add(
      TransactBranch.Builder changes, DomainName owner, RecordSets before, RecordSets after) {
    for (RecordSet set : before) {
      if (!after.has(set.type())) {
        changes.addDelete(
            RecordSetKey.newBuilder()
                .setName(owner.toString())
                .setType(TypeText.print(set.type())));
      }
    }
    for (RecordSet set : after) {
      if (before.find(set.type()).filter(set::isIdenticalTo).isEmpty()) {
        changes.addPut(RecordSetMessages.message(owner.toString(), set));
      }
    }
  }
}
