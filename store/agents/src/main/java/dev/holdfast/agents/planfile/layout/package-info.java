/// Decides which files belong to which zone, and with which options they are read.
///
/// A [dev.holdfast.agents.planfile.layout.PlanSource] is the path and the flags that the user gave.
/// Its [dev.holdfast.agents.planfile.layout.PlanLayout] finds the files by their names, or from a
/// configuration file of octoDNS.
///
/// Invariant: only its name assigns a file to a zone. The contents of files can show that there is
/// no such zone at all, but cannot take one file away from a zone that has others.
package dev.holdfast.agents.planfile.layout;
