package dev.holdfast.protocol.state;

import dev.holdfast.access.Grant;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.guard.DurationText;
import dev.holdfast.guard.Retirement;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Stored;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The result of a command: one past participle per command, or [Refused].
public sealed interface Outcome {

  /// The refusals of the whole command, or of single endpoints.
  default List<Refusal> refusals() {
    return List.of();
  }

  /// This outcome with each of its refusals replaced.
  default Outcome withRefusals(UnaryOperator<Refusal> replacement) {
    if (refusals().isEmpty()) {
      return this;
    }
    List<Refusal> replaced = refusals().stream().map(replacement).toList();
    return switch (this) {
      case PlanEnacted it ->
          new PlanEnacted(it.generation(), it.enacted(), it.alreadyLive(), replaced);
      case EnactmentReported it ->
          new EnactmentReported(
              it.target(), it.generation(), it.reported(), it.alreadyReported(), replaced);
      case Refused _ -> new Refused(replaced);
      case Outcome other ->
          throw new IllegalStateException(other + " has refusals, and needs a case here");
    };
  }

  /// The result in a few words, for people. The audit log stores this text and checksums cover it,
  /// so a new wording needs a [Feature], and the old one moves to `OldAuditTexts`.
  default String summary() {
    return switch (this) {
      case PlanOpened opened -> "plan %d opened".formatted(opened.generation());
      case RecordSetsStaged staged ->
          counted(staged.endpoints(), "name") + " staged in " + counted(staged.chunks(), "chunk");
      case PlanSealed sealed ->
          "sealed with " + counted(sealed.endpoints(), "name") + ", digest " + sealed.digest();
      case PlanEnacted enacted ->
          "%s enacted, %d already live, %d refused"
              .formatted(
                  counted(enacted.enacted(), "name"),
                  enacted.alreadyLive(),
                  enacted.refused().size());
      case RolledBack back ->
          counted(back.endpoints(), "name")
              + " rolled back as generation "
              + back.generation()
              + (back.frozen() ? " and frozen" : "");
      case RecordSetsPut put ->
          counted(put.endpoints(), "name") + " written as generation " + put.generation();
      case RecordSetsDeleted deleted ->
          counted(deleted.recordSets(), "record set")
              + " deleted as generation "
              + deleted.generation();
      case Transacted made ->
          (made.held() ? "all comparisons held; " : "not all comparisons held; ")
              + counted(made.endpoints(), "name")
              + " written as generation "
              + made.generation();
      case CleanedUp cleaned ->
          "%s cleaned, %d spared"
                  .formatted(counted(cleaned.cleaned().size(), "plan"), cleaned.spared().size())
              + (cleaned.forgotten() == 0
                  ? ""
                  : ", " + counted(cleaned.forgotten(), "deleted name") + " forgotten");
      case PlanAbandoned _ -> "abandoned";
      case EnactmentClaimed claimed -> "claimed until " + time(claimed.expiresAt());
      case EnactmentReported reported ->
          "%s reported, %d already reported, %d refused"
              .formatted(
                  counted(reported.reported(), "name"),
                  reported.alreadyReported(),
                  reported.refused().size());
      case TargetForgotten _ -> "forgotten";
      case BackendsReported reported -> counted(reported.changed(), "backend") + " went up or down";
      case PlannerReported _ -> "reported";
      case OrphansReported it ->
          counted(it.retired().size(), "name") + " retired as generation " + it.generation();
      case RetirementSet it ->
          it.terms().map(Retirement.Terms::text).orElse("no names are retired");
      case SourceJoined it -> "joined source " + it.source();
      case VersionsOffered it ->
          counted(it.marked(), "name")
              + " left the files"
              + (it.chosen() == 0 ? "" : ", " + counted(it.chosen(), "zone") + " went back");
      case VersionsAccepted it -> "accepted for " + counted(it.zones(), "zone");
      case SourceBranchSet it ->
          it.former().isEmpty() ? "branch set" : "branch set, was " + it.former();
      case SourceForgotten it -> counted(it.zones(), "zone") + " forgotten";
      case Retired it ->
          counted(it.names().size(), "name") + " retired as generation " + it.generation();
      case GateTried _ -> "trial recorded";
      case PlannerForgotten _ -> "forgotten";
      case Frozen frozen -> frozen.subjects() + " frozen";
      case Unfrozen unfrozen -> unfrozen.subjects() + " unfrozen";
      case Drained drained ->
          "drain "
              + drained.drain()
              + drained.until().map(end -> ", until " + time(end)).orElse("")
              + (drained.changed() == 0 ? "" : ", %d changed at once".formatted(drained.changed()));
      case Undrained _ -> "ended";
      case Refreshed refreshed -> refreshed.text();
      case GivenBack given -> counted(given.names().size(), "name") + " given back";
      case RollOutPolicySet set -> set.policy().map(RollOutPolicySet::text).orElse("stages off");
      case RollOutMoved moved -> moved.text();
      case GuardsSet _ -> "guards set";
      case HistoryLimitSet set -> "history limit set to " + set.contents();
      case OverrideGranted granted -> "override %d granted".formatted(granted.override());
      case OverrideRevoked revoked -> "override %d revoked".formatted(revoked.override());
      case ZoneCreated created -> "created as generation " + created.generation();
      case ZoneImported loaded -> counted(loaded.endpoints(), "name") + " imported";
      case ZoneDeleted _ -> "deleted";
      case KeysChanged changed -> changed.step().isEmpty() ? "no step" : changed.step();
      case AccessEnabled _ -> "access enabled";
      case AccessDisabled _ -> "access disabled";
      case RoleGranted _ -> "granted";
      case RoleRevoked _ -> "revoked";
      case TokenAdded added ->
          "added" + added.expiresAt().map(end -> ", valid until " + time(end)).orElse("");
      case TokenRevoked _ -> "revoked";
      case BackupReported _ -> "saved";
      case MembersNoted noted -> noted.result();
      case Refused _ -> "refused";
    };
  }

