package dev.holdfast.agents.planner;

import dev.holdfast.agents.health.HealthChecks;
import dev.holdfast.agents.planfile.InvalidPlanException;
import dev.holdfast.agents.planfile.PlanFiles;
import dev.holdfast.agents.planfile.PlanFolder;
import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.Plan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Watches a folder of plan files, and proposes a plan when their contents change.
///
/// The files are read twice. The first reading checks that they are valid and new, so that no
/// generation is drawn for nothing. The plan is made from the second reading, after the generation
/// was drawn: if the planner is delayed from there on, its plan has an old number.
///
/// Between changes of the files, the addresses of pools follow their health checks.
public final class Planner implements AutoCloseable {

  /// How the reasons of plans begin. `holdfast plan submit` uses the first one too.
  private static final String FILES = "plan files in ";

  private static final String HEALTH = "health checks in ";

  private final Path folder;
  private final FolderReader reader;
  private final Proposals proposals;
  private final PoolHealth health;
  private final SafeSteps steps;
  private final Differences differences;
  private final UndoneChanges undoneChanges;
  private final FilesVersion versions = new FilesVersion();

  /// What was read last.
  private PlannedContents files = PlannedContents.NONE;

  /// The contents of the files that are planned, with the addresses that were chosen.
  private PlannedContents inForce = PlannedContents.NONE;

  /// The newest plan that the contents in force take into account; 0 before the first.
  private long lastPlan;

  /// The end of the reason of plans that are made of the files in force.
  private String version = "";

  /// Whether the files wait for the first checks of their backends.
  private boolean awaitsHealth;

  /// Takes every file to be complete that two looks in a row see the same.
  public Planner(Path folder, Proposals proposals) {
    this(folder, proposals, Duration.ZERO);
  }

  /// @param settle how long a file that was written in place must stay unchanged, beyond two looks
  public Planner(Path folder, Proposals proposals, Duration settle) {
    this(folder, proposals, settle, new HealthChecks(HealthChecks.INTERVAL, HealthChecks.TIMEOUT));
  }

  /// @param checks of the backends in the files; closed with the planner
  public Planner(Path folder, Proposals proposals, Duration settle, HealthChecks checks) {
    this(
        folder,
        proposals,
        new Completeness(settle, InstantSource.system()),
        new PoolHealth(checks, InstantSource.system()));
  }

  Planner(Path folder, Proposals proposals, Completeness completeness, PoolHealth health) {
    this.folder = folder;
    this.proposals = proposals;
    this.reader = new FolderReader(folder, completeness);
    this.health = health;
    this.steps = new SafeSteps(proposals, InstantSource.system());
    this.differences = new Differences(proposals);
    this.undoneChanges = new UndoneChanges(proposals);
  }

  /// Whether the contents of a plan were read from files, as its reason says.
  static boolean isOfFiles(Plan plan) {
    return plan.getReason().startsWith(FILES) || plan.getReason().startsWith(HEALTH);
  }

  /// What the planner reads, for tests of the cost of a change.
  PlanFiles planFiles() {
    return reader.files();
  }

  /// Looks once. If the store does not answer, the next call continues.
  public FolderCheck look() {
    health.report(proposals);
    if (differences.update()) {
      reader.repeat();
    }
    FolderCheck look = lookAtFiles();
    return switch (look) {
      case FolderCheck.Unchanged _,
          FolderCheck.Settling _,
          FolderCheck.Incomplete _,
          FolderCheck.AwaitingHealth _,
          FolderCheck.Unreadable _ ->
          health.outdated().map(this::followHealth).orElse(look);
      case FolderCheck.Refused _,
          FolderCheck.RefusedByStore _,
          FolderCheck.HealthPlanRefused _,
          FolderCheck.Empty _,
          FolderCheck.NothingNew _,
          FolderCheck.Proposed _ ->
          look;
    };
  }

