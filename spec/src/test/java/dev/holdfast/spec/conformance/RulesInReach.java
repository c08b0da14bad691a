package dev.holdfast.spec.conformance;

import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Rule;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;

/// The rules that a comparison can reach: all but those listed here with the reason.
final class RulesInReach {

  private static final Set<String> OUT_OF_REACH =
      Set.of(
          // Needs larger bounds than any model has.
          Rule.PLAN_SIZE,
          Rule.ENDPOINT_SIZE,
          Rule.STAGED_OCTETS,
          Rule.STAGED_OCTETS_OF_CALLER,
          Rule.TOO_MANY_FREEZES,
          Rule.TOO_MANY_GUARD_SETTINGS,
          Rule.TOO_MANY_TARGETS,
          Rule.TOO_MANY_CLAIMS,
          Rule.TOO_MANY_REPORTS,
          Rule.TOO_MANY_OVERRIDES,
          Rule.TOO_MANY_SOURCES,
          // Needs several zones; the specification has one.
          Rule.ZONE_OVERLAP,
          Rule.OUTSIDE_ZONE,
          // Needs invalid record sets, while the specification has only numbered contents.
          Rule.BAD_RECORD_SET,
          Rule.TOO_MANY_GRANTS,
          Rule.TOO_MANY_TOKENS,
          // Reports of backends are in Backends.tla, which ModuleComparisonTest compares.
          Rule.TOO_MANY_PLANNERS,
          Rule.TOO_MANY_CHECKS,
          Rule.NO_BACKEND_REPORT,
          // Reports of planners are in the golden scripts planners.txt and limits.txt.
          Rule.TOO_MANY_PLANNER_REPORTS,
          Rule.NO_SUCH_PLANNER,
          // Drains are in Drains.tla, which ModuleComparisonIT compares.
          Rule.NO_SUCH_DRAIN,
          Rule.TOO_MANY_DRAINS,
          // So are plans that wait for checks, in Wanted.tla.
          Rule.UNCHECKED,
          // So is the permission to delete, in Retirement.tla.
          Rule.RETIREMENT,
          // So are sources and their heads, in Head.tla, Versions.tla and Branches.tla.
          Rule.STALE_FILES,
          Rule.NO_SUCH_SOURCE,
          Rule.OTHER_SOURCE,
          // So is what belongs together in a plan, in AtomicPlans.tla and NameOrder.tla.
          Rule.ATOMIC_PLAN,
          Rule.NAME_ORDER,
          // So are rollouts, in RollOut.tla.
          Rule.NO_SUCH_ROLLOUT,
          Rule.STALE_VERDICT,
          Rule.NOT_RESUMED,
          // Roles and tokens are in Access.tla, which ModuleComparisonTest compares.
          Rule.NOT_PERMITTED,
          Rule.ENABLER_NOT_ADMIN,
          Rule.LAST_ADMIN,
          Rule.ROLE_NOT_GRANTED,
          Rule.TOKEN_EXISTS,
          Rule.NO_SUCH_TOKEN,
          // Keys are in SigningSteps.tla, which ModuleComparisonTest compares.
          Rule.NOT_SIGNED,
          Rule.KEYS_IN_USE,
          // Checked before a command enters the log.
          Rule.NO_SECRET,
          Rule.FORMAT_NOT_YET,
          // Request ids are in LateRequests.tla.
          Rule.REQUEST_ID_REUSED,
          Rule.REQUEST_FORGOTTEN);

  /// One counting guard stands for those that judge one change of one endpoint.
  /// [ModuleComparisonIT] compares `velocity` and `max-endpoints-changed`.
  private static final Set<String> GUARDS = Set.of(NeverEmpty.RULE, MinAddresses.RULE);

  private RulesInReach() {}

  /// New rules count as reachable until they are listed here.
  static Set<String> inReach() {
    Set<String> rules = new HashSet<>(GUARDS);
    for (Field field : Rule.class.getFields()) {
      if (Modifier.isStatic(field.getModifiers()) && field.getType() == String.class) {
        rules.add(value(field));
      }
    }
    rules.removeAll(OUT_OF_REACH);
    return rules;
  }

  private static String value(Field field) {
    try {
      return (String) field.get(null);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
