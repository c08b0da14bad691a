package dev.holdfast.cli.guard;

import picocli.CommandLine.Command;

/// The commands on guards.
@Command(
    name = "guards",
    description = {
      "Sets, shows and lists guards: the rules that every change in a zone must pass.",
      "The guards never-empty and cname-alone are always on. The others are off until"
          + " you set them."
    },
    subcommands = {SetGuards.class, ShowGuards.class, ListGuards.class},
    footer = {
      "  holdfast guards set eu.example. --min-addresses 2 --max-removal 50%% --ttl-range 30s..1h",
      "  holdfast guards show api.eu.example.",
      "  holdfast guards list eu.example."
    })
public final class GuardCommands {}
