package dev.holdfast.cli.connect;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.StatusRequest;
import picocli.CommandLine.Option;

/// The option `--fail-on-warnings` of the commands that write or check records.
public final class FailOnWarnings {

  /// Once a cluster uses this format, all its nodes have the record checks.
  private static final int FORMAT = 10;

  @Option(
      names = "--fail-on-warnings",
      description =
          "Change nothing and exit with 1 if the record checks have any warning. Default: print the warnings and go on.")
  private boolean isAsked;

  public boolean isAsked() {
    return isAsked;
  }

  /// Ends the command if the option is given, and a node may lack the record checks. The preview of
  /// such a node has no warnings, whatever the records are.
  public void requireChecks(HoldfastClient client) {
    if (isAsked
        && client.cluster().status(StatusRequest.getDefaultInstance()).getFormatVersion()
            < FORMAT) {
      throw CommandException.refused(
          "--fail-on-warnings needs format %d, because nodes of release 0.5.0 and earlier lack the record checks. Nothing was changed. Upgrade all nodes."
              .formatted(FORMAT));
    }
  }

  /// The header with which the leader refuses a change that has warnings. The client does not send
  /// it to a node of an earlier release, which would ignore it.
  public RequestHeader in(RequestHeader header) {
    return header.toBuilder().setFailOnWarnings(isAsked).build();
  }
}