  /// Waits until a health check has another result, but no longer than `longest`.
  ///
  /// @return whether one has since the last call
  boolean awaitHealthChange(Duration longest) throws InterruptedException {
    return health.awaitChange(longest);
  }

  /// Keeps this planner's vote while a look takes long. Another thread calls it.
  void reportIfOverdue() {
    health.reportIfOverdue(proposals);
  }

  /// Looks at the health of backends only.
  ///
  /// @return empty if that changes no addresses
  Optional<FolderCheck> lookAtHealth() {
    health.report(proposals);
    return health.outdated().map(this::followHealth);
  }

  /// Proposes other addresses for endpoints of the contents in force. The files are not read for
  /// it, so that a mistake in them stops no fail-over.
  private FolderCheck followHealth(PlannedContents outdated) {
    try {
      PlannedContents chosen = known(health.choose(outdated));
      if (chosen.endpoints().equals(outdated.endpoints())) {
        // Guards allow no more removals for the time being.
        return new FolderCheck.Unchanged();
      }
      return switch (proposals.replaced(lastPlan, chosen, version)) {
        case BY_SAME -> {
          follow(inForce.with(chosen));
          yield new FolderCheck.NothingNew(inForce);
        }
        case BY_OTHER_FILES -> {
          if (health.hasWaitedForFiles()) {
            throw new ProposalRefusedException(
                "Another planner has made a plan of newer files; give this one the same files.");
          }
          yield new FolderCheck.Unchanged();
        }
        case NO -> {
          Reading reading = new Reading(_ -> known(health.choose(outdated)), Map.of());
          yield proposed(submit(HEALTH, reading), reading);
        }
      };
    } catch (ProposalRefusedException | InvalidPlanException | IOException refusal) {
      health.pause();
      return new FolderCheck.HealthPlanRefused(refusal.getMessage());
    }
  }

  private void follow(PlannedContents contents) {
    inForce = contents;
    health.follow(contents);
  }

  private FolderCheck lookAtFiles() {
    try {
      return switch (reader.look()) {
        case DONE -> confirm();
        case CHANGING -> {
          awaitsHealth = false;
          yield new FolderCheck.Settling();
        }
        case NEW -> {
          if (awaitsHealth && health.isWaiting()) {
            yield new FolderCheck.AwaitingHealth();
          }
          read();
          FolderCheck look = consider();
          reader.finish();
          yield look;
        }
      };
    } catch (InvalidPlanException problems) {
      followOthers(problems);
      reader.skip();
      return new FolderCheck.Refused(problems);
    } catch (ProposalRefusedException refusal) {
      reader.skip();
      return new FolderCheck.RefusedByStore(refusal);
    } catch (IncompleteException incomplete) {
      return new FolderCheck.Incomplete(incomplete.file());
    } catch (PlanUnderWayException _) {
      return new FolderCheck.Settling();
    } catch (UnknownHealthException _) {
      awaitsHealth = true;
      return new FolderCheck.AwaitingHealth();
    } catch (IOException trouble) {
      reader.forget();
      return new FolderCheck.Unreadable(trouble);
    }
  }

  /// After a start, the health of backends in the other files still counts where their endpoints
  /// are live. Later the contents in force stay.
  private void followOthers(InvalidPlanException problems) {
    if (inForce.isEmpty()) {
      PlannedContents others = PlanFolder.readOthers(folder, problems);
      Map<DomainName, RecordSets> live =
          proposals.live(others.pools().keySet()).stream()
              .filter(endpoint -> !endpoint.contents().isEmpty())
              .collect(Collectors.toMap(StoredContents::owner, StoredContents::contents));
      health.check(others);
      follow(others.only(live.keySet()).with(live));
    }
  }

  private void read() throws IOException {
    files = proposals.besideZones(reader.read());
    health.check(files);
  }

  private PlannedContents known(Optional<PlannedContents> chosen) throws UnknownHealthException {
    return steps.limit(chosen.orElseThrow(UnknownHealthException::new));
  }

