package dev.holdfast.protocol.write;

import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import java.util.Optional;

/// The rules for record sets with variants.
final class VariantRules {
  private VariantRules() {}

  /// Returns the reason why the name may not get `next`, if there is one.
  ///
  /// A client that is older than variants, a zone file and a DNS update all describe a record set
  /// by its default rule alone. Writing that back would send every client to the default rule, so
  /// it needs an override.
  static Optional<Refusal> refusal(
      State state, Writer writer, NameState name, RecordSets next, OverrideUse overrides) {
    if (next.hasVariants() && next.has(RecordType.RRSIG)) {
      return Optional.of(
          new Refusal.BadRecordSet(
              name.owner(),
              "signatures that were made elsewhere cannot cover variants; let the nodes sign the zone"));
    }
    if (!name.contents().hasVariants()
        || knowsVariants(writer)
        || !writer.rules().guarded().isBy(Guards.KEEP_VARIANTS, state)) {
      return Optional.empty();
    }
    return name.contents().asList().stream()
        .filter(set -> set.hasVariants() && isReplacedWithoutVariants(set.type(), next))
        .findFirst()
        .filter(_ -> !overrides.lift(Guards.KEEP_VARIANTS, name.owner()))
        .map(set -> new Refusal.DropsVariants(name.owner(), set.type()));
  }

  /// A planner that states its name in its plans is new enough to read rules, so its files have
  /// none for this record set.
  private static boolean knowsVariants(Writer writer) {
    return writer instanceof Writer.PlannerPlan plan && !plan.origin().planner().isEmpty();
  }

  /// Addresses and a CNAME also replace each other. A deletion replaces nothing.
  private static boolean isReplacedWithoutVariants(RecordType type, RecordSets next) {
    boolean isSwapped =
        type.isAddress()
            ? next.has(RecordType.CNAME)
            : next.has(RecordType.A) || next.has(RecordType.AAAA);
    return next.find(type).map(set -> !set.hasVariants()).orElse(isSwapped && !next.hasVariants());
  }
}
