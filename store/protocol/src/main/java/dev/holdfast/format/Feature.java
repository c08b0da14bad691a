package dev.holdfast.format;

/// The features that came after the first format, each with the format that brought it.
///
/// A cluster uses a format only when all members know it, and a log entry marks the switch. A rule
/// that asks for its feature therefore gives the same result on members of different releases, and
/// when an old log is applied again. The number of a released feature must never change.
public enum Feature {
  /// Callers can have roles and tokens.
  ACCESS_CONTROL(2),
  /// One command can compare and then write.
  TRANSACTIONS(2),

  /// Writing the record sets that an endpoint already has makes no history, serial or event.
  ONLY_REAL_CHANGES(3),
  /// The size of an endpoint and the numbers of overrides and claims are limited.
  SIZE_LIMITS(3),
  /// At a limit on plans, the store deletes idle and needless ones. Each caller has its own limit.
  ROOM_FOR_PLANS(3),
  /// Cleanup also deletes plans that are live or in a history.
  CLEAN_UP_OF_LIVE_PLANS(3),
  /// A caller can delete one plan.
  ABANDONING_PLANS(3),
  /// A deleted zone leaves a floor only at its own names.
  FLOORS_BY_ZONE(3),
  /// A repeated request is refused once its reply is forgotten.
  FORGOTTEN_REQUEST_IDS(3),
  /// Planners report the health of backends.
  BACKEND_REPORTS(3),
  /// A token can be a TSIG key.
  TSIG_KEYS(3),

  /// An outer zone has endpoints of its own at and below a zone cut.
  ZONE_CUTS(4),
  /// The serial of a new zone is after that of a deleted zone of the same name.
  LASTING_SERIALS(4),
  /// An override can let the DHCP leases below a name end, and need not expire.
  DHCP_LEASES(4),
  /// The guards on removals skip rollbacks and the replacement of an only address.
  EXEMPT_REMOVALS(4),
  /// A zone that is signed elsewhere changes only by an import, and guards ignore signatures.
  SIGNED_IMPORTS(4),

  /// The nodes sign zones.
  SIGNING(5),
  /// TSIG keys can be stored encrypted.
  ENCRYPTED_TSIG_KEYS(5),

  /// Plans have origins, and endpoints record whether a planner or a person wrote them.
  PROVENANCE(6),
  /// Endpoints have pools, by which the store verifies a failover.
  POOLS(6),
  /// Planners report their zones and their drift.
  PLANNER_REPORTS(6),
  /// A report of backends can change the previous one instead of replacing it.
  BACKEND_REPORTS_IN_PARTS(6),
  /// An enactment can use an override without naming it.
  OVERRIDES_FOR_ENACTORS(6),
  /// An enactment can select the endpoints that still wait for its plan.
  ENACTING_THE_REST(6),
  /// The rollback of a plan restores only the endpoints that the plan changed.
  ROLL_BACK_OF_CHANGES(6),
  /// Replies and audit entries store the causes of refusals instead of their texts.
  REFUSAL_CAUSES(6),
  /// `max-endpoints-changed` judges a whole plan in each of its slices.
  WHOLE_PLAN_GUARD(6),
  /// `max-endpoints-changed` can be a budget for a span of time.
  CHANGE_BUDGET(6),
  /// `velocity` also counts removals at aliases, and takes back those of addresses that return.
  NET_REMOVALS(6),
  /// Operators can take networks out of pools.
  DRAINS(6),
  /// Plans can change a zone in stages.
  ROLL_OUTS(6),
  /// Record sets can have variants, and CNAMEs can have weights.
  VARIANTS(6),
  /// A zone forgets the deleted names that nothing needs.
  FORGETTING_DELETED_NAMES(6),
  /// The freeze of a zone can state its purpose.
  FREEZE_PURPOSES(6),
  /// A zone that has changed since it was signed elsewhere is no longer guarded as signed.
  OUTDATED_SIGNATURES(6),
  /// No change may leave a DS record without its key, in the parent or in caches.
  DS_CHECKS(6),
  /// A DS that was stored at an apex before [#ZONE_CUTS] can be deleted.
  DELETING_DS_AT_APEX(6),
  /// The keys of a zone must have different tags.
  DISTINCT_KEY_TAGS(6),
  /// Operators can hurry or cancel a rollover and confirm a DS. Exports of keys are audited.
  MANUAL_KEY_STEPS(6),
  /// A zone can move to keys of another algorithm.
  ALGORITHM_ROLLOVERS(6),
  /// A signed zone can change its validity, answer NXDOMAIN, and ignore external providers.
  SIGNING_OPTIONS(6),
  /// Signed zones can move between signers: with RSA keys, a common CDS, and no stale ZONEMD.
  SIGNER_MIGRATION(6),
  /// The store keeps what each name wants, selects its answer, and undoes edits by record set.
  DEFINITIONS(7),
  /// A planner reports only where it may plan, and shared limits leave headroom for other
  /// principals.
  FAIR_SHARES(7),