  private static String counted(long number, String thing) {
    return number + " " + thing + (number == 1 ? "" : "s");
  }

  private static Instant time(Instant exact) {
    return exact.truncatedTo(ChronoUnit.SECONDS);
  }

  @Stored(1)
  record PlanOpened(long generation) implements Outcome {}

  /// @param chunks chunks staged so far, which is the index the next one must have
  /// @param digest of everything staged so far, see [dev.holdfast.plan.PlanDigest]
  @Stored(2)
  record RecordSetsStaged(
      long generation, int chunks, long endpoints, long recordSets, Digest digest)
      implements Outcome {}

  @Stored(3)
  record PlanSealed(long generation, Digest digest, long endpoints, long recordSets)
      implements Outcome {}

  /// @param enacted endpoints that this command changed
  /// @param alreadyLive endpoints at which the plan was live before
  /// @param refused the verdicts of those that stay as they were; none in an atomic enactment
  @Stored(4)
  record PlanEnacted(long generation, int enacted, int alreadyLive, List<Refusal> refused)
      implements Outcome {
    @Override
    public List<Refusal> refusals() {
      return refused;
    }
  }

  /// @param generation the new generation, under which the old contents are live; 0 if nothing was
  ///   restored or rejected
  /// @param frozen whether the endpoints are frozen from now on
  @Stored(5)
  record RolledBack(long generation, int endpoints, boolean frozen) implements Outcome {}

  @Stored(6)
  record RecordSetsPut(long generation, int endpoints) implements Outcome {}

  /// @param generation the new generation; 0 where there was nothing to delete
  @Stored(7)
  record RecordSetsDeleted(long generation, int recordSets) implements Outcome {}

  /// @param held whether all comparisons did, so that the first branch was carried out
  /// @param generation the new generation; 0 where the branch changed nothing
  @Stored(28)
  record Transacted(boolean held, long generation, int endpoints) implements Outcome {}

  /// @param forgotten how many deleted names were forgotten
  @Stored(8)
  record CleanedUp(List<Long> cleaned, List<SparedPlan> spared, long forgotten)
      implements Outcome {}

