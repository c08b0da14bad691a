package dev.holdfast.cli.override;

import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.NameFilter;
import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Times;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.v1.GrantedOverride;
import dev.holdfast.v1.ListOverridesResponse;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// Lists permissions in force.
@Command(
    name = "list",
    description = "Lists the overrides that are neither used up nor revoked, newest first.",
    footer = {"  holdfast override list", "  holdfast override list --output json"})
final class ListOverrides extends ClusterCommand {

  @Parameters(
      paramLabel = "ZONE|NAME",
      arity = "0..1",
      description = "List only the overrides at, below and above this name.")
  private Optional<String> subject = Optional.empty();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    Predicate<String> isRelated = NameFilter.related(subject, name -> name);
    List<GrantedOverride> overrides =
        client
            .overrides()
            .list()
            .filter(it -> subject.isEmpty() || it.getEndpointsList().stream().anyMatch(isRelated))
            .toList();
    console.show(
        ListOverridesResponse.newBuilder().addAllOverrides(overrides), () -> text(overrides));
    return ExitCode.DONE;
  }

  private String text(List<GrantedOverride> overrides) {
    if (overrides.isEmpty()) {
      return "No override is in force%s.".formatted(subject.isPresent() ? " there" : "");
    }
    Table table = Table.of("ID", "RULES", "AT", "UNTIL", "USES LEFT", "FOR", "BY", "REASON");
    overrides.forEach(granted ->
        table.row(
            granted.getId(),
            String.join(",", granted.getRulesList()),
            String.join(",", granted.getEndpointsList()),
            hasEnd(granted) ? Times.print(granted.getExpiresAt()) : "revoked",
            hasEnd(granted) && !failsClosed(granted)
                ? Integer.toString(granted.getUsesLeft())
                : "any",
            users(granted),
            granted.getGrantedBy(),
            granted.getReason()));
    return table.toString();
  }

  private static boolean failsClosed(GrantedOverride granted) {
    return granted.getRulesList().contains(Guards.FAIL_CLOSED);
  }

  private static String users(GrantedOverride granted) {
    if (failsClosed(granted)) {
      return "failovers";
    }
    if (granted.getPlan() != 0) {
      return "the files of plan " + granted.getPlan();
    }
    if (!granted.getForEnactors()) {
      return "--override";
    }
    return granted.getUsedByPlansList().stream()
        .map(plan -> ", used by plan " + plan)
        .collect(Collectors.joining("", "enactors", ""));
  }

  private static boolean hasEnd(GrantedOverride granted) {
    return granted.getExpiresAt().getSeconds() < GuardOverride.NO_END.getEpochSecond();
  }
}
