package dev.holdfast.cli.connect;

import dev.holdfast.v1.RequestHeader;
import picocli.CommandLine.Option;

/// The option `--fail-on-warnings` of the commands that write or check records.
public final class FailOnWarnings {

  @Option(
      names = "--fail-on-warnings",
      description =
          "Change nothing and exit with 1 if the record checks have any warning. Default: print the warnings and go on.")
  private boolean isAsked;

  public boolean isAsked() {
    return isAsked;
  }

  /// The header with which the leader refuses a change that has warnings. The client does not send
  /// it to a node of an earlier release, which would ignore it.
  public RequestHeader in(RequestHeader header) {
    return header.toBuilder().setFailOnWarnings(isAsked).build();
  }
}
