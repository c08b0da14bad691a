package dev.holdfast.protocol.state;

import java.util.Set;

/// Names of the rules that are not guards. They are part of the API: never renamed.
public final class Rule {

  /// The fence: a change must be newer than what is live.
  public static final String STALE_GENERATION = "stale-generation";

  public static final String PLAN_NOT_FOUND = "plan-not-found";
  public static final String PLAN_NOT_OPEN = "plan-not-open";
  public static final String PLAN_NOT_SEALED = "plan-not-sealed";
  public static final String PLAN_CLEANED = "plan-cleaned";

  /// An external provider holds the plan, or has claimed it.
  public static final String PLAN_NEEDED = "plan-needed";

  public static final String CHUNK_GAP = "chunk-gap";
  public static final String ENDPOINT_TWICE = "endpoint-twice";
  public static final String PLAN_EMPTY = "plan-empty";
  public static final String PLAN_SIZE = "plan-size";
  public static final String ENDPOINT_SIZE = "endpoint-size";
  public static final String TOO_MANY_OPEN_PLANS = "too-many-open-plans";
  public static final String TOO_MANY_PLANS = "too-many-plans";
  public static final String STAGED_OCTETS_OF_CALLER = "staged-octets-of-caller";
  public static final String STAGED_OCTETS = "staged-octets";

  /// Plan or live state is not what was reviewed.
  public static final String NOT_AS_REVIEWED = "not-as-reviewed";

  /// An atomic plan goes live only as a whole, and the plan of an import only by that import.
  public static final String ATOMIC_PLAN = "atomic-plan";

  /// A new name waits for another new name.
  public static final String NAME_ORDER = "name-order";

  /// The endpoint, its zone or the whole store is frozen.
  public static final String FROZEN = "frozen";

  public static final String ALREADY_FROZEN = "already-frozen";
  public static final String NOT_FROZEN = "not-frozen";
  public static final String TOO_MANY_FREEZES = "too-many-freezes";
  public static final String TOO_MANY_GUARD_SETTINGS = "too-many-guard-settings";
  public static final String UNKNOWN_GUARD = "unknown-guard";
  public static final String NO_SUCH_DRAIN = "no-such-drain";
  public static final String TOO_MANY_DRAINS = "too-many-drains";

  /// The zone has no rollout in the phase that the command is for.
  public static final String NO_SUCH_ROLLOUT = "no-such-rollout";

  /// A verdict must be about the present state of the rollout, and come from its gate.
  public static final String STALE_VERDICT = "stale-verdict";

  /// The policy of a zone stays while an abort holds its plans.
  public static final String NOT_RESUMED = "not-resumed";

  /// A report must be newer than what the target was reported to hold.
  public static final String STALE_REPORT = "stale-report";

  public static final String NO_SUCH_TARGET = "no-such-target";
  public static final String TOO_MANY_TARGETS = "too-many-targets";
  public static final String TOO_MANY_CLAIMS = "too-many-claims";
  public static final String TOO_MANY_REPORTS = "too-many-reports";

  /// A report that is to be repeated has expired.
  public static final String NO_BACKEND_REPORT = "no-backend-report";

  public static final String TOO_MANY_PLANNERS = "too-many-planners";
  public static final String TOO_MANY_CHECKS = "too-many-checks";
  public static final String TOO_MANY_PLANNER_REPORTS = "too-many-planner-reports";
  public static final String NO_SUCH_PLANNER = "no-such-planner";
  public static final String DIGEST_MISMATCH = "digest-mismatch";
  public static final String COUNT_MISMATCH = "count-mismatch";
  public static final String NOT_IN_PLAN = "not-in-plan";
  public static final String NOT_IN_HISTORY = "not-in-history";
  public static final String NOT_LIVE = "not-live";

  /// No plan may bring a value that a rollback has rejected.
  public static final String ROLLED_BACK = "rolled-back";

  public static final String NO_SUCH_ZONE = "no-such-zone";
  public static final String ZONE_EXISTS = "zone-exists";
  public static final String ZONE_OVERLAP = "zone-overlap";
  public static final String ZONE_NEEDS_NAME_SERVER = "zone-needs-name-server";

  /// May be lifted by an override that names it and the zone's apex.
  public static final String ZONE_NOT_EMPTY = "zone-not-empty";

  /// The nodes do not sign the zone.
  public static final String NOT_SIGNED = "not-signed";

  /// The change would disturb the keys that the nodes sign the zone with.
  public static final String KEYS_IN_USE = "keys-in-use";

  /// Keys cannot be stored or read, because a node lacks the cluster's secret.
  public static final String NO_SECRET = "no-secret";

  public static final String OUTSIDE_ZONE = "outside-zone";
  public static final String BAD_RECORD_SET = "bad-record-set";
  public static final String PRECONDITION = "precondition";
  public static final String OVERRIDE_UNKNOWN = "override-unknown";
  public static final String OVERRIDE_USED_UP = "override-used-up";
  public static final String OVERRIDE_EXPIRED = "override-expired";
  public static final String TOO_MANY_OVERRIDES = "too-many-overrides";
  public static final String REQUEST_ID_REUSED = "request-id-reused";

  /// The request was answered long ago, and its outcome is forgotten.
  public static final String REQUEST_FORGOTTEN = "request-forgotten";

  /// Some member runs an earlier release, which cannot read the command.
  public static final String FORMAT_NOT_YET = "format-not-yet";

  /// The caller has no role that may do this there.
  public static final String NOT_PERMITTED = "not-permitted";

  /// The caller that enables access must be able to disable it.
  public static final String ENABLER_NOT_ADMIN = "enabler-not-admin";

  /// While access is enabled somebody is admin of the whole store.
  public static final String LAST_ADMIN = "last-admin";

  public static final String ROLE_NOT_GRANTED = "role-not-granted";
  public static final String TOKEN_EXISTS = "token-exists";
  public static final String NO_SUCH_TOKEN = "no-such-token";
  public static final String TOO_MANY_GRANTS = "too-many-grants";
  public static final String TOO_MANY_TOKENS = "too-many-tokens";

  /// A plan waits for the results of its new health checks.
  public static final String UNCHECKED = "unchecked";

  /// A deletion is outside the standing permission to retire names.
  public static final String RETIREMENT = "retirement";

  /// The plan of a source must come from the head or from a newer version.
  public static final String STALE_FILES = "stale-files";

  public static final String NO_SUCH_SOURCE = "no-such-source";

  /// The name or the source belongs to others.
  public static final String OTHER_SOURCE = "other-source";

  public static final String TOO_MANY_SOURCES = "too-many-sources";

  /// The rules that limit how much the store holds at a time. A request that they refuse may pass
  /// later, for example after plans were sealed or cleaned up.
  public static final Set<String> CAPACITY_RULES =
      Set.of(
          TOO_MANY_OPEN_PLANS,
          TOO_MANY_PLANS,
          STAGED_OCTETS_OF_CALLER,
          STAGED_OCTETS,
          TOO_MANY_FREEZES,
          TOO_MANY_GUARD_SETTINGS,
          TOO_MANY_DRAINS,
          TOO_MANY_TARGETS,
          TOO_MANY_CLAIMS,
          TOO_MANY_REPORTS,
          TOO_MANY_PLANNERS,
          TOO_MANY_CHECKS,
          TOO_MANY_PLANNER_REPORTS,
          TOO_MANY_OVERRIDES,
          TOO_MANY_SOURCES,
          TOO_MANY_GRANTS,
          TOO_MANY_TOKENS);

  private Rule() {}
}