  /// Planners report the names that have left their files, and a standing permission deletes names.
  RETIREMENT(7),

  /// A gate can have bounds for its values, and enactors try it before the first rollout.
  GATE_CHECKS(7),

  /// The audit log leaves out the routine of enactors during a rollout.
  QUIET_ROLL_OUTS(7),

  /// The store keeps the newest version of the plan files of each source, and retires the names
  /// that it lacks.
  SOURCES(8),
  /// The store keeps a verdict on each backend, which only a new result or a lost vote changes.
  VERDICTS(8),

  /// The store records the last backup that was saved, and a role permits only backups.
  BACKUPS(8),

  /// A TSIG key can have a dotted name, a secret of any length, and every algorithm of BIND.
  IMPORTED_KEYS(8),

  /// A TSIG key can be limited to record types and to a first label.
  LIMITED_KEYS(8),

  /// Names in values keep their capitals, and a direct write can change only those.
  CAPITALS_IN_VALUES(8),

  /// A history keeps only its last failover, and ALIAS records follow their target in slices.
  FAIL_OVER_ROOM(8),
  /// An edit waits while its answer would be dead, and failing closed has its own permission.
  /// Guards keep addresses at the weight of healthy ones, and names with stored pools get
  /// definitions.
  WORKING_ANSWERS(8),

  /// A rollback rejects the values that it undoes, and its freeze stops only plans. A put of a TTL
  /// keeps the pools.
  ONE_UNDO(8),
  /// Challenges and permitted leases take no budget, a record set that returns refunds its
  /// deletion, and the replacement of an only address is judged for each family.
  ROUTINE_WRITES(8),

  /// The end of signing waits for the TTL of the keys, after that of the DS.
  SIGNING_OUTLASTS_TRUST(8),

  /// The audit log says "1 name" instead of "1 endpoints", and gives times in whole seconds.
  AUDIT_WORDING(9),

  /// A source has a production branch, whose later commits pass. Other versions need all reporting
  /// planners, and an outdated commit is behind in every zone.
  BRANCHES(9),

  /// An override can be granted for one plan, and then serves only the files of that plan.
  OVERRIDES_FOR_PLANS(9),

  /// The share of a zone that may change has a floor that an operator can raise.
  CHANGE_FLOOR(9),

  /// A refused name takes no use of an override, and the deletion of an ALIAS is charged to one
  /// budget even if its target lacks an address family.
  SINGLE_CHARGES(9),

  /// A plan can be atomic, and the plan of an import goes live only by that import.
  ATOMIC_PLANS(9),
  /// A new name waits for its new parent, and for held names from which it would hide a wildcard.
  PARENTS_FIRST(9),

  /// A name that a revert removes from the files is deleted at once if a wildcard answers for it
  /// again.
  REVERTED_NAMES(9),

  /// The rollback of a plan also finds its values where a predecessor has outrun it, where a put
  /// was given back, and in what an abort would restore after a later plan has carried them.
  COMPLETE_ROLL_BACKS(9),

  /// A health check can have expected statuses and text, headers, a timeout and other addresses,
  /// and can skip the verification of TLS.
  PROBE_OPTIONS(9),

  /// Neither a failover nor an ALIAS gives the private addresses of one rule to the clients of a
  /// public one.
  PRIVATE_ADDRESSES(9),

  /// Outsiders get the records that a parent zone has at and below the name of a private zone.
  PUBLIC_PARENT_RECORDS(9),

  /// The checksum of the state uses XXH3 instead of SHA-256, and under load it is computed only at
  /// log indexes that all members agree on.
  FAST_STATE_SUMS(9),

  /// A snapshot ends with a CRC-32C instead of a SHA-256 digest.
  SNAPSHOT_CRCS(9),

  /// A version of plan files has the SOA record of its zone file, and the zone takes its edits.
  FILE_SOAS(9),
  /// The abort by a gate leaves a name whose earlier backends are dead while its present ones work.
  WORKING_ABORTS(9),
  /// Cleanup spares the first plan with a value that is still to come, so that the rollback of that
  /// plan can reject the value.
  CARRIED_VALUES(9),
  /// A head is no longer fully applied after another source has edited one of its names.
  SHARED_EDITS(9),
  /// The rollback of a plan undoes the creation of a name for each record set, also if a later plan
  /// has carried it. A new name that must stay does not keep the other new names.
  ADDED_NAMES(9),
  /// A manual change ends when the files of a source replace static records by pools or an ALIAS,
  /// even if those could give the same answer.
  EXACT_MARKS(9),
  /// A zone that is signed again waits for the TTL of its former keys before it publishes a CDS.
  FORMER_KEYS(9),

