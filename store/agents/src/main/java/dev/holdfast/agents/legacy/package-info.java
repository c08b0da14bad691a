/// What only earlier releases need of a planner or an enactor: [EarlierPlanners] protects the names
/// that their planners have written, and [OldMarkerText] reads the markers that their enactors have
/// left at external providers. Skip this package on a first reading.
///
/// This package may use all others. They use it only in the places that `LegacyEntriesTest` lists.
///
/// Invariant: an upgraded agent does not replace what an earlier release wrote with something
/// older.
package dev.holdfast.agents.legacy;
