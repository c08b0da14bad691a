package dev.holdfast.endpoint;

import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the budgets have to remember of one name. The history cannot serve for that, because a zone
/// may keep none, and any writer can push entries out of it.
///
/// @param deletions the direct deletions that a return would refund, oldest first
/// @param hasLateDhcid whether the name existed before it got its DHCID record, and so is no lease
/// @param wasFree whether the last edit was exempt from the zone's budget, so that its rollback has
///   nothing to refund there
public record BudgetCharges(List<Deletion> deletions, boolean hasLateDhcid, boolean wasFree) {

  public static final BudgetCharges NONE = new BudgetCharges(List.of(), false, false);

  /// The deletion of whole record sets by one command.
  ///
  /// @param missing those that have not returned yet
  /// @param tookZoneBudget whether the budget of `max-endpoints-changed` has paid for it
  /// @param retirement the suffix of the permission whose budget has paid for it
  public record Deletion(
      Instant at,
      List<DeletedSet> missing,
      boolean tookZoneBudget,
      Optional<DomainName> retirement) {
    public Deletion {
      missing = List.copyOf(missing);
    }

    public Deletion withMissing(List<DeletedSet> sets) {
      return new Deletion(at, sets, tookZoneBudget, retirement);
    }
  }

  /// @param digest of the record set without its TTL
  /// @param values how many values it had
  public record DeletedSet(RecordType type, Digest digest, int values) {}

  public BudgetCharges {
    deletions = List.copyOf(deletions);
  }

  public boolean isEmpty() {
    return deletions.isEmpty() && !hasLateDhcid && !wasFree;
  }
}
