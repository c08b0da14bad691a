package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zones;

/// A record fails closed only in a refresh, and when none of its backends works. The last addresses
/// of a name also need a permission. The name then still exists, so that no wildcard answers for
/// it.
final class ClosingJudge {
  private final World world;

  ClosingJudge(World world) {
    this.world = world;
  }

  /// Whether the clients of a name get no address because it has failed closed, or because its
  /// wildcard or the target of its CNAME has. [#judge] checks that this was right.
  static boolean endsAtClosedName(View view, DomainName owner) {
    View.Name name = view.source(owner);
    return name.pooled().keySet().stream().anyMatch(type -> name.answer(type).isEmpty())
        || name.answer(RecordType.CNAME).stream()
            .anyMatch(target ->
                !target.equals(Catalogue.CDN) && endsAtClosedName(view, DomainName.of(target)));
  }

  void judge(Act act, Zones zones) {
    for (DomainName owner : act.written()) {
      View.Name name = act.after().at(owner);
      name.pooled()
          .forEach((type, record) -> {
            if (name.answer(type).isEmpty()) {
              judgeExistence(name, type, zones);
              if (!act.before().at(owner).answer(type).isEmpty()) {
                judgeClosing(act, name, record);
              }
            }
          });
      if (name.answer(RecordType.TXT).contains(View.PLACEHOLDER)
          && (name.answers().size() > 1 || name.pooled().isEmpty())) {
        throw Property.CONTAINMENT.broken("the placeholder of a closed name stays", name);
      }
    }
  }

  private static void judgeExistence(View.Name name, RecordType type, Zones zones) {
    if (name.answers().isEmpty() || !Lookup.answer(zones, name.owner(), type).answer().isEmpty()) {
      throw Property.FAIL_OVER.broken("a name that has failed closed does not exist in DNS", name);
    }
  }

  private void judgeClosing(Act act, View.Name name, Stated.Pooled record) {
    if (!(act.command() instanceof Command.Refresh)
        || !asksToClose(name, record)
        || name.addresses().isEmpty()
            && !world.mayFailClosed(name.owner())
            && !world.hasOverride(NeverEmpty.RULE, name.owner())) {
      throw Property.FAIL_OVER.broken("a record fails closed that may not", name, act.command());
    }
    world.count(Situation.FAILED_CLOSED);
  }

  private boolean asksToClose(View.Name name, Stated.Pooled record) {
    return record.policy() == Stated.Policy.FAIL_CLOSED
        && record.office().isEmpty()
        && record.members().stream()
            .allMatch(value -> world.isFoundDown(name.owner(), record.probe(value)));
  }

  /// The permission lasts. Guards on removals can keep addresses in spite of it, and a CNAME that
  /// would lose its addresses too needs the permission as well.
  void judgeRest(View view) {
    boolean mayClose =
        Catalogue.ZONES.stream()
            .allMatch(zone -> world.mayFailClosed(zone) && world.guards(zone).velocity().isEmpty());
    for (View.Name name : view.names().values()) {
      name.pooled()
          .forEach((type, record) -> {
            if (asksToClose(name, record)
                && name.answer(type).stream().anyMatch(record.members()::contains)
                && !world.exempts(Situation.KEPT_OPEN, !mayClose)
                && !world.exempts(Situation.EXCUSED_BY_FREEZE, world.isFrozen(name.owner()))) {
              throw Property.FAIL_OVER.broken(
                  "a record does not fail closed although it may", name);
            }
          });
    }
  }
}
