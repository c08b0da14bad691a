package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.agents.planner.SubmittedFiles;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.ConsistencyOptions;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.OverrideOptions;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.OutputFormat;
import dev.holdfast.cli.console.SourceName;
import dev.holdfast.cli.plan.ReviewComment.Entry;
import dev.holdfast.cli.plan.ReviewComment.Kind;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Advice;
import dev.holdfast.protocol.state.Command.Desired;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Membership;
import dev.holdfast.v1.DiffPlanRequest;
import dev.holdfast.v1.DiffPlanResponse;
import dev.holdfast.v1.DiffPlanResponseOrBuilder;
import dev.holdfast.v1.GetPlanRequest;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.PlanAtomicity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Shows what enacting a plan would do.
@Command(
    name = "diff",
    description = {
      "Shows what enacting a plan would change, and which rules would refuse it.",
      "The command changes nothing. Its exit code is 1 if any part of the plan would be"
          + " refused.",
      "If the plan can be enacted, the last line is a 'plan enact' command with a"
          + " digest of this comparison. That command makes exactly the changes that were"
          + " shown, or none.",
      "Given plan files instead of a generation, the command shows what a plan of them would do,"
          + " what would become of the live names that they lack, and whether they are behind the"
          + " newest version of their source. It stores nothing, and needs only the role reader."
          + " With --output markdown, it prints a comment for a pull request in a GitOps"
          + " workflow."
    },
    footer = {
      "  holdfast plan diff 17",
      "  holdfast plan diff 17 --atomic",
      "  holdfast plan diff plans/",
      "  holdfast plan diff plans/ --output markdown",
      "  holdfast plan diff 17 api.eu.example. --override 3",
      "  holdfast plan diff 17 --all --output json",
      PlanFileOptions.EXAMPLE
    })
public final class DiffPlan extends ClusterCommand implements OutputFormat.WithMarkdown {

  @Parameters(
      index = "0",
      paramLabel = "GEN|FILES",
      description =
          "The generation (number) of the plan. Or a plan file, a directory of plan files, or a configuration file of octoDNS.")
  private String plan;

  @Parameters(
      index = "1..*",
      paramLabel = "NAME",
      description = "Compare only these names. Default: all names of the plan.")
  private List<String> names = new ArrayList<>();

  @Option(names = "--all", description = "Also show the names that would not change.")
  private boolean all;

  @Option(
      names = "--atomic",
      description =
          "Check the plan as 'plan enact --atomic' would, at all names together. Default: check"
              + " each name separately.")
  private boolean atomic;

  @Option(
      names = "--source",
      paramLabel = "NAME",
      converter = SourceName.class,
      description =
          "With plan files: the source whose next version they are. Default: the source that a new planner of these files would join.")
  private Optional<String> sourceName = Optional.empty();

  @Mixin private PlanFileOptions fileOptions = new PlanFileOptions();
  @Mixin private ResolverOptions resolvers = new ResolverOptions();
  @Mixin private OverrideOptions overrides = new OverrideOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();
  @Mixin private ConsistencyOptions reading = new ConsistencyOptions();

