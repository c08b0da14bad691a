package dev.holdfast.cli.certs;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Hosts;
import dev.holdfast.server.certificate.CertificateAuthority;
import dev.holdfast.server.certificate.IssuedCertificate;
import dev.holdfast.tls.PeerNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Makes a node's certificate.
@Command(
    name = "node",
    description = {
      "Creates a certificate for a node.",
      "A node that uses TLS replicates only with nodes that have such a certificate."
    },
    footer = {
      "  holdfast certs node node-1 --host ns1.example.net,192.0.2.1",
      "  holdfast certs node node-2 --host 2001:db8::2 --days 90",
      "  holdfast certs node node-2 --renew"
    })
final class IssueNode implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private CertOptions options = new CertOptions();

  @Parameters(paramLabel = "NODE", description = "The node's id, as in the configuration.")
  private String id;

  @Option(
      names = "--host",
      split = ",",
      paramLabel = "HOST",
      description =
          "The host names and IP addresses of the node, without ports and separated by"
              + " commas. With --renew, the default is the hosts of the old certificate.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "For how many days the certificate is valid. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description =
          "The cluster's name. Default: the name for which the certificate authority was"
              + " created.")
  private Optional<String> cluster = Optional.empty();

  @Mixin private RenewOption renew = new RenewOption();

  @Override
  public Integer call() throws Exception {
    hosts.forEach(Hosts::checked);
    String node = CertOptions.checked(id);
    CertificateAuthority authority = renew.authority(options, node);
    String name = cluster.map(CertOptions::checked).orElseGet(authority::cluster);
    IssuedCertificate issued = authority.node(name, node, hosts(node), CertOptions.validity(days));
    renew.write(options, issued, node);
    spec.commandLine()
        .getOut()
        .println(
            """
            Created the certificate of node %s of cluster %s, valid until %s. In its configuration:
              tls: {certificate: %s.crt, key: %s.key, ca: ca.crt}\
            """
                .formatted(id, name, CertOptions.end(issued.certificate()), id, id));
    return ExitCode.DONE.code();
  }

  private List<String> hosts(String node) {
    if (!hosts.isEmpty()) {
      return hosts;
    }
    if (!renew.isSet()) {
      throw CommandException.usage(
          "--host is missing: other nodes and clients need a name or address of the node.");
    }
    return PeerNames.hostsOf(options.existing(node).certificate());
  }
}
