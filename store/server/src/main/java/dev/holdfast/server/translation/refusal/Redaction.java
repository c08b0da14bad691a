package dev.holdfast.server.translation.refusal;

import dev.holdfast.access.Area;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zones;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/// Keeps the data of other teams out of refusals and previews. A guard can refuse a change for the
/// sake of another name than the written one, and an ALIAS copies the records of its target.
public final class Redaction {

  private Redaction() {}

  /// `refusal` as `caller` may read it. It keeps its rule, and the written name if it has one.
  public static Refusal of(Refusal refusal, State state, String caller) {
    return refusal instanceof Refusal.GuardBroken broken
            && hides(broken, name -> Permissions.mayRead(state, caller, new Area.Name(name)))
        ? new Refusal.Withheld(
            broken.rule(), broken.changed().map(DomainName::toString).orElse("the change"))
        : refusal;
  }

  public static Outcome of(Outcome outcome, State state, String caller) {
    return outcome.refusals().isEmpty() || Permissions.mayRead(state, caller, Area.store())
        ? outcome
        : outcome.withRefusals(refusal -> of(refusal, state, caller));
  }

  /// Whether the details of `refusal` must be left out. The guards of a zone name only its apex,
  /// which is a part of the written name.
  public static boolean hides(Refusal refusal, Predicate<DomainName> isReadable) {
    return refusal instanceof Refusal.GuardBroken broken
        && !Guards.OF_ZONES.contains(broken.rule())
        && !isReadable.test(broken.name());
  }

  /// The records that a plan would give `name`. An ALIAS that leads through a name that the caller
  /// may not read shows only the addresses of the default rule, without variants and weights,
  /// unless they are live at `name` already.
  public static RecordSets previewed(
      Wanted planned, NameState name, Zones zones, Predicate<DomainName> isReadable) {
    RecordSets shown = planned.contents();
    for (Alias alias : planned.definition().aliases()) {
      Optional<RecordSet> set = shown.find(alias.type());
      Optional<RecordSet> live =
          name.contents().find(alias.type()).map(it -> it.withTtl(alias.ttlSeconds()));
      if (set.isPresent()
          && !set.equals(live)
          && !route(alias.target(), zones).stream().allMatch(isReadable)) {
        shown = shown.with(set.get().flattened());
      }
    }
    return shown;
  }

  /// The names in the store that answer for `target`, and for the targets of their CNAMEs.
  private static Set<DomainName> route(DomainName target, Zones zones) {
    Set<DomainName> owners = new HashSet<>();
    Queue<DomainName> next = new ArrayDeque<>(List.of(target));
    while (!next.isEmpty()) {
      AliasResolver.answering(zones, next.remove())
          .filter(it -> owners.add(it.owner()))
          .flatMap(it -> it.contents().find(RecordType.CNAME))
          .ifPresent(cname ->
              cname.answered().forEach(value -> next.add(DomainName.fromWire(value.toBytes()))));
    }
    return owners;
  }
}
