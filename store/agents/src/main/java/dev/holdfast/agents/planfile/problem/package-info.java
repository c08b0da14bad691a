/// The errors and remarks on plan files, which all other packages of `planfile` report.
///
/// A [dev.holdfast.agents.planfile.problem.PlanProblem] names a file, a line, a key and a cause. As
/// an error it makes the files of its zone unusable, and as a remark it stops nothing.
///
/// Invariant: the number of errors that are kept has a limit, and those beyond it are still
/// counted.
package dev.holdfast.agents.planfile.problem;
