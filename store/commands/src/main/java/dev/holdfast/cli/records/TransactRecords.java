package dev.holdfast.cli.records;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.dns.textfile.TextFile;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Compares, then one change or another.
@Command(
    name = "transact",
    description = {
      "Runs an atomic transaction (compare-and-swap): compares live records, then changes them.",
      "FILE contains the API's message TransactRequest as JSON. If all of its"
          + " 'comparisons' are true, the store makes the change in 'then'. If not, it makes"
          + " the change in 'otherwise'.",
      "The exit code is 0 in both cases, and the output shows which change was made."
          + " The exit code is 1 if a rule refused the change."
    },
    footer = {
      "  holdfast records transact move.json --reason 'api moves to the new address'",
      "",
      "  {\"comparisons\": [{\"name\": \"api.eu.example.\", \"generation\": 17}],",
      "   \"then\": {\"put\": [{\"name\": \"api.eu.example.\", \"type\": \"A\", \"ttl_seconds\":"
          + " 60,",
      "                     \"values\": [\"192.0.2.7\"]}],",
      "            \"delete\": [{\"name\": \"old.eu.example.\"}]}}"
    })
final class TransactRecords extends ClusterCommand {

  @Parameters(paramLabel = "FILE", description = "The file with the transaction, in JSON.")
  private Path file;

  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    TransactRequest request =
        read(file).setHeader(change.headerOfAct()).addAllOverrideIds(overrides.ids()).build();
    overrides.check(request.getHeader(), dryRun.isAsked());
    if (dryRun.isAsked()) {
      return DryRun.show(client, console, OperatorAction.newBuilder().setTransact(request));
    }
    TransactResponse response =
        overrides.send(client, console, request, client.recordSets()::transact);
    console.show(response, () -> EffectText.after(text(response), response.getHeader()));
    return ExitCode.DONE;
  }

  private static TransactRequest.Builder read(Path file) throws IOException {
    TransactRequest.Builder request = TransactRequest.newBuilder();
    try {
      JsonFormat.parser().merge(TextFile.read(file), request);
    } catch (InvalidProtocolBufferException wrong) {
      throw new CommandException(
          ExitCode.USAGE,
          "%s is not a valid transaction: %s".formatted(file, wrong.getMessage()),
          wrong);
    }
    return request;
  }

  private static String text(TransactResponse response) {
    String branch =
        response.getComparisonsHeld()
            ? "All comparisons are true: 'then' was executed"
            : "Not all comparisons are true: 'otherwise' was executed";
    return response.getGeneration() == 0
        ? branch + " and changed nothing."
        : "%s and changed %s, by generation %d."
            .formatted(
                branch,
                Texts.counted(response.getEnactedCount(), "name"),
                response.getGeneration());
  }
}
