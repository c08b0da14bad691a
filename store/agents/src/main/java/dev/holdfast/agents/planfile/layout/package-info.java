/// Decides which files belong to which zone, and with which options they are read.
///
/// A [dev.holdfast.agents.planfile.layout.PlanSource] is the path and the flags that the user gave.
/// Its [dev.holdfast.agents.planfile.layout.PlanLayout] finds the files by their names, or from a
/// configuration file of octoDNS.
///
/// Invariant: a layout reads no records, so an error in a record cannot change which zone a file
/// belongs to.
package dev.holdfast.agents.planfile.layout;
