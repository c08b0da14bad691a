package dev.holdfast.protocol.state;

import dev.holdfast.access.Role;
import dev.holdfast.format.Feature;
import java.util.Optional;
import java.util.function.BiFunction;

/// The limits on what callers may store. Each refusal names its limit and a remedy; a test compares
/// the table in `docs/reference/limits.md` with these.
///
/// They are part of the protocol: all nodes must agree on them, so a value changes only with the
/// format version: see [Rules].
public enum Limit {
  /// Plans that are open at a time, of one caller.
  OPEN_PLANS_OF_CALLER(Rule.TOO_MANY_OPEN_PLANS, 64, "open plans of one principal", Remedy.OPEN),

  /// Plans that are open at a time, of all callers.
  OPEN_PLANS(Rule.TOO_MANY_OPEN_PLANS, 1_024, "open plans of all principals", Remedy.OPEN),

  /// Sealed plans whose contents are kept.
  SEALED_PLANS(
      Rule.TOO_MANY_PLANS,
      2_000,
      "sealed plans that are not yet enacted, or that external providers hold",
      Remedy.SEALED),

  /// Octets of record sets in the open plans of one principal: see
  /// [dev.holdfast.plan.PlanContents#octets].
  STAGED_OCTETS_OF_CALLER(
      Rule.STAGED_OCTETS_OF_CALLER,
      128L << 20,
      "size of the open plans of one principal",
      Remedy.STAGED),

  /// Octets of record sets in all plans together, open or sealed.
  STAGED_OCTETS(Rule.STAGED_OCTETS, 512L << 20, "size of all open and sealed plans", Remedy.SEALED),

  /// Endpoints in one plan.
  PLAN_ENDPOINTS(Rule.PLAN_SIZE, 2_000_000, "names in one plan", Remedy.SPLIT),

  /// Record sets at one name.
  RECORD_SETS(Rule.ENDPOINT_SIZE, 100, "record sets at one name", Remedy.SPREAD),

  /// Octets of all record sets at one name, so that an answer of the API can hold it.
  ENDPOINT_OCTETS(
      Rule.ENDPOINT_SIZE, 1L << 20, "size of the record sets at one name", Remedy.SPREAD),

  /// Endpoints that are frozen at a time.
  FROZEN_ENDPOINTS(Rule.TOO_MANY_FREEZES, 2_000_000, "frozen names", Remedy.UNFREEZE),

  /// Zones that are frozen at a time.
  FROZEN_ZONES(Rule.TOO_MANY_FREEZES, 100_000, "frozen zones", Remedy.UNFREEZE),

  /// Endpoints of one zone that have guards of their own.
  GUARDED_ENDPOINTS(
      Rule.TOO_MANY_GUARD_SETTINGS,
      100_000,
      "names of one zone that have guards of their own",
      Remedy.GUARD_ZONE),

  /// Drains that have not expired.
  DRAINS(Rule.TOO_MANY_DRAINS, 1_000, "drains in force", Remedy.UNDRAIN),
  /// Drains of one caller that is no operator of the whole store.
  DRAINS_OF_CALLER(
      Rule.TOO_MANY_DRAINS,
      500,
      "drains of one principal that is no operator of the whole store",
      Remedy.UNDRAIN),

  /// External providers.
  TARGETS(Rule.TOO_MANY_TARGETS, 64, "external providers", Remedy.FORGET),

  /// Claims in force or not yet forgotten, of all targets together.
  CLAIMS(Rule.TOO_MANY_CLAIMS, 256, "claims on plans for external providers", Remedy.EXPIRE),

  /// Endpoints that all targets together are reported to hold.
  REPORTS(
      Rule.TOO_MANY_REPORTS,
      2_000_000,
      "names in the reports of all external providers",
      Remedy.FORGET),

  /// Planners whose reports of backends have not expired.
  PLANNERS(
      Rule.TOO_MANY_PLANNERS,
      64,
      "planners that report the health of backends",
      Remedy.STOP_PLANNER),

  /// Backends in the report of one planner, which it sends in parts.
  CHECKS(Rule.TOO_MANY_CHECKS, 250_000, "health checks of one planner", Remedy.DIVIDE_ZONES),

  /// Planners that report their zones and drift. A silent one is evicted for a new one.
  REPORTING_PLANNERS(
      Rule.TOO_MANY_PLANNER_REPORTS, 256, "planners that report drift", Remedy.FORGET_PLANNER),

  /// Zones and drifting names in the reports of all planners.
  PLANNER_ENTRIES(
      Rule.TOO_MANY_PLANNER_REPORTS,
      1_000_000,
      "zones and drifting names in the reports of all planners",
      Remedy.FORGET_PLANNER),

