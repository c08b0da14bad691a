package dev.holdfast.server.translation;

import static dev.holdfast.server.translation.RefusalSentence.always;
import static dev.holdfast.server.translation.RefusalSentence.rule;
import static dev.holdfast.server.translation.RefusalSentence.where;

import dev.holdfast.protocol.Limit;
import dev.holdfast.protocol.Refusal;
import dev.holdfast.protocol.Rule;
import dev.holdfast.replica.format.FormatGate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The sentences for the refusals of each rule. [GuardSentences] has those of the guards.
final class RefusalSentences {

  private static final String BY_AUTHOR = "frozen by (.*?) at ([-0-9]+T[0-9:]+Z)";

  /// Empty without a reason.
  private static final String REASON = "(?:: no reason given|(: (?s:.*)))";

  private static final Map<String, List<RefusalSentence>> BY_RULE =
      Map.ofEntries(
          rule(
              Rule.STALE_GENERATION,
              "Drop this change, or open a new plan and enact that",
              where(
                  "a generation above (.*)",
                  "generation (.*)",
                  "{1} is at generation {2} already, and generation {3} is not newer")),
          rule(
              Rule.PLAN_NOT_FOUND,
              "List the plans to see which exist",
              where(
                  ".*",
                  "a generation never drawn; the last is (.*)",
                  "there is no {1}; the last generation is {2}"),
              always("there is no {1}")),
          rule(
              Rule.PLAN_NOT_OPEN,
              "Open a new plan for other record sets",
              always("{1} is sealed already, and a sealed plan does not change")),
          rule(Rule.PLAN_NOT_SEALED, "Seal it first", always("{1} is still open")),
          rule(
              Rule.PLAN_CLEANED,
              "Open a new plan, or roll back to what history holds",
              where(".*", "cleaned up at (.*)", "the record sets of {1} were deleted at {2}")),
          rule(
              Rule.PLAN_NEEDED,
              "Wait until the claim expires, or forget the target with 'holdfast target forget"
                  + " TARGET'",
              where(".*", "one that is held", "an outside target holds {1}"),
              where(".*", "one that is claimed", "an outside target has claimed {1}")),
          rule(
              Rule.CHUNK_GAP,
              "Stage the chunks before it first",
              where(
                  "chunk (.*) next", "chunk (.*)", "{1} needs chunk {2} next, and got chunk {3}")),
          rule(
              Rule.ENDPOINT_TWICE,
              "Open a new plan that names each endpoint once",
              where(
                  ".*",
                  "it again in chunk (.*) of plan (.*)",
                  "chunk {2} of plan {3} names {1} a second time")),
          rule(
              Rule.PLAN_EMPTY,
              "Stage its record sets, or leave it to clean-up",
              always("{1} has no endpoints")),
          rule(
              Rule.NOT_AS_REVIEWED,
              "Review it again, and enact it with the new digest",
              always("{1} or the live record sets have changed since the review")),
          rule(
              Rule.DIGEST_MISMATCH,
              "Stage it again as a new plan, and seal it with the digest that staging returned",
              where("the digest of what was staged, (.*)", "(.*)", "{1} has digest {2}, not {3}")),
          rule(
              Rule.COUNT_MISMATCH,
              "Stage it again as a new plan, and seal it with the right counts",
              where(
                  "(.*) endpoints and (.*) record sets, as staged",
                  "(.*) and (.*)",
                  "{1} has {2} endpoints and {3} record sets, not {4} and {5}")),
          rule(
              Rule.NOT_IN_PLAN,
              "Name only endpoints that the plan names",
              where("an endpoint that (plan .*) names", ".*", "{2} does not name {1}")),
          rule(
              Rule.NOT_IN_HISTORY,
              "Choose a generation that the endpoint's history holds",
              where(".*", "no such endpoint", "{1} never had record sets")
                  .then("List the record sets to see which endpoints exist"),
              where("contents that were live before", ".*", "{1} has no earlier record sets")
                  .then("There is nothing to roll back"),
              where(
                  "(generation .*) in its history",
                  "(generations .*)",
                  "{2} is not in the history of {1}, which has {3}")),
          rule(
              Rule.NOT_LIVE,
              "There is nothing to roll back",
              where(
                      ".* that the plan changed .*",
                      ".*",
                      "no endpoint has records that this plan changed")
                  .then("'holdfast records history NAME' shows what changed a name"),
              always("the plan is live at no endpoint")),
          rule(
              Rule.FROZEN,
              "Ask the author of the freeze, then unfreeze it",
              where(
                  ".*", "(?:zone )?\\1 " + BY_AUTHOR + REASON, "{1} is frozen by {2} since {3}{4}"),
              where(
                  ".*",
                  "(.*?) " + BY_AUTHOR + REASON,
                  "{1} cannot change, because {2} is frozen by {3} since {4}{5}")),
          rule(
              Rule.ALREADY_FROZEN,
              "Unfreeze it first to freeze it again",
              where(
                  ".*", ".*? " + BY_AUTHOR + REASON, "{1} is already frozen by {2} since {3}{4}")),
          rule(
              Rule.NOT_FROZEN,
              "List the freezes to see what is frozen",
              always("there is no freeze of {1}")),
          limit(
              Rule.TOO_MANY_FREEZES,
              where(
                  "at most (\\d+) frozen (\\w+).*",
                  "(\\d+) with these",
                  "{4} {3} would be frozen; the limit is {2}")),
          rule(
              Rule.UNKNOWN_GUARD,
              "Name only those",
              where(
                  "guards that can be lifted: (.*)",
                  "(.*)",
                  "{3} is no guard that an override can lift; those are {2}")),
          limit(
              Rule.TOO_MANY_GUARD_SETTINGS,
              where(
                  "at most (\\d+) .*",
                  "(\\d+) .*",
                  "{3} endpoints of {1} would have guards of their own; the limit is {2}")),
          rule(
              Rule.STALE_REPORT,
              "Drop the report",
              where(
                  "a generation above (.*)",
                  "generation (.*)",
                  "the target has reported generation {2} of {1} already, and generation {3} is"
                      + " older")),
          rule(
              Rule.NO_SUCH_TARGET,
              "List the targets to see which exist",
              always("there is no {1}")),
          limit(Rule.TOO_MANY_TARGETS, tooMany("there would be {3} targets")),
          limit(Rule.TOO_MANY_CLAIMS, tooMany("there would be {3} claims on plans")),
          limit(Rule.TOO_MANY_REPORTS, tooMany("targets would report {3} endpoints")),
          limit(Rule.TOO_MANY_CHECKS, tooMany("{1} would report {3} health checks")),
          limit(Rule.TOO_MANY_PLANNERS, tooMany("{3} planners would report backends")),
          limit(
              Rule.TOO_MANY_PLANNER_REPORTS,
              tooMany("the reports of planners would hold {3} entries")),
          limit(
              Rule.TOO_MANY_OVERRIDES,
              where(
                  "at most (\\d+) names .*",
                  "(\\d+) .*",
                  "the overrides for enactors would have {3} names; the limit is {2}"),
              tooMany("{3} overrides are in force")),
          limit(Rule.TOO_MANY_GRANTS, tooMany("{3} roles are granted")),
          limit(Rule.TOO_MANY_TOKENS, tooMany("there are {3} tokens")),
          limit(Rule.PLAN_SIZE, tooMany("{1} would have {3} endpoints")),
          limit(Rule.STAGED_OCTETS, tooMany("all plans together would have {3} octets")),
          limit(
              Rule.STAGED_OCTETS_OF_CALLER,
              where(
                  "at most (\\d+) .*",
                  "(\\d+) of (.*) with this chunk",
                  "the open plans of {4} would have {3} octets; the limit is {2}")),
          limit(
              Rule.ENDPOINT_SIZE,
              where(
                  "at most (\\d+) record sets",
                  "(\\d+)",
                  "{1} would have {3} record sets; the limit is {2}"),
              where(
                  "at most (\\d+) octets .*",
                  "(\\d+) .*",
                  "the record sets of {1} would have {3} octets; the limit is {2}")),
          limit(
              Rule.TOO_MANY_OPEN_PLANS,
              where(
                  "fewer than (\\d+) .*",
                  "(\\d+) of (.*)",
                  "{4} has {3} open plans; the limit is {2}"),
              where("fewer than (\\d+) .*", "(\\d+) open", "{3} plans are open; the limit is {2}")),
          limit(
              Rule.TOO_MANY_PLANS,
              where(
                  "fewer than (\\d+) .*",
                  "(\\d+) sealed",
                  "the store keeps {3} sealed plans; the limit is {2}")),
          rule(
              FormatGate.RULE,
              "Upgrade the members that run an older release",
              where(
                  "(format version \\d+) .*",
                  "(version \\d+) in use: (?s:(.*))",
                  "{1} needs {2}, and the cluster uses {3}: {4}")),
          rule(
              Rule.NO_SUCH_PLANNER,
              "List the planners with 'holdfast drift'",
              always("{1} has no report in the store")),
          rule(
              Rule.NO_BACKEND_REPORT,
              "Send the report in full",
              always("the last report of {1} has expired")),
          rule(
              Rule.NO_SUCH_ZONE,
              "Create or import the zone first",
              where("a zone that holds it", ".*", "no zone holds {1}"),
              always("there is no zone {1}")),
          rule(
              Rule.ZONE_EXISTS,
              "Change it by a plan, or import into it",
              always("zone {1} exists already")),
          rule(
              Rule.ZONE_OVERLAP,
              "Delegate {1} in the zone above first",
              where(
                  "no answering endpoint of (.*) at or below it, or a delegation",
                  "(.*)",
                  "a new zone {1} would hide {3}, which zone {2} answers")),
          rule(
              Rule.ZONE_NEEDS_NAME_SERVER,
              "Add its NS records",
              always("zone {1} would have no name server")),
          rule(
              Rule.ZONE_NOT_EMPTY,
              "Retire its endpoints first, or grant {1} an override",
              where(".*", "1 that answer", "zone {1} has 1 endpoint that answers"),
              where(".*", "(\\d+) that answer", "zone {1} has {2} endpoints that answer")),
          rule(
              Rule.OUTSIDE_ZONE,
              "Leave the name out, or import it into its own zone",
              where("a name in (.*)", "one in (zone .*)", "{1} is in {3}, not in {2}"),
              where("a name in (.*)", ".*", "{1} is not in {2}")),
          rule(
              Rule.BAD_RECORD_SET,
              "Change the endpoint's record sets",
              where(".*", "(.*)", "{1} cannot have these record sets: {2}")),
          rule(
              Rule.PRECONDITION,
              "Read the endpoint again and decide again",
              where(
                  "live (generation .*)",
                  "live (generation .*)",
                  "{1} is at {3}, and {2} was expected"),
              where("live (generation .*)", ".*", "{1} has no record sets, and {2} was expected"),
              where("no .*", "live (generation .*)", "{1} has record sets already, of {2}"),
              where("some .*", ".*", "{1} has no record sets")),
          rule(
              Rule.OVERRIDE_UNKNOWN,
              "List the overrides to see which exist",
              always("there is no {1}")),
          rule(Rule.OVERRIDE_USED_UP, "Grant a new one", always("{1} has no uses left")),
          rule(
              Rule.OVERRIDE_EXPIRED,
              "Grant a new one",
              where("use before (.*)", ".*", "{1} expired at {2}")),
          rule(
              Rule.REQUEST_ID_REUSED,
              "Make a new request id for each new request",
              where(".*", "another body, sent at (.*)", "{1} was sent with other contents at {2}")),
          rule(
              Rule.REQUEST_FORGOTTEN,
              "Look at what is live before you make the change again, under a new request id",
              where(
                  ".*",
                  "one that (was answered .*)",
                  "request {1} {2}, and its outcome is forgotten")),
          rule(
              Rule.NOT_PERMITTED,
              "An admin of that scope can grant the role",
              where(
                      "whoever opened (plan .*?), (.*)",
                      ".*",
                      "{1} cannot add to {2}, which {3} opened")
                  .then("Open a plan of your own"),
              where(
                  "role (\\S+)(?: over any scope|( over .*))",
                  "no role",
                  "{1} needs the role {2}{3}, and has no role"),
              where(
                  "role (\\S+)(?: over any scope|( over .*))",
                  "(.*)",
                  "{1} needs the role {2}{3}, and has only {4}")),
          rule(
              Rule.ENABLER_NOT_ADMIN,
              "Grant yourself the role admin over the whole store first",
              where(
                  ".*",
                  "(.*) without it",
                  "only an admin of the whole store can enable access control, and {2} is not one")),
          rule(
              Rule.LAST_ADMIN,
              "Grant somebody else the role first, or disable access first",
              always("{1} is the last admin of the whole store")),
          rule(
              Rule.ROLE_NOT_GRANTED,
              "List the roles to see who has which",
              where(".*", "no role", "{1} has no role"),
              where("(.*)", "(.*)", "{1} does not have the role {2}, but {3}")),
          rule(
              Rule.TOKEN_EXISTS,
              "Choose another id, or revoke that one first",
              where(".*", "one added by (.*)", "{1} exists already; {2} added it")),
          rule(
              Rule.NO_SUCH_TOKEN, "List the tokens to see which exist", always("there is no {1}")));

  private RefusalSentences() {}

  /// The sentence for `refusal`; a general one for rules of newer releases.
  static RefusalSentence of(Refusal refusal) {
    return Stream.of(BY_RULE, GuardSentences.BY_RULE)
        .flatMap(table -> table.getOrDefault(refusal.rule(), List.of()).stream())
        .filter(sentence -> sentence.fits(refusal))
        .findFirst()
        .orElse(RefusalSentence.OTHER);
  }

  /// A rule that refuses what would exceed a limit. The next step is that of the limit.
  private static Map.Entry<String, List<RefusalSentence>> limit(
      String rule, RefusalSentence... sentences) {
    Limit limit =
        Arrays.stream(Limit.values())
            .filter(one -> one.rule().equals(rule))
            .findFirst()
            .orElseThrow();
    return rule(rule, limit.wayOn(), sentences);
  }

  private static RefusalSentence tooMany(String text) {
    return where("at most (\\d+) .*", "(\\d+) .*", text + "; the limit is {2}");
  }
}
