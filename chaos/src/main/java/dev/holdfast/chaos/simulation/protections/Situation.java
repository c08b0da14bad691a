package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.chaos.simulation.engine.Counted;

/// What a series of runs must contain, and all exemptions of the judges.
public enum Situation implements Counted {
  COMMAND("commands"),
  FOLLOWERS_COMPARED("commands after which the followers were compared with new ones"),
  SNAPSHOT_COPY("commands that a copy from a snapshot has applied too"),
  REST("states at rest"),
  FAILED_OVER("answers without a dead or drained member of their pools"),
  WEIGHTED_AND_GUARDED("answers of weighted pools in which a guard keeps an address"),
  ALIAS_FOLLOWED("answers of an ALIAS that were compared with its target"),
  CHANGED_BY_FACTS("changes of answers after a new result, a lost vote or a drain"),
  PLANNER_BLINDED("planners that could not reach healthy backends"),
  PLANNER_STOPPED("planners that were paused or gone"),
  PLANNER_WOKEN("planners that woke up with their earlier results"),
  PLANNER_RESTARTED("planners that restarted, and reported successes before failures"),
  VOTE_LOST("votes lost after a minute of reports without them"),
  VERDICT_FORGOTTEN("health states that were no longer needed"),
  EXCUSED_BY_PLANNERS("wrong health states that blind, silent or missing planners explain"),
  ROLE_CHANGED("changes of a planner's role"),
  RESTORED("restores of a backup"),
  SCHEDULE_EDITED("edits of the schedule of checks"),
  FAILED_CLOSED("records that failed closed"),
  DEAD_EDIT_REFUSED("refusals of edits whose answers would be dead"),
  EDIT_COUNTED("edits that count for guard, budget or stage"),
  BUDGET_REFUSED("refusals by a budget"),
  STAGE_PASSED("stages passed"),
  ABORT_RESTORED("record sets that an abort restored"),
  PLAN_ROLLED_BACK("plans rolled back"),
  NAME_ROLLED_BACK("names or single record sets rolled back"),
  UNREACHED_REJECTED("values rolled back before they had reached their names"),
  REJECTED_KEPT_OUT("rolled-back values that a plan stated again and did not bring"),
  REJECTED_RETURNED("rolled-back values that a person let return"),
  CORRECTED("corrections of rolled-back record sets by plans"),
  FAILED_OVER_IN_FREEZE("changes of answers under the freeze of a rollback"),
  ROLL_OUT_REPAIRED("repairs that sent a rollout back to its first stage"),
  POOL_KEPT("puts that kept a pool or an ALIAS"),
  PINNED("puts that made an answer static on purpose"),
  RETIRED("names retired"),
  REVERTED("new names that a revert took back"),
  PAIR_RETIRED("runs that ended with the retirement of a CNAME and its target"),
  PLAN_PREVIEWED("previews of plans"),
  DRAIN_PREVIEWED("previews of drains"),
  DRIFT_LISTED("names listed as drift"),
  ORPHAN_LISTED("names that had left the files, and were listed as drift"),
  RESOLVED("names that the DNS lookup resolved for an insider or an outsider"),
  INTERNAL_POOL_WITHHELD("answers for outsiders whose pools were dead beside an internal one"),
  ALIAS_SPLIT("public answers of an ALIAS that has internal addresses too"),
  TARGET_SPARED("targets of live records that stayed although they had left the files"),
  POINTER_SPARED("PTR records of live addresses that stayed although they had left the files"),
  POINTER_RETIRED("derived PTR records retired"),
  PARENT_ORPHAN_LISTED("parent records below the private zone that were listed as drift"),
  PARENT_RECORD_DRAINED("parent records below the private zone that a drain listed"),
  PARENT_RECORD_RETIRED("runs that ended with the retirement of a parent record and a PTR record"),
  PRINTED_COMMAND_RUN("commands that an operator copied from the drift"),
  LIFTED_AS_SHOWN("refusals that the command printed with them lifted"),
  ATOMIC_PLAN_APPLIED("atomic plans that went live"),
  ATOMIC_EDIT_WAITED("edits that waited in an atomic plan at rest"),
  COMMIT_BESIDE_ATOMIC_PLAN("commits at other names while an atomic plan waited"),
  AUDITED("changes of answers that the audit log showed"),
  SOA_AUDITED("changes of an SOA that the audit log showed"),
  ARRIVED("runs in which the newest files arrived everywhere"),

