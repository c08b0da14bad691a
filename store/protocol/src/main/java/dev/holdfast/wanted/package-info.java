/// What people want a name to answer, and how its answer follows from that.
///
/// | | is | is changed by |
/// |---|---|---|
/// | [Wanted] | static record sets, and a [Definition] of the others | plans, puts and undo |
/// | [Fact] | the health and the drains of one value | reports and drains |
/// | the answer | the live record sets | only the steps of [SelectionStep] |
///
/// The fence, the budget, stages and undo concern what is wanted, and never the facts. So a
/// failover is not held back as an edit, an edit cannot pass as a failover, and an undo does not
/// bring back the health of an earlier time. This package depends only on `record`.
package dev.holdfast.wanted;
