/// The core of the protocol: `spec/tla/core/Holdfast.tla` in Java, with the same names and in the
/// same order. It can be read without any of the features that are built on it.
///
/// ## The problem
///
/// A planner computes the desired state of many names, and stores it as a plan. Enactors make plans
/// live, and cleanup deletes old plans. These programs run side by side, and each can stall for any
/// time between two calls. So no check that one of them makes is still true when it writes. The
/// store therefore makes every check itself, in the step that writes.
///
/// ## The state
///
/// A step is a pure function from a [dev.holdfast.protocol.state.State] and a command to a
/// [dev.holdfast.protocol.state.Transition], which has the next state and the outcome. Raft gives
/// every node the same commands in the same order. The core needs these parts of the state:
///
/// | in the model | in Java | meaning |
/// |---|---|---|
/// | `newest` | `state.lastGeneration()` | the counter that numbers plans and direct writes |
/// | `opened`, `plans` | `state.plans()` | each plan is open, sealed or cleaned |
/// | `covers`, `contents` | `plan.contents()` | the names of a plan, with their record sets |
/// | `fence[name]` | `name.generation()` | the generation of the name's last write |
/// | `wanted[name]` | `name.wanted()` | its desired state, with all backends |
/// | `answer[name]` | `name.contents()` | the records that DNS returns |
///
/// Here `name` is a [dev.holdfast.zone.NameState], which is the result of looking a name up. What a
/// zone stores for a name is called its endpoint, and a name's text is called its owner. The
/// model's `change` is an [dev.holdfast.zone.Edit] for each name, whereas a
/// [dev.holdfast.endpoint.Change] only records the author, time and reason of a command.
/// `docs/reference/glossary.md` defines the other terms, such as guard, override and pool.
///
/// ## The steps
///
/// The classes follow the order of the model:
///
/// | in the model | in Java |
/// |---|---|
/// | `PassesFence` | [Fence#passes] |
/// | `Write` | [LiveWriter], which collects its writes in a [Draft] |
/// | `OpenPlan`, `SealPlan` | [Planning] |
/// | `EnactPlan`, `IsWhole` | [Enactment] |
/// | `WriteDirectly` | [DirectWrites] |
/// | `CleanUp`, `AfterCleanUp` | [CleanUp] |
///
/// `Draw` and `IsNew` are `state.drawingGeneration()`. The model's other actions belong to
/// features: `OfferCommit` is in the package `sources`, `Permit` in `controls`, `ReportHealth` in
/// `verdicts`, and `Refresh` in `refresh`. A refresh selects another answer from the same desired
/// state, and leaves the fence as it is.
///
/// ## A put
///
/// An operator puts an address at `api`, whose fence is 3. The newest generation is 5.
///
/// 1. [DirectWrites#putRecordSets] joins the address with the other record sets of `api`, and draws
///    generation 6.
/// 2. [LiveWriter#write] compares 6 with the fence. A new generation always passes.
/// 3. [WriteRules#judge] computes the next endpoint of `api`, with the fence 6, and may refuse it,
///    for example because the zone is frozen. An accepted endpoint goes into the draft.
/// 4. [LiveWriter#conclude] lets the guards judge the whole draft, and returns the next state.
///
/// After a refusal, the command returns the state that it was given. Nothing has to be undone.
///
/// ## A late enactor
///
/// Plans 2 and 3 both give `api` an address. The golden script `late-enactor.txt` plays this story:
///
/// | step | fence of `api` | result |
/// |---|---|---|
/// | Enactor A sees that plan 2 is the newest, and stalls. | 0 | |
/// | Plan 3 is sealed, and enactor B enacts it. | 3 | `api` has the address of plan 3. |
/// | Enactor A wakes up, and enacts plan 2. | 3 | It is refused, because 2 is not above 3. |
/// | Cleanup deletes plan 2. | 3 | No answer changes. |
///
/// Without the fence, A would have replaced the newer address. Only `api` is refused: at a name
/// that no newer write has reached, plan 2 still goes live. The exception is an atomic enactment,
/// which changes all of its names or none. A deleted name keeps its fence, so a late plan cannot
/// bring it back either.
///
/// ## Cleanup
///
/// A write copies the records from the plan to the name, and the name never refers to the plan
/// again. [CleanUp] may therefore delete any plan, even the one that is live, and cannot empty a
/// name. Nor does any step need an earlier plan, so a deleted plan blocks no later one. An enactor
/// that arrives with a deleted plan is refused by [PlanLookup].
///
/// The command does not list the plans to delete. It says how many of the newest sealed plans stay,
/// and how old an open plan may become. [CleanUp] selects the other plans in the step that deletes
/// them, and [KeepRules] spares those that somebody still needs, such as a plan that a name waits
/// for. A deleted plan leaves a small record, and is then called cleaned.
///
/// Cleanup also forgets deleted names, which the model keeps for ever. It forgets a name only when
/// no plan is left that the name's fence would have to stop.
///
/// ## Where the features are
///
/// Freezes, guards, quotas, health checks and the rules of earlier formats stand behind five
/// interfaces. Each has one implementation, which is an ordered list of plain calls with the reason
/// for its order. `CommandTable` passes them in. On a first reading, assume that they accept
/// everything.
///
/// | the core asks | the list | what it decides |
/// |---|---|---|
/// | [WriteRules] | `write.WriteRuleList` | freezes, the answer, valid contents, guards |
/// | [SealRules] | `plans.SealRuleList` | quotas, and the order of commits |
/// | [EnactRules] | `plans.EnactRuleList` | reviews, and the order of a plan's names |
/// | [DirectRules] | `zones.DirectRuleList` | preconditions, and the pools that a put keeps |
/// | [KeepRules] | `plans.KeepRuleList` | the plans that cleanup spares, and what expires |
///
/// A rule can refuse a write, but none can let a write pass the fence. Rollbacks, imports and the
/// other features that edit names use [LiveWriter] too.
///
/// `ArchitectureTest` keeps this package free of those features: it uses no `Feature`, no class
/// marked `@Legacy`, and no package of a feature.
package dev.holdfast.protocol.core;
