package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.planner.FilesDigest;
import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.actor.SubmitterProgram;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.reports.LiveNames;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// A stand-in for the planner of release 0.3.0. Its plans name no source, the files that were read
/// last count as the newest, and it votes for retirements with lists of orphans.
final class EarlierPlanner {
  private final Caller caller;
  private final Supplier<Snapshot> directory;
  private final SeededRandom random;
  private FilesVersion version = FilesVersion.UNKNOWN;
  private final Map<Snapshot, Long> digests = new HashMap<>();

  EarlierPlanner(Caller caller, Supplier<Snapshot> directory, SeededRandom random) {
    this.caller = caller;
    this.directory = directory;
    this.random = random;
  }

  void step() {
    long revision = caller.read().revision();
    Snapshot files = directory.get();
    long digest =
        digests.computeIfAbsent(files, it -> FilesDigest.of(it.directory.contents()).whole());
    if (digest != version.digest()) {
      version = new FilesVersion(digest, revision);
    }
    PlanOrigin origin = new PlanOrigin(PlanOrigin.Source.FILES, caller.name, version, false, true);
    if (!differences(files).isEmpty()
        && caller.call(new Command.OpenPlan(Optional.of(origin)), "").outcome()
            instanceof Outcome.PlanOpened(long generation)) {
      List<Command.Desired> desired = differences(files);
      if (desired.isEmpty()
          || !directory.get().equals(files)
          || !SubmitterProgram.submit(caller, generation, desired, random)) {
        caller.call(new Command.AbandonPlan(generation), "");
      }
    }
    report(files);
  }

  private List<Command.Desired> differences(Snapshot files) {
    return files.entries.keySet().stream()
        .map(EndpointStatus.reader(caller.read(), caller.now()))
        .filter(name ->
            !planned(name).equals(files.at(name.owner()))
                && !name.provenance().files().isNewerThan(version)
                && name.waiting()
                    .filter(plan -> plan.origin().files().isNewerThan(version))
                    .isEmpty())
        .map(name -> files.directory.contents().desired(name.owner()))
        .toList();
  }

  private static RecordSets planned(EndpointStatus name) {
    return name.waiting()
        .map(EndpointStatus.Waiting::contents)
        .orElse(name.provenance() instanceof Provenance.ByHand edit ? edit.planned() : name.live());
  }

  private void report(Snapshot files) {
    String key = new Reporter(caller.name, caller.name).key();
    caller.call(
        new Command.ReportPlanner(
            key,
            new PlannerStatus.Summary("", 0, 0),
            false,
            files.team().layout().zones.stream()
                .map(zone -> new Command.ReportedZone(zone, ""))
                .toList(),
            List.of(),
            List.of(),
            List.of()),
        "");
    List<DomainName> orphans =
        LiveNames.read(caller.read(), Layout.SHOP, Optional.empty(), Orphans.MAX_LISTED, _ -> true)
            .planned()
            .stream()
            .filter(owner -> !files.entries.containsKey(owner))
            .toList();
    caller.call(new Command.ReportOrphans(key, Orphans.Report.of(Layout.SHOP, orphans, false)), "");
  }
}
