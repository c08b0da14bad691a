/// Strict YAML with line numbers, for plan files and for the configuration of octoDNS. This package
/// does not interpret any key.
///
/// [dev.holdfast.agents.planfile.yaml.YamlFile] opens a file in its encoding,
/// [dev.holdfast.agents.planfile.yaml.YamlReader] parses it into a
/// [dev.holdfast.agents.planfile.yaml.YamlTree], and [dev.holdfast.agents.planfile.yaml.Fields]
/// reads numbers, durations and texts from a mapping.
///
/// Invariant: the size and depth of a tree have limits, even with aliases and includes, and an
/// include cannot leave the repository.
package dev.holdfast.agents.planfile.yaml;