  private FolderCheck consider() throws IOException {
    if (files.isEmpty()) {
      health.follow(files);
      return new FolderCheck.Empty(files);
    }
    version = versions.suffix(files);
    PlannedContents part =
        differences.isFirst() && proposals.hasSealed(known(health.choose(files)), version)
            ? healthSinceLastStart()
            : differences(0, Set.of());
    if (part.isEmpty()) {
      settle(part);
      return new FolderCheck.NothingNew(inForce);
    }
    differences.narrow(files, part.endpoints().keySet());
    return proposeFiles(Map.of());
  }

  /// The endpoints at which plans of the same files have other addresses than the health of
  /// backends asks for. Manual changes stay.
  private PlannedContents healthSinceLastStart() throws IOException {
    differences.settle(files);
    PlannedContents pooled = files.only(files.pools().keySet());
    return pooled.isEmpty() ? pooled : differences.sincePlans(known(health.choose(pooled)));
  }

  /// The part of the files that a plan has to name.
  ///
  /// @param generation of the plan; 0 if it has not been drawn yet
  /// @param undone endpoints that it has to name in any case
  private PlannedContents differences(long generation, Set<DomainName> undone) throws IOException {
    Set<DomainName> suspects = differences.suspects(files, generation);
    suspects.addAll(undone);
    return differences.of(known(health.choose(files.only(suspects))), undone);
  }

  /// Takes the files as those in force.
  ///
  /// @param part that was compared or planned last
  private void settle(PlannedContents part) {
    PlannedContents before = inForce;
    PlannedContents contents = before.isEmpty() ? health.choose(files).orElse(files) : files;
    List<DomainName> same =
        before.pools().keySet().stream()
            .filter(owner -> before.pools().get(owner).equals(files.pools().get(owner)))
            .toList();
    differences.settle(files);
    lastPlan = Math.max(lastPlan, differences.newest());
    follow(contents.with(before.only(same)).with(part));
  }

  /// @param putBack record sets that stay as they are here, and not as they are live
  private FolderCheck proposeFiles(Map<DomainName, RecordSets> putBack) throws IOException {
    Proposals.Source source =
        generation -> {
          read();
          PlannedContents part = differences(generation, putBack.keySet());
          if (part.isEmpty()) {
            throw new NothingNewException();
          }
          return part;
        };
    Reading reading = new Reading(source, putBack);
    try {
      Plan plan = submit(FILES, reading);
      settle(reading.contents);
      return proposed(plan, reading);
    } catch (NothingNewException _) {
      settle(PlannedContents.NONE);
      return new FolderCheck.NothingNew(inForce);
    }
  }

  private Plan submit(String cause, Reading reading) throws IOException {
    return proposals.propose("%s%s%s".formatted(cause, folder.getFileName(), version), reading);
  }

  private FolderCheck proposed(Plan plan, Reading reading) {
    lastPlan = plan.getGeneration();
    differences.addPlan(lastPlan, reading.contents);
    follow(inForce.with(reading.contents));
    undoneChanges.look(plan, reading.contents.completed(reading.putBack));
    return new FolderCheck.Proposed(plan, inForce);
  }

  private FolderCheck confirm() throws IOException {
    Map<DomainName, RecordSets> undone = undoneChanges.find();
    return undone.isEmpty() ? new FolderCheck.Unchanged() : proposeFiles(undone);
  }

  /// Reads what a plan says, and keeps it.
  private final class Reading implements Proposals.Source {

    private final Proposals.Source source;
    private final Map<DomainName, RecordSets> putBack;
    private PlannedContents contents;

    Reading(Proposals.Source source, Map<DomainName, RecordSets> putBack) {
      this.source = source;
      this.putBack = putBack;
    }

    @Override
    public PlannedContents read(long generation) throws IOException {
      health.renew(proposals);
      contents = source.read(generation);
      return contents.completed(putBack);
    }
  }

  @Override
  public void close() {
    reader.close();
    health.close();
    proposals.stopWatching();
  }
}
