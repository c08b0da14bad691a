package dev.holdfast.cli.certs;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.server.certificate.CertificateAuthority;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Makes an authority.
@Command(
    name = "init",
    description = {
      "Creates a certificate authority (CA) for a cluster.",
      "Every node and client needs the CA's certificate, ca.crt. The CA's key, ca.key,"
          + " signs certificates. Anyone who has this key can act as any node or client, so do"
          + " not keep it on the nodes."
    },
    footer = {
      "  holdfast certs init --cluster example",
      "  holdfast certs init --cluster example --directory /etc/holdfast/ca"
    })
final class InitAuthority implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private CertOptions options = new CertOptions();

  @Option(
      names = "--cluster",
      required = true,
      paramLabel = "NAME",
      description = "The cluster's name, as in the nodes' configuration.")
  private String cluster;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "3650",
      description = "For how many days the CA is valid. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Override
  public Integer call() throws Exception {
    options.refuseSecondAuthority();
    CertificateAuthority authority =
        CertificateAuthority.create(CertOptions.checked(cluster), CertOptions.validity(days));
    options.write(authority::write);
    spec.commandLine()
        .getOut()
        .println(
            "Created a certificate authority (CA) for cluster %s. Copy %s/ca.crt to nodes and clients, and keep %s/ca.key secret."
                .formatted(cluster, options.directory(), options.directory()));
    return ExitCode.DONE.code();
  }
}
