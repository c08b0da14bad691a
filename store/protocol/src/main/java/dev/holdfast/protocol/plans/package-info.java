/// The features around the life of a plan, whose steps are in the package `core`. [SealRuleList],
/// [EnactRuleList] and [KeepRuleList] have the rules for those steps. [PlanChunks] collects a
/// plan's contents, [PlanPreview] shows what it would do, and [PlanEdits] finds what it has
/// changed.
///
/// This package builds on `write`. Endpoints hold their contents by value, so deleting a plan never
/// changes an answer.
package dev.holdfast.protocol.plans;
