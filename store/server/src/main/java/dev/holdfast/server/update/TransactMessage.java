package dev.holdfast.server.update;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.update.UpdateResult;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.RecordSetKey;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import java.util.Comparator;

/// Builds the transaction for an update.
final class TransactMessage {

  /// The most overrides that one change may name.
  private static final int MAX_OVERRIDES = 16;

  private TransactMessage() {}

  /// The changes, on the condition that all names that were read in `state` are still the same.
  ///
  /// @param isOperator whether the caller may use every override. Otherwise the transaction names
  ///   only those that a writer may use, because any other would get it refused
  static TransactRequest of(
      State state, UpdateResult.Accepted update, RequestHeader header, boolean isOperator) {
    TransactRequest.Builder request = TransactRequest.newBuilder().setHeader(header);
    update.read().forEach(owner -> request.addComparisons(unchanged(state, owner)));
    TransactBranch.Builder changes = TransactBranch.newBuilder();
    update
        .changed()
        .forEach((owner, after) -> add(changes, owner, state.zones().contents(owner), after));
    return request.setThen(changes).addAllOverrideIds(overrides(state, update, isOperator)).build();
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

  private static boolean mayCover(GuardOverride override, DomainName owner) {
    return override.endpoints().contains(owner)
        || override.endsLease(NeverEmpty.RULE, owner)
        || (override.rules().contains(Guards.SIGNED_ZONE)
                || override.rules().contains(MaxEndpointsChanged.RULE))
            && override.endpoints().stream().anyMatch(owner::isWithin);
  }

  /// The valid overrides that may cover the changed names. They are selected here, because a DNS
  /// message has no way to name them. Those without an end come first, so that leases can always
  /// end.
  private static Iterable<Long> overrides(
      State state, UpdateResult.Accepted update, boolean isOperator) {
    return state.overrides().values().stream()
        .filter(override -> !override.isExpired(state.clock()) && override.usesLeft() > 0)
        .filter(override -> isOperator || !override.hasEnd())
        .filter(override ->
            update.changed().keySet().stream().anyMatch(owner -> mayCover(override, owner)))
        .sorted(Comparator.comparing(GuardOverride::hasEnd))
        .map(override -> override.id())
        .limit(MAX_OVERRIDES)
        .toList();
  }
}
