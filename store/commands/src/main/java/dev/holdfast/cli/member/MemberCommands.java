package dev.holdfast.cli.member;

import picocli.CommandLine.Command;

/// The commands on the members of a cluster.
@Command(
    name = "cluster",
    description = {
      "Shows, adds, removes and replaces Raft members, and transfers leadership.",
      "To add a node, start it with 'join: true', add it as a learner, and promote it when it has"
          + " caught up."
    },
    subcommands = {
      ShowMembers.class,
      MayStop.class,
      AddMember.class,
      PromoteMember.class,
      RemoveMember.class,
      ReplaceMember.class,
      TransferLead.class
    },
    footer = {
      "  holdfast cluster status",
      "  holdfast cluster may-stop n2 --wait 10m",
      "  holdfast cluster replace n3 --config n4.yaml",
      "  holdfast cluster transfer n2"
    })
public final class MemberCommands {}
