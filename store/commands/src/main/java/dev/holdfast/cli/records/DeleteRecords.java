package dev.holdfast.cli.records;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.DryRun;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.WriteOverrides;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.EffectText;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteRecordSetsResponse;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.RecordSetKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Deletes a record set or a whole endpoint.
@Command(
    name = "delete",
    description = {
      "Deletes one record set of a name or, without TYPE, all of its record sets.",
      "The guard never-empty refuses to delete a name's last addresses or its last"
          + " record set. TXT records do not count. The refusal lists the records that point to the name, and counts its recent queries. To delete it anyway, add --grant-override and --reason."
    },
    footer = {
      "  holdfast records delete api.eu.example. TXT",
      "  holdfast records delete api.eu.example. --grant-override --reason 'service shut down'"
    })
public final class DeleteRecords extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "NAME", description = "The DNS name.")
  private String name;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "The type of the record set, such as A, AAAA or TXT. Default: all types.")
  private String type = "";

  @Mixin private PreconditionOptions preconditions = new PreconditionOptions();
  @Mixin private ChangeOptions change = new ChangeOptions();
  @Mixin private WriteOverrides overrides = new WriteOverrides();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  @Mixin private DryRun dryRun = new DryRun();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    RecordSetKey key = RecordSetKey.newBuilder().setName(name).setType(type).build();
    DeletionAdvice advice = new DeletionAdvice(client, key);
    DeleteRecordSetsRequest request =
        DeleteRecordSetsRequest.newBuilder()
            .setHeader(warnings.in(change.headerOfAct()))
            .addKeys(key)
            .addAllPreconditions(preconditions.of(name))
            .addAllOverrideIds(overrides.ids())
            .build();
    overrides.check(request.getHeader(), dryRun.isAsked());
    if (dryRun.isAsked()) {
      return advice.show(
          console,
          client.cluster().preview(OperatorAction.newBuilder().setDelete(request).build()));
    }
    DeleteRecordSetsResponse response =
        advice.around(() -> overrides.send(client, console, request, client.recordSets()::delete));
    console.show(
        response,
        () ->
            EffectText.after(
                response.getDeletedCount() == 0
                    ? "There was nothing to delete."
                    : "%s deleted from %s by generation %d."
                        .formatted(
                            Texts.counted(response.getDeletedCount(), "record set"),
                            name,
                            response.getGeneration()),
                response.getHeader()));
    return ExitCode.DONE;
  }
}
