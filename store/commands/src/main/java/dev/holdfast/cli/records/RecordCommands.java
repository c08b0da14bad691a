package dev.holdfast.cli.records;

import picocli.CommandLine.Command;

/// The commands on record sets.
@Command(
    name = "records",
    description = "Shows, changes and watches live records.",
    subcommands = {
      GetRecords.class,
      ListRecords.class,
      ShowHistory.class,
      PutRecords.class,
      AddValues.class,
      RemoveValues.class,
      DeleteRecords.class,
      TransactRecords.class,
      GiveBack.class,
      WatchRecords.class
    },
    footer = {
      "  holdfast records get api.eu.example.",
      "  holdfast records put api.eu.example. 60 A 192.0.2.1 192.0.2.2",
      "  holdfast records watch --zone eu.example."
    })
public final class RecordCommands {}
