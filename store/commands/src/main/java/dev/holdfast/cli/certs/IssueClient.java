package dev.holdfast.cli.certs;

import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.mapping.Advice;
import dev.holdfast.server.certificate.IssuedCertificate;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Makes a client's certificate.
@Command(
    name = "client",
    description = {
      "Creates an mTLS client certificate for a person or a program.",
      "The certificate only proves the client's name. Grant roles to that name with"
          + " 'holdfast access grant'."
    },
    footer = {
      "  holdfast certs client alice",
      "  holdfast certs client planner-eu --days 30",
      "  holdfast certs client alice --renew"
    })
final class IssueClient implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private CertOptions options = new CertOptions();

  @Parameters(
      paramLabel = "NAME",
      description = "The principal: the client's name in roles and in the audit log.")
  private String name;

  @Option(
      names = "--days",
      paramLabel = "N",
      defaultValue = "365",
      description = "For how many days the certificate is valid. Default: ${DEFAULT-VALUE}.")
  private int days;

  @Mixin private RenewOption renew = new RenewOption();

  @Override
  public Integer call() throws Exception {
    String caller = CertOptions.checked(name);
    IssuedCertificate issued =
        renew.authority(options, caller).caller(caller, CertOptions.validity(days));
    renew.write(options, issued, caller);
    spec.commandLine()
        .getOut()
        .println(
            "Created the certificate of %s, valid until %s. Use it with these options:\n"
                    .formatted(name, CertOptions.end(issued.certificate()))
                + Advice.command(
                    "  --ca %s --cert %s --key %s",
                    options.directory().resolve("ca.crt"),
                    options.directory().resolve(name + ".crt"),
                    options.directory().resolve(name + ".key")));
    return ExitCode.DONE.code();
  }
}
