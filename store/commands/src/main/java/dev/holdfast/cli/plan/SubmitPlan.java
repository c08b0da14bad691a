package dev.holdfast.cli.plan;

import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.agents.planner.SourceSubmission;
import dev.holdfast.agents.planner.SubmittedFiles;
import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.connect.FailOnWarnings;
import dev.holdfast.cli.connect.OverrideOptions;
import dev.holdfast.cli.console.BranchName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Progress;
import dev.holdfast.cli.console.SourceName;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Membership;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.Plan;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.ReadOptions;
import dev.holdfast.v1.SealPlanResponse;
import dev.holdfast.v1.StatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// Makes a plan of plan files.
@Command(
    name = "submit",
    description = {
      "Submits a plan file, or all plan files of a directory, as one sealed plan.",
      "Each file is named after its zone: eu.example.yaml is in the format of octoDNS,"
          + " and eu.example.zone is a zone file, as is db.eu.example with --bind-names. If any file is invalid, no plan is"
          + " submitted.",
      "You can also name the configuration file of an octoDNS repository. The plan then has the zones that this file lists, read as octoDNS reads them.",
      "The plan replaces the records of the names that it contains, and leaves all other names as"
          + " they are.",
      "With --source, the command follows the rules of planners, so that a late or repeated job cannot publish old files again. It refuses files that are not newer than the source's last version, plans only the differences, leaves manual changes in force, and lets the store retire the names that have left the files."
    },
    footer = {
      "  holdfast plan submit eu.example.yaml",
      "  holdfast plan submit plans/ --enact --atomic --reason 'new capacity'",
      "  holdfast plan submit plans/ --source shop --branch main --enact",
      "  holdfast plan submit config.yaml --create-zones ns1.example.,ns2.example.",
      PlanFileOptions.EXAMPLE,
      "  gone: []    # deletes the name, which needs an override of never-empty"
    })
final class SubmitPlan extends ClusterCommand {

  @Parameters(
      paramLabel = "FILE|DIR",
      description = "A plan file, a directory of plan files, or a configuration file of octoDNS.")
  private Path path;

  @Option(
      names = "--enact",
      description = "Make the plan live at once. Default: leave that to an enactor.")
  private boolean enact;

