package dev.holdfast.cli.source;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptedVersion;
import dev.holdfast.v1.HeadState;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import dev.holdfast.v1.PlannerCopy;
import dev.holdfast.v1.SourceHead;
import dev.holdfast.v1.ZoneVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Lets the version that waits become the head of its zones.
@Command(
    name = "accept",
    description = {
      "Lets a planner's files go live although they are not newer than the store's.",
      "Use it after a force push, or to revert to an older version on purpose. It accepts the"
          + " version that 'holdfast drift' lists, in all zones where that version waits. If none"
          + " waits, it lets the store's version replace what planners of an earlier release have"
          + " written. The exit code is 1 if there is nothing to accept."
    },
    footer = {
      "  holdfast source accept dns --reason 'the history was rewritten'",
      "  holdfast source accept dns --planner planner-2 --reason 'go back'"
    })
final class AcceptVersion extends ClusterCommand {

  /// So many fit into one request even with the longest names, branches and subjects.
  private static final int ZONES_PER_CALL = 400;

  @Parameters(paramLabel = "SOURCE", description = "The name of the source.")
  private String source = "";

  @Option(
      names = "--planner",
      paramLabel = "PLANNER",
      description = "Accept the files of this planner. This is required if several versions wait.")
  private Optional<String> planner = Optional.empty();

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Accept the version only in this zone.")
  private Optional<String> zone = Optional.empty();

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      required = true,
      description = "Why these files are the right ones. The audit log keeps this text.")
  private String reason = "";

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    ListHeadsResponse listed =
        SourceCommands.heads(
            client,
            ListHeadsRequest.newBuilder()
                .setSource(SourceCommands.given("SOURCE", source))
                .setZone(zone.map(it -> SourceCommands.given("--zone", it)).orElse("")));
    List<AcceptedVersion> versions = choose(listed.getHeadsList());
    if (versions.isEmpty()) {
      throw CommandException.refused(
          "No version of %ssource %s waits, so nothing was accepted. 'holdfast source list' shows the versions of its planners."
              .formatted(planner.map("planner %s of "::formatted).orElse(""), source));
    }
    AcceptVersionsRequest.Builder done =
        AcceptVersionsRequest.newBuilder()
            .setHeader(ChangeOptions.header(reason, ""))
            .setSource(source);
    try {
      for (List<AcceptedVersion> part :
          versions.stream().gather(Gatherers.windowFixed(ZONES_PER_CALL)).toList()) {
        client.sources().accept(done.clone().clearVersions().addAllVersions(part).build());
        done.addAllVersions(part);
      }
    } finally {
      // If a later call fails, the earlier ones stay in force.
      if (done.getVersionsCount() > 0) {
        console.show(
            done,
            () ->
                "Accepted for source %s:\n%s\nIts planner goes on within seconds. 'holdfast drift' shows what still differs."
                    .formatted(source, lines("", done.getVersionsList())));
      }
    }
    if (listed.getPartial() && zone.isEmpty()) {
      console.note("This covers only the zones that your roles let you read.");
    }
    return ExitCode.DONE;
  }

  /// A head that waits for its acceptance counts as a version too. Otherwise the command for that
  /// head would accept the old files of a planner that happens to be behind.
  private List<AcceptedVersion> choose(List<SourceHead> heads) {
    if (planner.isPresent()) {
      return versionsOf(keyOf(planner.get(), heads), heads);
    }
    List<String> drifting = planners(heads, PlannerCopy::getDrifting);
    List<AcceptedVersion> mixed =
        heads.stream()
            .filter(AcceptVersion::waitsItself)
            .map(it -> accepted(it, it.getVersion()))
            .toList();
    if (drifting.isEmpty()) {
      return mixed;
    }
    if (!mixed.isEmpty()
        || drifting.stream().map(it -> versionsOf(it, heads)).distinct().count() > 1) {
      throw CommandException.usage(
          "Several versions of source %s wait. Choose one with --planner:\n%s"
              .formatted(
                  source,
                  planners(heads, PlannerCopy::getReporting).stream()
                      .map(it -> lines("'%s' ".formatted(it), versionsOf(it, heads)))
                      .filter(it -> !it.isEmpty())
                      .collect(Collectors.joining("\n"))));
    }
    return versionsOf(drifting.getFirst(), heads);
  }

  private static boolean waitsItself(SourceHead head) {
    return head.getMixed()
        && head.getState() != HeadState.HEAD_STATE_NO_FILES
        && head.getState() != HeadState.HEAD_STATE_LIVE;
  }

  /// The planner's name is enough, unless several principals run a planner of that name.
  private static String keyOf(String name, List<SourceHead> heads) {
    List<String> keys = planners(heads, it -> it.getReporting() && it.getPlanner().equals(name));
    if (keys.size() > 1 && !keys.contains(name)) {
      throw CommandException.usage(
          "Several principals run a planner named %s. Give one of these: '%s'."
              .formatted(name, String.join("', '", keys)));
    }
    return keys.size() == 1 ? keys.getFirst() : name;
  }

  private static List<String> planners(List<SourceHead> heads, Predicate<PlannerCopy> test) {
    return heads.stream()
        .flatMap(it -> it.getCopiesList().stream())
        .filter(test)
        .map(SourceText::planner)
        .distinct()
        .sorted()
        .toList();
  }

  /// Includes the zones with the same records, whose heads would otherwise refuse the planner's
  /// next commit.
  private static List<AcceptedVersion> versionsOf(String key, List<SourceHead> heads) {
    return heads.stream()
        .flatMap(head ->
            head.getCopiesList().stream()
                .filter(it ->
                    SourceText.planner(it).equals(key)
                        && (SourceText.isOtherVersion(it)
                            || (it.getReporting() && waitsItself(head))))
                .map(it -> accepted(head, it.getVersion())))
        .toList();
  }

  private static AcceptedVersion accepted(SourceHead head, ZoneVersion version) {
    return AcceptedVersion.newBuilder().setZone(head.getZone()).setVersion(version).build();
  }

  private static String lines(String prefix, List<AcceptedVersion> versions) {
    Map<String, List<String>> zones =
        versions.stream()
            .collect(
                Collectors.groupingBy(
                    it -> SourceText.of(it.getVersion()),
                    LinkedHashMap::new,
                    Collectors.mapping(AcceptedVersion::getZone, Collectors.toList())));
    return zones.entrySet().stream()
        .map(it -> "  %sin %s: %s".formatted(prefix, SourceText.zones(it.getValue()), it.getKey()))
        .collect(Collectors.joining("\n"));
  }
}
