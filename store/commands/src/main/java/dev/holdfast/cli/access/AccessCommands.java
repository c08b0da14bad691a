package dev.holdfast.cli.access;

import picocli.CommandLine.Command;

/// The commands on access.
@Command(
    name = "access",
    description = {
      "Manages roles and tokens, and turns access control on or off.",
      "Until access control is enabled, every caller may do everything. Afterwards,"
          + " each caller needs a role. Roles are granted to principals: the names in client"
          + " certificates, or the names that tokens were created for."
    },
    subcommands = {
      EnableAccess.class,
      DisableAccess.class,
      GrantRole.class,
      RevokeRole.class,
      ListRoles.class,
      TokenCommands.class
    },
    footer = {
      "  holdfast access grant ada admin --store --reason 'first admin'",
      "  holdfast access enable --caller ada --reason 'going live'",
      "  holdfast access grant planner-eu planner --suffix eu.example.",
      "  holdfast access list"
    })
public final class AccessCommands {}