  /// The state records that its cluster has skipped [#PUBLIC_PARENT_RECORDS], and therefore goes on
  /// hiding those records.
  HIDDEN_PARENT_RECORDS(10),

  /// A head is not fully applied, and the delay of retirements stops, when a name that was rolled
  /// back returns to the files, whichever plan brings it.
  ROLLED_BACK_RETURNS(10),

  /// A person's plan waits for new checks also if only the clients of one rule would lose a healthy
  /// value.
  CHECKED_RULES(10),

  /// An edited schedule inherits a zone's votes also if planners of other zones already run it.
  INHERITED_BALLOTS(10),

  /// A health check can set the header `Host`.
  HOST_HEADERS(10),

  /// Names share the judgement of a failover only if the same members of their pools are private.
  PRIVATE_SHAPES(10),

  /// Clients of a public CNAME target borrow no target that has a private address.
  PRIVATE_TARGETS(10),

  /// A revert spares a name to which a live record points.
  SPARED_TARGETS(10),

  /// A PTR record is not retired while the edit that removes its address is not live.
  KEPT_POINTERS(10),

  /// A stage of a rollout holds a new name only while a wildcard answers for it.
  WHOLE_SUBTREES(10),

  /// A plan does not hide a wildcard from a new name whose own addresses are rejected.
  REJECTED_ADDRESSES(10),

  /// The rollback of a plan does not undo a later deletion of a record set that the plan keeps.
  KEPT_TYPES_IN_ROLL_BACKS(10),

  /// The abort by a gate expects no failover from a wildcard that an operator has frozen.
  FROZEN_WILDCARDS(10),

  /// An abort deletes a new subtree even if it cannot restore some other name.
  ABORTED_SUBTREES(10),

  /// A plan is no repeat of one whose maker has given one of its names another value in between.
  REPLACED_PREDECESSORS(10),

  /// The rollback of a plan restores each record set as it was before its own edit, even if an
  /// earlier edit at that name is undone too.
  RESTORED_BY_RECORD_SET(10),

  /// A planner agrees with a version of a zone only while its status report lists that zone.
  AGREEMENT_NEEDS_FILES(10),

  /// The records that a parent zone has within another zone can be orphans, except for the
  /// delegation and its glue.
  PARENT_ORPHANS(10),

  /// The rollback of a plan also undoes its value where a later commit has brought it, after a put
  /// was given back.
  GIVEN_BACK_VALUES(10),

  /// A rollback does not keep out a correction that a put of another record set has overtaken.
  OVERTAKEN_CORRECTIONS(10),

  /// The static records of a name that was given back are not taken for an answer of its pools.
  GIVEN_BACK_RECORDS(10),

  /// A rollback during a rollout also rejects an undone value where a planner will repeat it,
  /// because another write has overtaken its plan.
  OVERTAKEN_IN_ROLL_OUTS(10),

  /// A zone with the default SOA takes the fields of a source's first SOA, whatever its serial.
  DEFAULT_SOAS(10),

  /// A role permits only direct writes of records, without overrides other than those for leases.
  WRITERS(10),

  /// An import can require that its zone does not exist yet.
  NEW_ZONE_IMPORTS(10),

  /// A transaction can test whether a name has records or a routing policy.
  IN_USE_COMPARISONS(10),

  /// The loss of a head, by `source forget` or a restore, refuses the offers that were computed
  /// before it.
  LOST_HEADS(10),

  /// A head is not fully applied if a planner of an earlier release may have retired one of its new
  /// names after the files were compared.
  OVERTAKING_RETIREMENTS(10),

  /// A shallow clone's commit does not replace a head of the production branch with a later time.
  SHALLOW_BRANCH_HEADS(10),

  /// A permission to retire does not cover the manual deletion of a name that a source has planned,
  /// while the list of a head's names is incomplete.
  UNLISTED_NAMES(10),

  /// The first head of a zone is not fully applied if a rollback or an abort has restored one of
  /// its names after the files were compared.
  UNDO_BEFORE_FIRST_HEAD(10),

  /// A version that an operator has accepted replaces what planners of an earlier release have
  /// written, also if it becomes the first head of its zone.
  ACCEPTED_FIRST_HEADS(10);

  private final int format;

  Feature(int format) {
    this.format = format;
  }

  /// The first format that has this feature.
  public int format() {
    return format;
  }

  public boolean isIn(int version) {
    return version >= format;
  }
}
