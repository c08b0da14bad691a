package dev.holdfast.cli.outside;

import picocli.CommandLine.Command;

/// The commands on external providers.
@Command(
    name = "target",
    description = {
      "Manages external providers: DNS servers (RFC 2136) and Route 53, to which enactors write.",
      "These commands show and record which plans a target holds. They also take over"
          + " zones of a target, and hand them back."
    },
    subcommands = {
      ListTargets.class,
      ShowTarget.class,
      ClaimEnactment.class,
      ReportEnactment.class,
      ForgetTarget.class,
      AdoptZones.class,
      ReleaseZones.class
    },
    footer = {
      "  holdfast target list",
      "  holdfast target claim edge-1 --plan 17 --for 1h",
      "  holdfast target report edge-1 --plan 17 --all",
      "  holdfast target forget edge-1 --reason 'switched off'",
      "  holdfast target adopt edge-1 --dns-server 192.0.2.53:53 --tsig-key edge-1.key --zone"
          + " eu.example."
    })
public final class TargetCommands {}