  /// Overrides that are neither used up nor expired.
  OVERRIDES(Rule.TOO_MANY_OVERRIDES, 10_000, "overrides in force", Remedy.REVOKE_OVERRIDE),

  /// Names in the overrides for enactors that have not expired.
  NAMES_FOR_ENACTORS(
      Rule.TOO_MANY_OVERRIDES,
      100_000,
      "names in all overrides for enactors",
      Remedy.REVOKE_OVERRIDE),

  /// Roles granted, to all principals together.
  GRANTS(Rule.TOO_MANY_GRANTS, 10_000, "roles granted to all principals", Remedy.REVOKE_ROLE),

  /// Bearer tokens that have not expired or are not forgotten yet.
  TOKENS(Rule.TOO_MANY_TOKENS, 10_000, "bearer tokens", Remedy.REVOKE_TOKEN);

  private static final int RESERVE_DIVISOR = 10;

  private final String rule;
  private final long usual;
  private final String what;
  private final String remedy;

  Limit(String rule, long usual, String what, String remedy) {
    this.rule = rule;
    this.usual = usual;
    this.what = what;
    this.remedy = remedy;
  }

  /// The rule that refuses what would go beyond it.
  public String rule() {
    return rule;
  }

  /// The most that every cluster allows.
  public long usual() {
    return usual;
  }

  /// What is counted.
  public String what() {
    return what;
  }

  /// The next step for a refused caller. Limits of one rule share it.
  public String remedy() {
    return remedy;
  }

  /// This limit for one of the callers that share it. An administrator of the whole store may
  /// exceed it by a tenth, and so can act when others have used it up.
  public long sharedBy(String caller, State state) {
    long most = state.most(this);
    boolean hasReserve =
        state.has(Feature.FAIR_SHARES)
            && state.access().enabled()
            && state.access().grantsEverywhere(caller, Role.ADMIN);
    return hasReserve ? most + Math.ceilDiv(most, RESERVE_DIVISOR) : most;
  }

  /// As [#check], for a limit that is [shared][#sharedBy].
  public Optional<Refusal> checkShared(
      State state, String caller, long found, BiFunction<Long, Long, Refusal> refusal) {
    return found <= sharedBy(caller, state) ? Optional.empty() : check(state, found, refusal);
  }

  /// Returns a refusal if `found` exceeds this limit.
  ///
  /// @param refusal makes the refusal from the limit's value and `found`
  public Optional<Refusal> check(State state, long found, BiFunction<Long, Long, Refusal> refusal) {
    long most = state.most(this);
    return found <= most ? Optional.empty() : Optional.of(refusal.apply(most, found));
  }

  private static final class Remedy {
    static final String OPEN =
        "Seal a plan, or delete one with 'holdfast plan abandon GENERATION'. Plans that have not"
            + " changed for 10 minutes are deleted when others need the room";

    static final String SEALED =
        "Enact a plan with 'holdfast plan enact GENERATION', or delete one with 'holdfast plan"
            + " abandon GENERATION'";

    static final String STAGED =
        "Seal your open plans, delete one with 'holdfast plan abandon GENERATION', or split this"
            + " one";

    static final String SPLIT = "Split the plan into several plans";

    static final String SPREAD = "Distribute the record sets over several names";

    static final String UNFREEZE =
        "Remove freezes with 'holdfast unfreeze', or freeze a zone or the whole store instead";

    static final String UNDRAIN =
        "End drains with 'holdfast undrain', or drain several networks with one command";
    static final String GUARD_ZONE =
        "Set guards for the whole zone instead, with 'holdfast guards set'";

    static final String FORGET =
        "Delete targets that no longer exist with 'holdfast target forget TARGET'";

    static final String EXPIRE =
        "Wait until a claim expires, or delete targets that no longer exist with 'holdfast target"
            + " forget TARGET'";

    static final String DIVIDE_ZONES = "Divide the zones among more planners";
    static final String STOP_PLANNER =
        "Stop a planner, and wait a minute until its last report expires";

    static final String FORGET_PLANNER =
        "Remove planners that have stopped with 'holdfast drift --forget PLANNER'";
    static final String REVOKE_OVERRIDE =
        "Revoke unused overrides with 'holdfast override revoke ID'";

    static final String REVOKE_ROLE = "Revoke unused roles with 'holdfast access revoke'";

    static final String REVOKE_TOKEN = "Revoke unused tokens with 'holdfast access token revoke'";
  }
}
