/// Simulates the path of plan files from a repository into the store. The state machine, the
/// planner, the submission of a source, the enactor's pass and the drift are production code.
///
/// Each [Team] has a [Repository], and each [Machine] has a clone of it with a planner. In a [Run],
/// [People] push, disturb the machines and give orders, while the [Fleet] works on the store. A
/// [BranchRun] adds side branches, stray checkouts and half-written files.
///
/// | property | judge |
/// |---|---|
/// | no way back | [OrderJudge] |
/// | production branch; no way back and progress with branches | [BranchJudge] |
/// | newest or listed, progress | [RestJudge] |
/// | keeps answering, retirement, fully applied | [NameJudge] |
///
/// Invariant: a judge uses no rule of the product. It has the true order of the pushes, the files
/// that each caller has read, and what the store answers and shows.
package dev.holdfast.chaos.simulation.sources;
