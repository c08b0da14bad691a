package dev.holdfast.cli.member;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.v1.RequestHeader;
import picocli.CommandLine.Option;

/// A command that changes the members or who leads.
abstract class MemberCommand extends ClusterCommand {

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Why you make the change. The store keeps this text in the audit log.")
  private String reason = "";

  @Override
  protected final ExitCode run(HoldfastClient client, Console console) throws Exception {
    try {
      change(client, console);
      return ExitCode.DONE;
    } catch (OutcomeUnknownException unknown) {
      throw new CommandException(
          ExitCode.UNREACHABLE,
          unknown.getMessage()
              + " 'holdfast cluster status' shows whether the change was made. Running the command again is"
              + " safe.",
          unknown);
    }
  }

  abstract void change(HoldfastClient client, Console console) throws Exception;

  final RequestHeader header() {
    return RequestHeader.newBuilder().setReason(reason).build();
  }
}
