/// Simulates all protections together: guards, budgets, rollouts, drains, freezes, rollbacks and
/// retirement, at names with pools, weights, variants, aliases and wildcards. There is one copy of
/// the state and no Raft, so a run takes milliseconds. The state machine, the choice of names to
/// refresh, the planner, the enactor's pass, the previews, the drift with its advice, the journal's
/// entries and the DNS lookup with its views are production code.
///
/// Every run has the names of the [Catalogue]. Those that concentrate on resolvers also have the
/// [WideCatalogue], the commits of the [Hostmaster], and an operator who runs [PrintedCommands].
///
/// In a [Run], the [Operator] and the [Fleet] act on the store in a random order. The [Judges]
/// check these properties:
///
/// | property | judges |
/// |---|---|
/// | failover | [FailOverJudge], [DeadEditJudge], [ClosingJudge], [PutJudge] |
/// | steadiness | [CauseJudge] |
/// | verdicts | [VerdictJudge] |
/// | room | [HistoryJudge], and [VerdictJudge] at rest |
/// | containment | [EditJudge], [LimitJudge] |
/// | undo | [UndoJudge], [HoldJudge] |
/// | retirement | [RetirementJudge] |
/// | truth | [TruthJudge] |
/// | progress | [Run] at its end, and [LimitJudge] for each refusal by a budget |
/// | secrecy, never empty | [ResolverJudge] |
/// | advice | [AdviceJudge] |
/// | atomicity | [AtomicJudge] |
/// | audit | [AuditJudge] |
/// | forward only | `ForwardOnly`, which the simulation with Raft also uses |
///
/// Invariant: a judge uses no rule of the product. It has the [World], the commands with their
/// outcomes, a [View] of what the store answers and shows, and what the [Resolver] gets.
package dev.holdfast.chaos.simulation.protections;
