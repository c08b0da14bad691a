package dev.holdfast.cli.certs;

import picocli.CommandLine.Command;

/// The commands on certificates.
@Command(
    name = "certs",
    description = {
      "Creates the certificates of nodes and clients for mutual TLS (mTLS).",
      "The certificates are files that the cluster's own certificate authority (CA)"
          + " signs. These commands contact no node."
    },
    subcommands = {InitAuthority.class, IssueNode.class, IssueClient.class},
    footer = {
      "  holdfast certs init --cluster example",
      "  holdfast certs node node-1 --host ns1.example.net,192.0.2.1",
      "  holdfast certs client alice"
    })
public final class CertCommands {}