  @Stored(29)
  record PlanAbandoned(long generation) implements Outcome {}

  @Stored(15)
  record EnactmentClaimed(String target, long generation, Instant expiresAt) implements Outcome {}

  /// @param reported endpoints that were not reported before
  /// @param alreadyReported endpoints that were reported to hold the plan before
  /// @param refused the verdicts of the others
  @Stored(16)
  record EnactmentReported(
      String target, long generation, int reported, int alreadyReported, List<Refusal> refused)
      implements Outcome {
    @Override
    public List<Refusal> refusals() {
      return refused;
    }
  }

  @Stored(17)
  record TargetForgotten(String target) implements Outcome {}

  /// @param changed backends that the planner had reported otherwise, and verdicts that lost votes
  ///   have turned
  @Stored(30)
  record BackendsReported(int changed) implements Outcome {}

  @Stored(32)
  record PlannerReported() implements Outcome {}

  @Stored(33)
  record PlannerForgotten() implements Outcome {}

  /// @param subjects how many things were frozen: the store, a zone, or endpoints
  @Stored(18)
  record Frozen(int subjects) implements Outcome {}

  @Stored(19)
  record Unfrozen(int subjects) implements Outcome {}

  /// @param until absent if the drain has no end
  /// @param changed the number of names that lost addresses in the same step
  @Stored(34)
  record Drained(long drain, Optional<Instant> until, int changed) implements Outcome {}

  @Stored(35)
  record Undrained(long drain) implements Outcome {}

  /// @param reasons the first few of those that the histories have
  /// @param expired the drains that were removed
  @Stored(38)
  @Since(Feature.DEFINITIONS)
  record Refreshed(int changed, List<String> reasons, List<Long> expired, List<Change.Cause> causes)
      implements Outcome {
    private String text() {
      return expired.isEmpty()
          ? changed
              + (changed == 1 ? " answer" : " answers")
              + " changed: "
              + String.join("; ", reasons)
          : expired.stream()
              .map(id -> "drain " + id + " has expired")
              .collect(Collectors.joining("; "));
    }
  }

  /// @param names those that had been changed manually
  @Stored(39)
  @Since(Feature.DEFINITIONS)
  record GivenBack(List<DomainName> names) implements Outcome {}

  /// @param generation of the deletion, if there was one
  /// @param settled the reported names that are no orphans, for example because they are deleted
  /// @param nextDue when the delay of the next name ends
  @Stored(40)
  @Since(Feature.RETIREMENT)
  record OrphansReported(
      List<DomainName> retired,
      long generation,
      List<DomainName> settled,
      Optional<Instant> nextDue)
      implements Outcome {}

  @Stored(41)
  @Since(Feature.RETIREMENT)
  record RetirementSet(Optional<Retirement.Terms> terms) implements Outcome {}

  @Stored(42)
  @Since(Feature.GATE_CHECKS)
  record GateTried() implements Outcome {}

  @Stored(43)
  @Since(Feature.SOURCES)
  record SourceJoined(String source, boolean isCertain) implements Outcome {}

  /// @param refused the zones whose offer has had no effect, or has not moved the head
  /// @param chosen the zones whose new head is not newer than the last
  /// @param marked the names that have left the files
  @Stored(44)
  @Since(Feature.SOURCES)
  record VersionsOffered(int refused, int chosen, int marked) implements Outcome {}

  @Stored(45)
  @Since(Feature.SOURCES)
  record VersionsAccepted(int zones) implements Outcome {}

  @Stored(46)
  @Since(Feature.SOURCES)
  record SourceForgotten(int zones) implements Outcome {}

  /// @param former the branch before the command; empty if the source had none
  @Stored(52)
  @Since(Feature.BRANCHES)
  record SourceBranchSet(String former) implements Outcome {}

  /// @param generation of the deletion, if there was one
  @Stored(47)
  @Since(Feature.SOURCES)
  record Retired(List<DomainName> names, long generation) implements Outcome {}