  @Option(
      names = "--atomic",
      description =
          "Make the plan atomic: it goes live at all of its names in one step, or at none, whoever enacts it. Default: each name that is not refused goes live.")
  private boolean atomic;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description =
          "Why you submit the plan. The store keeps this text with the plan. Default: a"
              + " text with the name of the file or directory or, with --source, their commit.")
  private Optional<String> reason = Optional.empty();

  @Option(
      names = "--create-zones",
      split = ",",
      paramLabel = "NAME-SERVER",
      description =
          "First create the zones of the files that the store lacks, with these name servers, and with the SOA and serial of their zone files."
              + " A zone that has these name servers keeps them, even if its file has others.")
  private List<String> nameServers = new ArrayList<>();

  @Option(
      names = "--source",
      paramLabel = "NAME",
      converter = SourceName.class,
      description =
          "Submit the files as the next version of this source, which is one team's plan files. A directory must have all files of the source. Default: submit the files as a manual change, unless a source knows their commit as outdated, and retire no name.")
  private Optional<String> sourceName = Optional.empty();

  @Option(
      names = "--go-back",
      description =
          "Submit the files although they are not newer than their source's last version. With --source, they become that version, which needs the role operator.")
  private boolean goesBack;

  @Option(
      names = "--branch",
      converter = BranchName.class,
      paramLabel = "NAME",
      description =
          "Refuse the files unless they are a clean commit of this git branch. Default: also submit edits and other branches.")
  private String branch = "";

  @Mixin private PlanFileOptions fileOptions = new PlanFileOptions();
  @Mixin private ResolverOptions resolvers = new ResolverOptions();
  @Mixin private OverrideOptions overrides = new OverrideOptions();
  @Mixin private FailOnWarnings warnings = new FailOnWarnings();

  /// Whether the store itself keeps the plan whole, and not only this command's enactment.
  private boolean isAtomicPlan;

  @Override
  protected ExitCode run(HoldfastClient client, Console console) throws IOException {
    if (!enact && !overrides.ids().isEmpty()) {
      throw CommandException.usage("--override needs --enact.");
    }
    fileOptions.refuseNumberBeside(branch);
    isAtomicPlan = atomic && storesAtomicPlans(client, console);
    Progress progress = new Progress(console.err());
    progress.show("reading " + path);
    // Read once before a generation is drawn, so that bad files leave no open plan behind.
    PlanSource source = fileOptions.source(path);
    PlanFileReader files = new PlanFileReader(client, source, console::note);
    PlannedContents contents = files.read();
    progress.clear();
    FileNotes.print(contents, console);
    refuseEmpty(contents);
    String why = reason.orElse("plan files in " + path.getFileName());
    if (!branch.isEmpty()) {
      files.requireBranch(branch);
    }
    if (sourceName.isEmpty()) {
      checkAge(client, console, files);
    } else if (!nameServers.isEmpty() && !goesBack) {
      // Refused files must not create their zones.
      SourceSubmitter.refuse(OutdatedFiles.of(findSource(console, files), client), false);
    }
    if (warnings.isAsked()) {
      warnings.requireChecks(client);
      PlanWarnings.refuseAny(
          source, contents, review(client, console, files, contents), client, console);
    }
    if (!nameServers.isEmpty()) {
      createZones(client, console, contents, why);
    }
    MissingZones.refuseAwaited(files, contents, client, console);
    ZoneSoas soas = new ZoneSoas(contents, client);
    List<DomainName> keeping =
        nameServers.isEmpty() ? List.of() : zonesWithOldNameServers(client, console, contents);
    if (!keeping.isEmpty() && keepingNameServers(contents, keeping).isEmpty()) {
      console.note("The files have no other records, so no plan was submitted.");
      soas.write(enact && sourceName.isEmpty(), why, console::note);
      return ExitCode.DONE;
    }
    if (sourceName.isPresent()) {
      ExitCode code = submitVersion(client, console, files, keepingNameServers(contents, keeping));
      soas.reportSubmission(sourceName.get(), console::note);
      return code;
    }
    progress.show("sending " + Texts.counted(contents.endpoints().size(), "name"));
    Plan plan =
        new SubmittedFiles(client, resolvers.addresses(), console::note)
            .submit(why, isAtomicPlan, () -> keepingNameServers(files.get(), keeping));
    progress.clear();
    if (!enact) {
      console.show(SealPlanResponse.newBuilder().setPlan(plan), () -> sealed(plan) + next(plan));
      soas.write(false, why, console::note);
      return ExitCode.DONE;
    }
    console.note(sealed(plan));
    ExitCode code =
        Enactments.show(console, plan.getGeneration(), enact(client, console, plan, why, false));
    soas.write(code == ExitCode.DONE, why, console::note);
    return code;
  }

  /// Only the files of a source retire the names that they lack.
  private FileReview review(
      HoldfastClient client, Console console, PlanFileReader files, PlannedContents contents)
      throws IOException {
    return FileReview.of(
        contents,
        new SubmittedFiles(client, resolvers.addresses(), _ -> {}).withDefinitions(contents),
        MissingZones.awaited(files, contents, client, console),
        sourceName.isPresent() ? contents.zones() : List.of(),
        files.findSource(sourceName, branch, ReadOptions.getDefaultInstance(), _ -> {}),
        false,
        ReadOptions.getDefaultInstance(),
        client);
  }

  private FoundSource findSource(Console console, PlanFileReader files) throws IOException {
    return files.findSource(sourceName, branch, ReadOptions.getDefaultInstance(), console::note);
  }

  /// Files without `--source` go live as a manual change, which no planner repairs. So a repeated
  /// job must not get that far.
  private void checkAge(HoldfastClient client, Console console, PlanFileReader files)
      throws IOException {
    FoundSource found;
    OutdatedFiles outdated;
    try {
      found = findSource(console, files);
      outdated = OutdatedFiles.of(found, client);
    } catch (OverLimitException busy) {
      // The previews of others must not hold up a submission.
      console.note(PlanFileReader.UNCHECKED + busy.getMessage());
      return;
    }
    if (outdated.zones().isEmpty()) {
      return;
    }
    String lines = String.join("\n", outdated.lines());
    // The numbers of another team would say nothing about these files.
    boolean isSameHistory =
        found.membership().filter(Membership::isCertain).isPresent()
            || outdated.zones().stream().allMatch(it -> it.own().checkout().commit().isPresent());
    if (outdated.isSuperseded() && isSameHistory && !goesBack) {
      throw CommandException.refused(
          lines
              + "\nNo plan was submitted. To make these files live all the same, as a manual change, add --go-back.");
    }
    console.note("Warning: " + lines);
    console.note(
        Advice.command(
            "They are submitted all the same, as a manual change. With --source %s, the store refuses such files.",
            outdated.source()));
  }

  private ExitCode submitVersion(
      HoldfastClient client, Console console, PlanFileReader files, PlannedContents contents)
      throws IOException {
    var request =
        new SourceSubmission.Request(
            sourceName.orElseThrow(),
            String.valueOf(path.getFileName()),
            reason,
            files.isWhole(),
            new SubmittedFiles(client, resolvers.addresses(), console::note)::resolved);
    SourceSubmission.Result result =
        new SourceSubmitter(client, console, request.onBranch(branch).atomicIf(isAtomicPlan))
            .submit(files, contents, goesBack);
    ExitCode code = SourceSubmitter.isComplete(result) ? ExitCode.DONE : ExitCode.REFUSED;
    List<Plan> plans =
        result.waiting().stream().flatMap(it -> client.plans().find(it).stream()).toList();
    Function<Plan, String> text =
        plan ->
            result.sealed().contains(plan.getGeneration())
                ? sealed(plan)
                : "Plan %d was sealed earlier, and still waits.".formatted(plan.getGeneration());
    if (plans.isEmpty()) {
      console.show(
          SealPlanResponse.getDefaultInstance(),
          () ->
              (result.hasChanged()
                      ? "Source %s has taken this version of the files without a plan."
                      : "Source %s has this version of the files already; nothing was submitted.")
                  .formatted(request.source()));
      return code;
    }
    if (!enact) {
      console.show(
          SealPlanResponse.newBuilder().setPlan(plans.getFirst()),
          () ->
              plans.stream()
                  .map(plan -> text.apply(plan) + next(plan))
                  .collect(Collectors.joining("\n")));
      return code;
    }
    plans.stream().map(text).forEach(console::note);
    if (atomic && (code != ExitCode.DONE || result.sealed().size() > 1)) {
      throw CommandException.refused(
          "No single plan has all changes of the files, so --atomic has enacted nothing. Run the command again without --atomic, or leave the plans to an enactor.");
    }
    return enactAll(client, console, plans, result.sealed()) ? code : ExitCode.REFUSED;
  }

  /// @param sealed the plans that this command has made
  /// @return whether nothing was refused
  private boolean enactAll(
      HoldfastClient client, Console console, List<Plan> plans, List<Long> sealed) {
    SequencedMap<Long, EnactPlanResponse> responses = new LinkedHashMap<>();
    for (Plan plan : plans) {
      try {
        // Later plans have overtaken parts of an earlier one, and those parts are no refusals.
        boolean wantedOnly = !sealed.contains(plan.getGeneration());
        responses.put(
            plan.getGeneration(),
            enact(client, console, plan, reason.orElse(plan.getReason()), wantedOnly));
      } catch (RefusedException refused) {
        if (responses.isEmpty() || !isPendingAtomic(plan)) {
          throw refused;
        }
        // An earlier atomic plan must neither hide the results of other plans nor hold them up.
        console.note("Refused: " + refused.getMessage());
      }
    }
    return Enactments.show(console, responses) == ExitCode.DONE && responses.size() == plans.size();
  }

  private static boolean isPendingAtomic(Plan plan) {
    return plan.getAtomicity() == PlanAtomicity.PLAN_ATOMICITY_PENDING;
  }

  private void createZones(
      HoldfastClient client, Console console, PlannedContents contents, String why) {
    for (DomainName zone : MissingZones.among(contents.zones(), client)) {
      MissingZones.create(zone, contents.soaOf(zone), nameServers, why, client);
      console.note("Zone %s was created.".formatted(zone));
    }
  }

  /// The zones that have the name servers of `--create-zones`, and others in their files. Files
  /// that were dumped at a provider have that provider's servers.
  private List<DomainName> zonesWithOldNameServers(
      HoldfastClient client, Console console, PlannedContents contents) {
    Set<DomainName> given = nameServers.stream().map(DomainName::of).collect(Collectors.toSet());
    List<DomainName> zones = new ArrayList<>();
    for (DomainName zone : new TreeSet<>(contents.zones())) {
      Set<DomainName> stated = servers(contents.endpoints().getOrDefault(zone, RecordSets.NONE));
      if (!stated.isEmpty() && !stated.equals(given) && liveServers(client, zone).equals(given)) {
        zones.add(zone);
        console.note(
            "Zone %s keeps the name servers of --create-zones, and not those of its file: %s"
                .formatted(
                    zone,
                    stated.stream().map(DomainName::toString).collect(Collectors.joining(" "))));
      }
    }
    if (!zones.isEmpty()) {
      console.note(
          "Remove those NS records from the files, or give --keep-name-servers to planners and to later commands.");
    }
    return zones;
  }

  private static Set<DomainName> liveServers(HoldfastClient client, DomainName zone) {
    return servers(
        RecordSetMessages.contents(
            client
                .recordSets()
                .read(GetRecordSetsRequest.newBuilder().addNames(zone.toString()).build())
                .getEndpointsList()
                .stream()
                .flatMap(apex -> apex.getRecordSetsList().stream())
                .toList()));
  }

  private static Set<DomainName> servers(RecordSets apex) {
    return apex.find(RecordType.NS).stream()
        .flatMap(set -> set.rdata().stream())
        .map(it -> DomainName.fromWire(it.toBytes()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static PlannedContents keepingNameServers(PlannedContents files, List<DomainName> zones) {
    PlannedContents kept = files;
    for (DomainName zone : zones) {
      kept = kept.keepingNameServers(zone);
    }
    return kept;
  }

  private boolean storesAtomicPlans(HoldfastClient client, Console console) {
    if (Feature.ATOMIC_PLANS.isIn(
        client.cluster().status(StatusRequest.getDefaultInstance()).getFormatVersion())) {
      return true;
    }
    if (!enact) {
      throw CommandException.refused(
          "The cluster stores no atomic plans before format 9. Upgrade all nodes, or add --enact.");
    }
    console.note(
        "Warning: the cluster stores no atomic plans before format 9. If this plan is refused, enactors can make a part of it live.");
    return false;
  }

  private EnactPlanResponse enact(
      HoldfastClient client, Console console, Plan plan, String why, boolean wantedOnly) {
    long generation = plan.getGeneration();
    try {
      return client
          .plans()
          .enact(
              EnactPlanRequest.newBuilder()
                  .setHeader(ChangeOptions.headerOfAct(why, ""))
                  .setGeneration(generation)
                  .setWantedOnly(wantedOnly)
                  .setAllEndpoints(true)
                  .setMode(Enactments.mode(atomic))
                  .addAllOverrideIds(overrides.ids())
                  .build());
    } catch (RefusedException refused) {
      if (isPendingAtomic(plan) && !refused.names(Rule.PLAN_CLEANED)) {
        console.note(PlanTexts.waitsAsAWhole(generation));
      }
      throw refused;
    }
  }

  private void refuseEmpty(PlannedContents contents) {
    if (contents.isEmpty()) {
      throw CommandException.refused(
          "%s contains no names, so no plan was submitted and nothing was changed."
              .formatted(path));
    }
  }

  private static String sealed(Plan plan) {
    return "Plan %d is sealed: %s with %s."
        .formatted(
            plan.getGeneration(),
            Texts.counted(plan.getEndpointCount(), "name"),
            Texts.counted(plan.getRecordSetCount(), "record set"));
  }

  private static String next(Plan plan) {
    return " An enactor will enact it. To enact it now: holdfast plan enact %d"
        .formatted(plan.getGeneration());
  }
}
