package dev.holdfast.cli.plan;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.cli.console.WeightedValues;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.server.translation.health.DefinitionText;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.GetPlanResponse;
import dev.holdfast.v1.GetPlanResponseOrBuilder;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.RecordSet;
import java.util.HexFormat;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows one plan.
@Command(
    name = "show",
    description = "Shows the state, author and reason of a plan, and at how many names it is live.",
    footer = {"  holdfast plan show 17", "  holdfast plan show 17 --contents --output json"})
final class ShowPlan extends ClusterCommand {

  @Parameters(paramLabel = "GEN", description = "The generation (number) of the plan.")
  private long generation;

  @Option(names = "--contents", description = "Also show the records of the plan.")
  private boolean contents;

  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    GetPlanResponse.Builder whole = GetPlanResponse.newBuilder();
    do {
      GetPlanResponse page = client.plans().page(request(whole.getNextPageToken()));
      whole.mergeFrom(page).setNextPageToken(page.getNextPageToken());
    } while (!whole.getNextPageToken().isEmpty());
    console.show(whole, () -> text(whole));
    return ExitCode.DONE;
  }

  private GetPlanRequest request(String token) {
    return GetPlanRequest.newBuilder()
        .setGeneration(generation)
        .setWithContents(contents)
        .setRead(reading.message())
        .setPage(PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).setPageToken(token))
        .build();
  }

  private String text(GetPlanResponseOrBuilder response) {
    Plan plan = response.getPlan();
    String head =
        """
        generation  %d
        state       %s
        names       %d, of which it is live at %d
        sets        %d
        source      %s
        by          %s
        reason      %s
        opened      %s
        sealed      %s
        cleaned     %s
        digest      %s (SHA-256 of the contents)\
        """
            .formatted(
                plan.getGeneration(),
                PlanTexts.state(plan),
                plan.getEndpointCount(),
                response.getLiveEndpointCount(),
                plan.getRecordSetCount(),
                PlanTexts.origin(plan) + PlanTexts.files(plan),
                plan.getAuthor(),
                plan.getReason().isEmpty() ? "-" : plan.getReason(),
                Times.print(plan.getOpenedAt()),
                Times.print(plan.getSealedAt()),
                Times.print(plan.getCleanedAt()),
                HexFormat.of().formatHex(plan.getDigest().toByteArray()));
    return contents ? head + "\n\n" + table(response) : head;
  }

  private static String table(GetPlanResponseOrBuilder response) {
    Table table = Table.of("NAME", "TTL", "TYPE", "VALUE");
    for (PlannedEndpoint endpoint : response.getEndpointsList()) {
      if (endpoint.getRecordSetsCount() == 0
          && !endpoint.hasDefinition()
          && endpoint.getKeptTypesCount() == 0) {
        table.row(endpoint.getName(), "-", "-", "(no records)");
      }
      for (RecordSet set : endpoint.getRecordSetsList()) {
        WeightedValues.print(set)
            .forEach(
                value -> table.row(endpoint.getName(), set.getTtlSeconds(), set.getType(), value));
      }
      DefinitionText.lines(DefinitionMessages.definition(endpoint.getDefinition()))
          .forEach(
              line -> table.row(endpoint.getName(), line.ttlSeconds(), line.type(), line.text()));
      endpoint
          .getKeptTypesList()
          .forEach(type -> table.row(endpoint.getName(), "-", type, "(kept)"));
    }
    return table.toString();
  }

  @Override
  public Optional<String> adviceForName() {
    return Optional.of(
        "Give the number of a plan. 'holdfast records history NAME' shows the plans that have changed that name.");
  }
}