  private long generation;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    warnings.requireChecks(client);
    try {
      generation = Long.parseLong(plan);
    } catch (NumberFormatException _) {
      return diffFiles(client, console, Path.of(plan));
    }
    if (sourceName.isPresent()) {
      throw CommandException.usage("--source needs plan files, and not the number of a plan.");
    }
    return diffPlan(client, console);
  }

  private ExitCode diffFiles(HoldfastClient client, Console console, Path path) throws IOException {
    if (!Files.exists(path)) {
      throw CommandException.usage(
          "'%s' is neither the number of a plan nor a file or directory.".formatted(plan));
    }
    if (atomic || !overrides.ids().isEmpty()) {
      throw CommandException.usage("--atomic and --override need the number of a plan.");
    }
    PlanSource source = fileOptions.source(path);
    PlanFileReader reader = new PlanFileReader(client, source, console::note);
    PlannedContents files = reader.read();
    FoundSource found = reader.findSource(sourceName, "", reading.message(), console::note);
    if (sourceName.isPresent() && found.membership().isEmpty()) {
      console.note(
          "The store has no source %s that you may read, so the files are shown as its first version. 'holdfast source list' lists the sources."
              .formatted(sourceName.get()));
    }
    FileNotes.print(files, console);
    MissingZones.among(files.zones(), client)
        .forEach(zone ->
            console.note(
                "The store has no zone %s; 'plan submit --create-zones' creates it."
                    .formatted(zone)));
    List<Desired> endpoints =
        named(
            new SubmittedFiles(client, resolvers.addresses(), console::note)
                .withDefinitions(files));
    FileReview ofNames =
        FileReview.of(
            files,
            endpoints,
            MissingZones.awaited(reader, files, client, console),
            names.isEmpty() ? files.zones() : List.of(),
            found,
            all,
            reading.message(),
            client);
    FileReview review =
        names.isEmpty()
            ? ofNames.with(
                new ZoneSoas(files, client)
                    .diff(
                        found.membership().map(Membership::source).orElse(""),
                        found.membership().isPresent() || sourceName.isPresent()))
            : ofNames;
    review.unjudged().ifPresent(why -> console.note("The store cannot judge the files: " + why));
    CatchAllWarnings.of(review.diff().getEndpointsList()).ifPresent(console::note);
    console.show(review.diff(), () -> text(console, review));
    if (warnings.isAsked()) {
      PlanWarnings.refuseAny(source, files, review, client, console);
    }
    return review.refusedCount() == 0 && review.diff().getChangeRefusalsCount() == 0
        ? ExitCode.DONE
        : ExitCode.REFUSED;
  }

  private static String text(Console console, FileReview review) {
    List<Entry> details = ReviewText.details(review);
    String summary = ReviewText.summary(review);
    return console.format() == OutputFormat.markdown
        ? ReviewComment.of(summary, review.diff().getHeader().getWarningsList(), details)
        : Stream.concat(ReviewComment.lines(details), Stream.of(summary))
            .collect(Collectors.joining("\n"));
  }

  private List<Desired> named(List<Desired> files) {
    List<DomainName> owners = names.stream().map(DomainName::ofEndpoint).toList();
    for (DomainName owner : owners) {
      if (files.stream().noneMatch(it -> it.owner().equals(owner))) {
        throw CommandException.refused("The files have no entry for %s".formatted(owner));
      }
    }
    return owners.isEmpty()
        ? files
        : files.stream().filter(it -> owners.contains(it.owner())).toList();
  }

  private ExitCode diffPlan(HoldfastClient client, Console console) {
    // A caller that names some names may lack the role to read the whole plan.
    if (names.isEmpty()) {
      GetPlanRequest head =
          GetPlanRequest.newBuilder()
              .setGeneration(generation)
              .setWaitingOnly(true)
              .setRead(reading.message())
              .build();
      atomic =
          atomic
              || client.plans().page(head).getPlan().getAtomicity()
                  == PlanAtomicity.PLAN_ATOMICITY_PENDING;
    }
    DiffPlanResponse.Builder whole = DiffPlanResponse.newBuilder();
    do {
      DiffPlanResponse page = client.plans().diff(request(whole.getNextPageToken()));
      // The same on every page.
      whole.clearChangeRefusals();
      whole.mergeFrom(page).setNextPageToken(page.getNextPageToken());
    } while (!whole.getNextPageToken().isEmpty());
    CatchAllWarnings.of(whole.getEndpointsList()).ifPresent(console::note);
    console.show(
        whole,
        () ->
            console.format() == OutputFormat.markdown
                ? comment(whole)
                : DiffText.of(generation, whole, atomic) + next(whole));
    if (warnings.isAsked()) {
      PlanWarnings.refuseAny(whole.getHeader().getRecordWarningsCount());
    }
    return whole.getWouldRefuseCount() == 0 && whole.getChangeRefusalsCount() == 0
        ? ExitCode.DONE
        : ExitCode.REFUSED;
  }

  private String comment(DiffPlanResponseOrBuilder diff) {
    List<Entry> entries = new ArrayList<>(DiffText.details(diff));
    String end = DiffText.summary(generation, diff, atomic) + next(diff);
    entries.add(new Entry(Kind.NOTICE, "summary", end.lines().toList()));
    return ReviewComment.of(
        "This is plan %d.".formatted(generation), diff.getHeader().getWarningsList(), entries);
  }

  /// The command that does what was shown, where there is something to do and it can be done.
  private String next(DiffPlanResponseOrBuilder diff) {
    if (diff.getWouldEnactCount() == 0 || DiffText.isRefusedAsAWhole(diff, atomic)) {
      return "";
    }
    List<Object> operands = new ArrayList<>(List.of(generation));
    operands.addAll(names);
    String options =
        (atomic ? " --atomic" : "")
            + overrides.ids().stream()
                .map(" --override %d"::formatted)
                .collect(Collectors.joining())
            + Advice.command(" --reviewed %s", Digests.print(diff.getReviewDigest()));
    return "\nTo do exactly this: " + Advice.command("holdfast plan enact %s" + options, operands);
  }

  private DiffPlanRequest request(String token) {
    return DiffPlanRequest.newBuilder()
        .setGeneration(generation)
        .addAllEndpoints(names)
        .setChangesOnly(!all)
        .addAllOverrideIds(overrides.ids())
        .setMode(Enactments.mode(atomic))
        .setRead(reading.message())
        .setPage(PageRequest.newBuilder().setPageSize(Limits.PAGE_SIZE_MAX).setPageToken(token))
        .build();
  }
}
