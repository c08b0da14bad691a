package dev.holdfast.cli.access;

import picocli.CommandLine.Command;

/// The commands on access.
@Command(
    name = "access",
    description = {
      "Manages role-based access control (RBAC): roles, bearer tokens and TSIG keys.",
      "Until access control is enabled, every client may do everything. Afterwards, each client"
          + " needs a role. Roles are granted to principals: the names in client certificates, or"
          + " the names that tokens were created for."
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
