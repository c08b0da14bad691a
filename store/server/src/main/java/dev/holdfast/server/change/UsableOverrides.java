package dev.holdfast.server.change;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.contract.Limits;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Selects the overrides for a change whose protocol has no way to name them: a DNS update, or a
/// request of the PowerDNS API.
public final class UsableOverrides {

  private UsableOverrides() {}

  /// Whether `caller` may use every override at `names`. A writer may use only those without an
  /// end.
  public static boolean mayUseAll(State state, String caller, Collection<DomainName> names) {
    return names.stream()
        .allMatch(
            name -> Permissions.judge(state, caller, Role.OPERATOR, new Area.Name(name)).isEmpty());
  }

  /// The ids of the valid overrides that may cover the changed `names`, and that `caller` may use.
  /// Those without an end come first, so that leases can always end.
  public static List<Long> at(State state, String caller, Collection<DomainName> names) {
    boolean isOperator = mayUseAll(state, caller, names);
    return state.overrides().values().stream()
        .filter(override -> !override.isExpired(state.clock()) && override.usesLeft() > 0)
        .filter(override -> isOperator || !override.hasEnd())
        .filter(override -> names.stream().anyMatch(owner -> mayCover(override, owner)))
        .sorted(Comparator.comparing(GuardOverride::hasEnd))
        .map(GuardOverride::id)
        .limit(Limits.OVERRIDES_PER_CALL)
        .toList();
  }

  private static boolean mayCover(GuardOverride override, DomainName owner) {
    return override.endpoints().contains(owner)
        || override.endsLease(NeverEmpty.RULE, owner)
        || (override.rules().contains(Guards.SIGNED_ZONE)
                || override.rules().contains(MaxEndpointsChanged.RULE))
            && override.endpoints().stream().anyMatch(owner::isWithin);
  }
}
