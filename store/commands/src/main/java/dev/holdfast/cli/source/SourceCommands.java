package dev.holdfast.cli.source;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import picocli.CommandLine.Command;

/// The group of the `source` commands.
@Command(
    name = "source",
    description = {
      "Shows and controls which version of the plan files the store follows.",
      "A source is one team's plan files. For each zone and source, the store keeps the head, which is the version that it has accepted last. It takes plans only from that version or a newer one."
    },
    subcommands = {ListSources.class, AcceptVersion.class, SetBranch.class, ForgetSource.class},
    footer = {
      "  holdfast source list",
      "  holdfast source accept dns --reason 'the history was rewritten'"
    })
public final class SourceCommands {

  /// All pages as one response.
  static ListHeadsResponse heads(HoldfastClient client, ListHeadsRequest.Builder request) {
    ListHeadsResponse.Builder whole = ListHeadsResponse.newBuilder();
    do {
      request
          .getPageBuilder()
          .setPageSize(Limits.PAGE_SIZE_MAX)
          .setPageToken(whole.getNextPageToken());
      whole.clearNextPageToken().mergeFrom(client.sources().list(request.build()));
    } while (!whole.getNextPageToken().isEmpty());
    return whole.build();
  }

  /// The API takes an empty name for all sources or zones, and an unset variable of a script must
  /// not mean that.
  static String given(String argument, String value) {
    if (value.isEmpty()) {
      throw CommandException.usage(
          "%s is empty. Give a name that 'holdfast source list' shows.".formatted(argument));
    }
    return value;
  }
}
