/// The trace: a record of every command that a node applies, for the model checker to verify.
///
/// Recording takes the immutable states before and after a command and writes them on a thread of
/// its own, so it cannot hold up, change or fail the command. Invariant: a trace names each of its
/// gaps; whatever cannot be recorded ends a section, and the next one begins with the whole state.
///
/// # Format of commands
///
/// Each line is a JSON object with `record`: `start`, `event` or `end`. A start begins a section
/// without gaps. The format number is 1 (`format`).
///
/// - `start` has `format`, `node`, `index` (last applied log entry, -1 for none), `at` (the store's
///   time), and the whole state: `revision`, `last_generation`, `floor`, `last_override`, `zones`,
///   `deleted_zones`, `plans`, `frozen`, `overrides`, `targets`.
/// - `event` has `number` (from 1 in each section), `index`, `at`, `caller`, `action` (the
///   command), `arguments`, `outcome` and `after`.
/// - `outcome` has `accepted`, `repeat`, `changed`, and `refusals` with `rule`, `subject`, `limit`
///   and `figure`.
/// - `after` has `revision`, `last_generation`; changed `endpoints` with `generation`, `content`
///   and `history`; changed `overrides`; deleted names that were `forgotten`, if any; by command
///   `plan`, `contents`, `cleaned`, `spares_plan_of_source`, `zone`, `frozen`, `held`,
///   `claimed_until`.
/// - `after` has `derived` if the store has selected or merged the records, and each endpoint then
///   has `changed_by`. An endpoint has `fence` if that differs from its generation.
/// - In `start`, each endpoint has `changed_by`, and an override for enactors has the plans in
///   `used_by`. The arguments `for_enactors` and `wanted_only` appear only where they are true.
/// - A rollback has the argument `rejects`, which is true from format 8 on. The names that such
///   rollbacks have frozen are `by_roll_back` in `start`, and `unfrozen` after a give-back.
/// - `end` has `reason` (`closed`, `full`, `fell-behind`) and `events`.
///
/// A content has a `digest` (32 hexadecimal digits) and what guards count: `addresses`,
/// `name_servers`, `answers`, `record_sets`, and `alias` for a CNAME's target.
///
/// # Values, health states and commits
///
/// `start` has the members `values`, `health` and `heads` for the whole state, and `after` has
/// `values`, `health` and `commit` for what the command changed. Traces of release 0.4.0 and
/// earlier lack them. `earlier_rules` marks names that were written in a format before 8.
///
/// - Each of `values` has `name`, `fence`, `desired` (a digest for each type), `answer` (for A,
///   AAAA and CNAME, the values and weights of each variant), `routed` (the types with pools or an
///   ALIAS) and `pooled` (all values of its pools). In `start`, `earlier` has the digests that a
///   rollback could restore.
/// - In `after`, `by` is `plan`, `write`, `undo` or `refresh`. `asked` has the requested digests,
///   with the empty text for a deletion, and `may_stay` the types that need not change. `may_empty`
///   lists the permissions of a name that has lost its last address. The flags are `manual` (a
///   person's plan), `whole` (an atomic plan), `restores`, `unchanged` and `earlier_planner`.
/// - `routing` has, by type, either pools (`on_failure`, `min_healthy`, `default`, `variants`) with
///   the `facts` of their values, or an `alias` with its `targets` before and after the command.
///   Beside it are the guards `min_addresses` and `limits_removals`, and `held_by` if a freeze or
///   another guard has refused a refresh.
/// - Each of `health` has a `check`, and its `ballots` with `down` and `votes`.
/// - `commit` has `source`, `key`, `time` or `number`, `ancestors`, and the `zones` whose head it
///   has become. A zone has the `ancestry` from the client's clone, and says whether the head is
///   the `first`, the commit is `on_branch`, an operator has `accepted` it, or the former head was
///   `left_by_all` planners.
///
/// # Format of the consensus
///
/// Each line is a JSON object with `record` and `at`, the node's clock. A node under load writes up
/// to ten lines a second.
///
/// - `start`, before the node takes part: `format` (1), `node`; what it found on its disk: `term`,
///   `vote`, `log` (the last `index` of each `term`), `applied`, `voters`, `learners`.
/// - `vote`, when term and vote are synced: `term`, `vote` (empty: none).
/// - `leader`, when the node is elected: `term`.
/// - `members`, when they are in the log: `term`, `index`, `voters`, `old_voters` (during a
///   change), `learners`, `promoting`.
/// - `snapshot`, when one has replaced the log: `term`, `index`.
/// - `progress`, at most every 100 ms: see below.
/// - `read`, for a read that ended in a later term: `term`, and the members of `reads`.
/// - `end`: `reason` (`closed` or `full`).
///
/// `progress` folds what a node did in one `term` under one `leader`: the log's last entry
/// (`last_term`, `last`), and up to which index it was `synced`, `committed`, and answered by DNS
/// (`durable`). These only grow. Of what a fault could make wrong in a single moment, every kind is
/// kept:
///
/// - `commits`: each set of nodes that had acknowledged an entry when this leader applied it
///   (`held_by`), with the highest such `index`. Older files have no index.
/// - `reads`: each set of voters whose answers confirmed reads (`confirmed_by`), with the lowest
///   `index`, and how many entries were `missing` that had been committed when a read began.
/// - `refused`: each leader whose entries were refused, with its older `term`.
package dev.holdfast.replica.trace;