  @Stored(36)
  record RollOutPolicySet(DomainName zone, Optional<RollOutPolicy> policy) implements Outcome {
    private static String text(RollOutPolicy policy) {
      Gate gate = policy.gate();
      return "stages %s, wait %s, gate %s"
          .formatted(
              policy.percents(),
              DurationText.text(policy.waitingTime()),
              gate.kind() == Gate.Kind.APPROVAL ? "approval" : gate.url());
    }
  }

  /// A rollout after a verdict, an abort or a resume.
  ///
  /// @param stage counted from 1
  /// @param hasPassed whether this command passed a stage
  /// @param endpoints how many the rollout has changed or, after an abort, restored
  /// @param generation of the restored endpoints
  /// @param notRestored the endpoints that a freeze or `never-empty` keeps as they are
  @Stored(37)
  record RollOutMoved(
      long rollOut,
      RollOut.Phase phase,
      int stage,
      boolean hasPassed,
      int endpoints,
      long generation,
      int notRestored)
      implements Outcome {
    private String text() {
      String names = counted(endpoints, "name");
      return "rollout %d ".formatted(rollOut)
          + switch (phase) {
            case RUNNING ->
                "%s stage %d, %s changed"
                    .formatted(hasPassed ? "goes on with" : "stays in", stage, names);
            case DONE -> "done, %s changed".formatted(names);
            case ABORTED ->
                "aborted in stage %d, %s restored as generation %d, %d not restored"
                    .formatted(stage, names, generation, notRestored);
            case RESUMED -> "resumed";
          };
    }
  }

  /// @param endpoint where they were set; absent for the zone as a whole
  @Stored(20)
  record GuardsSet(DomainName zone, Optional<DomainName> endpoint) implements Outcome {}

  @Stored(21)
  record HistoryLimitSet(DomainName zone, int contents) implements Outcome {}

  @Stored(9)
  record OverrideGranted(long override) implements Outcome {}

  @Stored(10)
  record OverrideRevoked(long override) implements Outcome {}

  @Stored(11)
  record ZoneCreated(DomainName zone, long generation) implements Outcome {}

  @Stored(12)
  record ZoneImported(DomainName zone, long generation, int endpoints) implements Outcome {}

  @Stored(13)
  record ZoneDeleted(DomainName zone) implements Outcome {}

  /// @param step what changed, in words; empty if at most signatures were renewed
  @Stored(31)
  record KeysChanged(String step) implements Outcome {}

  @Stored(22)
  record AccessEnabled() implements Outcome {}

  @Stored(23)
  record AccessDisabled() implements Outcome {}

  @Stored(24)
  record RoleGranted(Grant grant) implements Outcome {}

  @Stored(25)
  record RoleRevoked(Grant grant) implements Outcome {}

  @Stored(26)
  record TokenAdded(String token, Optional<Instant> expiresAt) implements Outcome {}

  @Stored(27)
  record TokenRevoked(String token) implements Outcome {}

  @Stored(48)
  @Since(Feature.ONE_UNDO)
  record MembersNoted(String result) implements Outcome {}

  @Stored(51)
  @Since(Feature.BACKUPS)
  record BackupReported() implements Outcome {}

  /// Nothing changed, for these reasons; there is at least one.
  @Stored(14)
  record Refused(List<Refusal> refusals) implements Outcome {
    public Refused {
      refusals = List.copyOf(refusals);
      if (refusals.isEmpty()) {
        throw new IllegalArgumentException("a refusal needs at least one reason");
      }
    }

    public static Refused because(Refusal refusal) {
      return new Refused(List.of(refusal));
    }
  }

  /// An old plan that cleanup kept.
  record SparedPlan(long generation, Spared because) {}

  /// Why cleanup kept a plan.
  enum Spared {
    /// Some endpoint answers from it.
    @Stored(1)
    LIVE,
    /// Some external provider holds it.
    @Stored(4)
    HELD,
    /// An enactor is about to push it to an external provider.
    @Stored(5)
    CLAIMED,
    /// Some endpoint could be rolled back to it.
    @Stored(2)
    IN_HISTORY,
    /// It is the newest plan for some endpoint and not live there yet, or the first with a value
    /// that is still to come.
    @Stored(3)
    WANTED
  }
}
