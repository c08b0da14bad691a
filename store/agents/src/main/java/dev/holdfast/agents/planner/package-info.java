/// The planner: makes the store have what the plan files and the health checks say, or reports why
/// it cannot.
///
/// ```
/// plan files ──► FilesInForce ──┐
/// health checks ► HealthResults ┼─► Reconciler ─► a Verdict for each name ─► Proposer ─► plans
/// the store ───► EndpointStatus ┘                           └─────────────► Findings ─► drift
/// ```
///
/// **One pure function decides.** [dev.holdfast.agents.planner.Reconciler] takes the files, the
/// health results, and what is live and what waits at some names. For each name it returns what to
/// propose, which waiting plan to withdraw, and why the name differs. The planner remembers nothing
/// of what it has proposed. So a restart, a missed event, an abandoned plan and a refusal are all
/// the same case: the name is compared again.
///
/// **The rest chooses the names to compare**, so that a change costs what has changed.
/// [dev.holdfast.agents.planner.Planner] compares a name when its file entry changes, when the
/// health of one of its backends changes, when the store reports a change of it, and at intervals
/// for as long as it is not as wanted. A slow comparison of all names is the safety net, and counts
/// what only it has found.
///
/// **Fail-over has a thread of its own**, and plans of its own. It waits for no file, for no large
/// plan and for no name that the store refuses.
///
/// **A change by hand stays** until the name's file entry or health changes. The store keeps what
/// planners had asked for at the time ([dev.holdfast.endpoint.Provenance]).
///
/// **Several planners** need no lock. They follow the same majority of health reports, and a name
/// belongs to the planner that took in its files last ([dev.holdfast.endpoint.FilesVersion]).
///
/// Invariant: the contents of a plan are decided after its generation was drawn, so the fence
/// refuses the plan wherever something newer has happened. `Reconcile.tla` is the model.
package dev.holdfast.agents.planner;
