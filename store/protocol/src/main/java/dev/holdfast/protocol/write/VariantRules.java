package dev.holdfast.protocol.write;

import dev.holdfast.guard.Guards;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;

/// The rules for record sets with variants; `Variants.tla` specifies them.
public final class VariantRules {
  private VariantRules() {}

  /// Whether `command` has anything that formats before 6 lack: variants, a CNAME with weights, or
  /// an override of `keep-variants`.
  public static boolean areNeededBy(Command command) {
    return switch (command) {
      case Command.StageRecordSets stage ->
          stage.endpoints().stream().anyMatch(endpoint -> areIn(endpoint.contents()));
      case Command.PutRecordSets put -> areIn(put.puts());
      case Command.Transact it -> areIn(it.then().puts()) || areIn(it.otherwise().puts());
      case Command.CreateZone create -> areIn(create.apex());
      case Command.GrantOverride grant -> grant.rules().contains(Guards.KEEP_VARIANTS);
      default -> false;
    };
  }

  private static boolean areIn(List<Command.Put> puts) {
    return puts.stream().anyMatch(put -> put.recordSet().needsChoice());
  }

  private static boolean areIn(RecordSets contents) {
    return contents.hasVariants()
        || contents.find(RecordType.CNAME).filter(RecordSet::needsChoice).isPresent();
  }

  /// Returns the reason why the name may not get `next`, if there is one.
  ///
  /// A client that is older than variants, a zone file and a DNS update all describe a record set
  /// by its catch-all alone. Writing that back would send every client to the catch-all, so it
  /// needs an override.
  static Optional<Refusal> refusal(
      NameState name,
      RecordSets next,
      Provenances.Writer writer,
      Optional<Plan.Sealed> plan,
      OverrideUse overrides) {
    if (next.hasVariants() && next.has(RecordType.RRSIG)) {
      return Optional.of(
          new Refusal.BadRecordSet(
              name.owner(),
              "signatures that were made elsewhere cannot cover variants; let the nodes sign the zone"));
    }
    if (!name.contents().hasVariants() || isDeliberate(writer, plan)) {
      return Optional.empty();
    }
    return name.contents().asList().stream()
        .filter(set -> set.hasVariants() && isReplacedWithoutVariants(set.type(), next))
        .findFirst()
        .filter(_ -> !overrides.lift(Guards.KEEP_VARIANTS, name.owner()))
        .map(set -> new Refusal.DropsVariants(name.owner(), set.type()));
  }

  /// A roll-back restores what was live. A planner that states its name in its plans is new enough
  /// to read rules, so its files have none for this record set.
  private static boolean isDeliberate(Provenances.Writer writer, Optional<Plan.Sealed> plan) {
    return writer instanceof Provenances.Writer.RollBack
        || plan.filter(it -> it.origin().isPlanner() && !it.origin().planner().isEmpty())
            .isPresent();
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
