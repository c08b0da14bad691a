/// The planner. It has two jobs, and neither waits for the other.
///
/// ```
/// plan files ─► FilesInForce ───┬─► Reconciler ─► ReconcileResult ─► Proposer ─► plans
/// the store ──► EndpointStatus ─┘                        └─────────► DriftingNames ─► drift
///
/// routing policies ─► CheckList ─► health checks and lookups ─► reports
/// ```
///
/// **It turns the plan files into the store's desired state**, or reports why it cannot. The pure
/// [dev.holdfast.agents.planner.Reconciler] decides for each name what to propose, which waiting
/// plan to withdraw, and why the name differs. A restart, a missed event, an abandoned plan and a
/// refusal are all the same case: the name is compared again.
///
/// [dev.holdfast.agents.planner.Planner] compares a name when its file entry changes, when the
/// store reports an edit of it, and at intervals for as long as it differs from the files. A slow
/// comparison of all names is the safety net, and counts what only it has found.
///
/// **It checks the backends of the desired state.** The store selects the answers from the reports,
/// so a failover needs no plan.
///
/// **Several planners** need no lock. The store keeps the newest version of their files, and
/// [dev.holdfast.agents.planner.FollowedHeads] lets a planner plan only where it has that version
/// or a newer one.
///
/// Invariant: the contents of a plan are decided after its generation was drawn, so the fence
/// refuses the plan wherever a newer edit has happened.
package dev.holdfast.agents.planner;
