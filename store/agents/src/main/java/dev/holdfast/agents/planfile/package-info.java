/// Plan files: the desired contents of endpoints, written by people.
///
/// [dev.holdfast.agents.planfile.PlanDirectory] reads the files of all zones once. A planner that
/// watches the directory uses one [dev.holdfast.agents.planfile.ZoneReader] for each zone, so that
/// it only reads what has changed. Both take these steps:
///
/// 1. [dev.holdfast.agents.planfile.layout] finds the files of a zone: YAML in the record layout of
///    octoDNS, or a zone file.
/// 2. `YamlPlanFile` opens a YAML file, and `YamlEntries` splits it into entries, one for each
///    name.
/// 3. [dev.holdfast.agents.planfile.yaml] parses an entry, and
///    [dev.holdfast.agents.planfile.record] reads its record sets.
/// 4. `ContentsBuilder` collects the entries of one zone into
///    [dev.holdfast.agents.planfile.contents], and [dev.holdfast.agents.planfile.CombinedZones]
///    joins all zones. On the way, [dev.holdfast.agents.planfile.ReverseZones] adds derived PTR
///    records.
///
/// Each step reports to [dev.holdfast.agents.planfile.problem]. Of the subpackages, only
/// [dev.holdfast.agents.planfile.check] depends on this one.
///
/// Invariant: a zone has contents only if its files have no errors. An error names the file, line
/// and key of the value that is unknown or not supported. Anything else that is left out gets a
/// remark, except for notes and a zone file's SOA.
package dev.holdfast.agents.planfile;
