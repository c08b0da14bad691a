package dev.holdfast.server.translation;

import dev.holdfast.access.Area;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.function.Predicate;

/// Keeps the names of other teams out of refusals. A guard can refuse a change for the sake of
/// another name than the written one, such as an alias in another zone.
public final class Disclosure {

  private Disclosure() {}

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
}