  // The exemptions.
  NO_PLANNER(
      "wrong health states in zones without a running planner",
      "The last health state stays while nobody checks the backend."),
  BLIND_MAJORITY(
      "wrong health states on which blind planners agree",
      "The store cannot know more than most planners see."),
  SILENT_VOTER(
      "wrong health states that rest on the vote of a silent planner",
      "A vote lasts until a peer has reported for a minute without it."),
  BALLOT_TAKEN_OVER(
      "votes that came or went when a zone gained or lost a planner",
      "A zone shares the ballot that the same principals have at other names."),
  FORGOTTEN_IN_USE(
      "health states forgotten just after a name began to use them",
      "No name used the check when the leader proposed that, and no planner reports it."),
  CHANGED_AFTER_WAIT(
      "answers that lost dead or drained values without a new cause",
      "A guard has ended its wait."),
  CHANGED_BY_OVERRIDE(
      "answers that lost working values without a new cause",
      "An override has lifted min-addresses, which had kept those values."),
  CHANGED_BY_FRESH_STATE(
      "answers that changed when a stale health state became fresh",
      "A drain waits for a fresh health state."),
  CHANGED_WHILE_BUSY(
      "further changes of an answer before the leader came to rest",
      "One cause can take several refreshes."),
  NOT_YET_FOUND_DEAD("dead values that a write added", "The planners had not found them dead yet."),
  KEPT_BY_WRITE(
      "dead or drained values that a write kept",
      "A guard or a later refresh decides about them, so they are judged at the next rest."),
  BAD_CNAME_ADDED(
      "CNAME targets that a write added while it gave them drained addresses",
      "The answer is selected from the records before the write, and the next refresh corrects it."),
  EXCUSED_BY_FREEZE("bad answers at frozen names", "An operator's own freeze stops failover too."),
  NOTHING_HEALTHY(
      "bad answers of records without a healthy value that is not drained",
      "There is no better answer."),
  NOTHING_CHECKED(
      "bad answers of records whose other values are unchecked",
      "No client is moved without a health state, or for a drain without a fresh one."),
  KEPT_WITHOUT_STATES(
      "answers that kept a value or a weight of an earlier failover",
      "No backend of the record has a health state, so the last answer stays."),
  EXCUSED_BY_POLICY(
      "bad answers that the record's failure policy asks for", "Too few backends are healthy."),
  EXCUSED_BY_GUARD(
      "bad answers that a guard on removals keeps",
      "One more removal would break velocity or min-addresses."),
  WEIGHT_KEPT(
      "values with an earlier or a lower weight than their file has",
      "A guard or a policy keeps them in the answer."),
  KEPT_OPEN(
      "records that did not fail closed although all backends were dead",
      "One of the zones lacks the permission, or has guards on removals."),
  STALE_MOVE_FORCED(
      "moves on a stale health state by a forced drain",
      "The operator has asked for the drain at any price."),
  STALE_MOVE_WITH_OTHER_CAUSE(
      "moves on a stale health state by a drain and another cause",
      "A new result or the end of a drain moves clients on any health state."),
  STALE_MOVE_FROM_WEAK_POOL(
      "moves on a stale health state from a pool of which less than half works",
      "The clients would leave that pool without the drain too."),
  STALE_MOVE_TO_DEFAULT(
      "moves on a stale health state to the default answer",
      "The default answer is the last resort, whatever is known of it."),
  STALE_MOVE_TO_UNDRAINED(
      "moves on a stale health state to a value whose drain has ended or is ignored",
      "The store trusts a value that only a drain has kept out."),
  UNCHECKED_PLAN_OF_PERSON(
      "plans of people and jobs that went live before their new checks had results",
      "The zone may have no planner, and the plan removes no value that is known to work."),
  UNCHECKED_UNDO(
      "undos that restored unchecked values", "An undo must work while no planner runs."),
  DEAD_EDIT_OVERRIDDEN(
      "edits from a working answer to a dead one under an override",
      "An operator has lifted the rule dead-answer."),
  DEAD_EDIT_OF_OPERATOR(
      "puts, rollbacks and manual aborts from a working answer to a dead one",
      "An operator may know better than the health checks."),
  DEAD_BEFORE_EDIT(
      "edits whose new checks found the earlier values dead too",
      "Those values had no check, so the answer has not worked before either."),
  DEAD_UNTIL_FAILOVER(
      "aborts that handed a name back to a wildcard whose failover was due",
      "The wildcard has a working backend, which the leader's next refresh selects."),
  DEAD_STATIC_VALUES(
      "edits to static values that only the checks of another name found dead",
      "Static values count as dead only if their name has checked or answered them."),
  OVERRIDDEN(
      "enactments beyond guard, budget or stage under an override",
      "An operator has lifted that rule for this version of the files."),
  UNDO_UNCOUNTED(
      "undos that no guard, budget or stage counted",
      "An undo restores what has passed those limits before."),
  RETURNED(
      "returns of plans to a name's previous desired state that nothing counted",
      "A revert within an hour is an undo."),
  RETIREMENT_UNCOUNTED(
      "retirements that no guard, budget or stage counted",
      "A retirement has a budget of its own."),
  NEW_NAME_UNCOUNTED(
      "new names that no guard, budget or stage counted",
      "No older wildcard answered for them, so they change no answer."),
  GAP_FILLED(
      "puts that no guard refused because they followed a deletion",
      "A program must be able to put back what it has deleted."),
  OTHER_EDIT_REFUNDED(
      "edits that the undo of a free edit refunded",
      "The store knows only the minute of each expense."),
  REST_REPLACED(
      "outstanding names that the guard did not count",
      "An operator has replaced or rolled back their record sets."),
  REST_IN_OTHER_PLAN(
      "edits that passed the guard without other outstanding names",
      "Those wait in an atomic plan, or in an earlier plan that the guard would let pass."),
  SUBTREE_BEYOND_STAGE(
      "stages that a new subtree made larger than their share",
      "The first name of a subtree hides the wildcard from the others."),
  REMOVAL_OVERRIDDEN(
      "failovers beyond the guards on removals under an override",
      "An operator has lifted those guards."),
  REMOVAL_BY_MOVE(
      "failovers beyond the guards on removals to other pools or the default answer",
      "A move to other backends is no loss of capacity."),
  REMOVAL_FROM_SEVERAL_POOLS(
      "failovers beyond the guards on removals from an answer of several pools",
      "Leaving one of those pools is a move."),
  REMOVAL_AT_ALIAS(
      "failovers beyond the guards on removals at an ALIAS", "The guards have judged its target."),
  EMPTIED_BY_RETIREMENT(
      "names that lost their last address in a retirement",
      "The name or its wildcard has left the files, and may be deleted."),
  EMPTIED_BY_CLOSING(
      "names that lost their last address by failing closed",
      "The name, its wildcard or the target of its CNAME has the permission for that."),
  EMPTIED_BY_OVERRIDE(
      "names that lost their last address under an override",
      "An operator has lifted never-empty at that name for that plan."),
  WILDCARD_HIDDEN(
      "names that lost the address of their wildcard to a new name",
      "The name was in another plan or slice than the new one, or in none."),
  PRIVATE_FOR_PRIVATE(
      "private addresses of the office's rule that outsiders got",
      "The desired state gives these outsiders private addresses of that family too."),
  ALIAS_WITHOUT_TARGET(
      "ALIAS records that kept addresses which their target lacks",
      "The target has no address at all, and no name may become empty."),
  ALIAS_FROZEN(
      "frozen ALIAS records that differ from their target",
      "An operator's own freeze stops every change."),
  ALIAS_DRAINED(
      "ALIAS records with a drained address at rest", "The target has no other working address."),
  RETURN_FROZEN(
      "returns of the files that wait at a frozen name",
      "An operator's own freeze stops every change."),
  RETURN_OVERRULED(
      "returns of the files that wait at a name which an operator has changed",
      "The manual change or the rollback is later than the edit."),
  RETURN_GIVEN_BACK(
      "returns of the files that wait at a name which was given back",
      "The next plan after a give-back counts like any other."),
  RETURN_BEHIND_PERSON(
      "returns of the files that wait behind the plan of a person",
      "Enactors write only the newest plan of a name, and that of a person always counts."),
  RETURN_TO_DEAD(
      "returns of the files that wait for dead backends",
      "The rule dead-answer applies to every plan."),
  RETURN_TO_SMALL_TARGET(
      "returns of the files to a target with too few addresses that wait",
      "The guard min-addresses applies to every plan."),
  RETURN_TO_NOTHING(
      "returns of the files to an empty entry that wait",
      "The rule never-empty applies to every plan."),
  RETURN_IN_ATOMIC_PLAN(
      "returns of the files that wait in an atomic plan",
      "The whole plan waits while one of its names is held."),
  RETURN_OF_RETIRED(
      "returns of the files that wait at a retired name",
      "The name comes back as a new one, so guards apply."),
  FILES_UNKNOWN(
      "rests at which drift and returns were not judged",
      "The files are broken, or no running planner may plan in the whole store."),
  PREVIEW_SKIPPED(
      "enactments that were not compared with their preview",
      "A preview costs as much as its write, so only every third enactment gets one."),
  STATIC_GIVEN_BACK(
      "static names without a condition after a give-back",
      "The drift lists such a name while its pools wait."),
  LOSS_UNCOUNTED(
      "retirements although the files have lost many names",
      "A name that a person has written need not count as lost."),
  POINTER_OF_MANUAL_ADDRESS(
      "PTR records that were retired although a person had put their address back",
      "PTR records are derived from the files, and the edit of the files has gone live."),
  UNDO_FROZEN(
      "changes that an undo left at or beside a frozen name",
      "An operator's own freeze stops every change, and a rollback is atomic."),
  ABORT_KEEPS_WORKING(
      "changes that the abort by a gate left",
      "The earlier backends are dead, and the rollout lists the name."),
  ROLLBACK_WOULD_EMPTY(
      "changes that stayed because never-empty refused the rollback of their plan",
      "One name of the plan would have no address afterwards, and a rollback is atomic."),
  WAITS_FOR_CLOSED_TARGET(
      "edits of a CNAME that did not arrive because its new target has failed closed",
      "The rule never-empty keeps the earlier target until the new one answers again."),
  UNDO_KEEPS_ADDRESS(
      "new names that an undo left because their wildcard would not give them an address",
      "The wildcard has none, or a later TXT record or a name of their subtree would still hide it."),
  ABORT_KEEPS_OVERRIDDEN(
      "changes that no abort undoes because they skipped the stages",
      "An operator has lifted the stages for an urgent correction."),
  CARRIED_FOR_DELETED_PLAN(
      "values of a rolled-back plan that stayed because a later plan brought them",
      "The plan was deleted before its rollback, so the store cannot recognise its values."),
  DELETION_FORGOTTEN(
      "deletions of a rolled-back plan that stayed because the name was forgotten",
      "Cleanup was asked to forget deleted names, with their histories."),
  CARRIED_FOR_PERSON(
      "values of a person's rolled-back plan that stayed because a later plan brought them",
      "Nothing repeats the plan of a person, so the later plan is a change of its own."),
  REPEAT_WITH_OWN_CHANGE(
      "changes of a predecessor that the rollback of its repeat left",
      "The repeat would also overwrite what the predecessor has left alone."),
  VALUE_OF_ABANDONED_PLAN(
      "rolled-back values that arrived because their plan had been abandoned",
      "The store no longer has the contents of an abandoned plan."),
  VALUE_OF_EARLIER_PLAN(
      "rolled-back values that arrived because the cleaned plan only repeated them",
      "They come from earlier files, which nobody has rolled back."),
  VALUE_OF_PERSON(
      "values of a person's rolled-back plan that another plan brought later",
      "The plan of a person ends once a later write or plan has overtaken it."),
  VALUE_OF_UNNEEDED_PLAN(
      "rolled-back values that arrived because their plan was cleaned while they were rejected",
      "They were not to come until a give-back, so cleanup did not keep the plan."),
  VALUE_AFTER_OTHER_EDIT(
      "rolled-back values that arrived at a record set which something else had changed",
      "The plan no longer waited there, so the rollback had nothing to reject."),
  ABORT_RESTORES_UNDONE(
      "rolled-back values that an abort restored",
      "They were live before the rollout, and do not come from the rolled-back plan.");

  private final String words;
  private final String reason;

  Situation(String words) {
    this(words, "");
  }

  Situation(String words, String reason) {
    this.words = words;
    this.reason = reason;
  }

  @Override
  public String words() {
    return words;
  }

  @Override
  public String reason() {
    return reason;
  }
}
