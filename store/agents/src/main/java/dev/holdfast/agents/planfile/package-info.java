/// Plan files: the desired contents of endpoints, written by people.
///
/// [dev.holdfast.agents.planfile.PlanFolder] reads the files of each zone: either YAML in the
/// record layout of octoDNS, or a zone file. A [dev.holdfast.agents.planfile.PlanLayout] finds
/// them, by their names or from a configuration file of octoDNS. A YAML file passes through these
/// classes, each of which handles one level:
///
/// - `YamlPlanFile` opens the file, and `YamlEntries` splits it into entries, one for each name.
/// - `YamlReader` parses an entry into a `YamlTree`, which has the line number of each node.
/// - `YamlEntryReader` reads the name, `RecordReader` each record set, and `PoolReader` its pools.
/// - `ValueReader` turns each value into the text form of a record, which [dev.holdfast.dns.text]
///   parses.
/// - `ContentsBuilder` collects the endpoints of all files of a zone, and `CombinedZones` those of
///   all zones.
///
/// A planner that watches the folder uses one [dev.holdfast.agents.planfile.ZoneReader] for each
/// zone, so that it only reads what has changed.
///
/// Invariant: [dev.holdfast.agents.planfile.PlannedContents] exist only if the files have no
/// errors. An error names the file, line and key of the value that is unknown or not supported.
/// Anything else that is left out gets a remark, except for notes and a zone file's SOA.
package dev.holdfast.agents.planfile;
