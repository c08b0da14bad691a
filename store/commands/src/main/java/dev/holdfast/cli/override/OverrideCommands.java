package dev.holdfast.cli.override;

import picocli.CommandLine.Command;

/// The commands on overrides.
@Command(
    name = "override",
    description = "Grants, lists and revokes overrides, which permit changes to break guards.",
    subcommands = {GrantOverride.class, ListOverrides.class, RevokeOverride.class},
    footer = {
      "  holdfast override grant --plan 17 --rule max-removal --at www.eu.example. --reason 'the site has moved'",
      "  holdfast override grant --rule never-empty --at api.eu.example. --for 10m --reason"
          + " 'shut down'",
      "  holdfast records delete api.eu.example. --override 1",
      "  holdfast override list"
    })
public final class OverrideCommands {}
