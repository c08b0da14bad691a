package dev.holdfast.rollout;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import java.time.Instant;
import java.util.Optional;

/// The latest rollout of a zone. It is kept after its end, until the next one begins.
///
/// | phase | event | next phase |
/// |---|---|---|
/// | none, `DONE`, `RESUMED` | a plan changes an endpoint | `RUNNING`, at the first stage |
/// | `RUNNING` | the gate passes, and the stage is full | `RUNNING`, at the next stage |
/// | `RUNNING` | the gate passes, and the stage is the last or is not full | `DONE` |
/// | `RUNNING` | the gate fails, or an operator aborts | `ABORTED` |
/// | `ABORTED` | an operator resumes | `RESUMED` |
///
/// @param copies what each changed endpoint held before the rollout. After an abort, only those
///   that could not be restored are left
public record RollOut(Progress progress, SortedTable<DomainName, Copy> copies) {

  public enum Phase {
    RUNNING,
    DONE,
    /// Plans change nothing in the zone.
    ABORTED,
    RESUMED
  }

  /// What an endpoint wanted, with the answer that it had then.
  public record Copy(RecordSets contents, Pools pools, Definition definition) {

    public Wanted wanted() {
      return new Wanted(contents, definition);
    }
  }

  /// A rollout without its copies.
  ///
  /// @param id the revision at which it began
  /// @param whole the endpoints that answered then. The stages are shares of this number
  /// @param answer the last one that was reported
  public record Progress(
      long id,
      Instant begunAt,
      int whole,
      Phase phase,
      Stage stage,
      Optional<GateAnswer> answer,
      Optional<End> end) {}

  /// The plan that a change comes from.
  ///
  /// @param files the digest of a planner's files; 0 for any other plan
  public record Source(long plan, long files) {

    /// A planner repeats a change in a new plan when something overtakes it. Plans from the same
    /// files therefore count as one, or that would keep a rollout at its first stage.
    public boolean continues(Source other) {
      return plan == other.plan || files != 0 && files == other.files;
    }
  }

  /// The time between two passes of the gate.
  ///
  /// @param index counted from 0
  /// @param source of the last change
  /// @param isMixed whether the changes have several sources, so that the gate has not judged a
  ///   full stage of any of them
  /// @param changed the changes since the gate last passed
  /// @param opened the revision at which the gate last passed, or was set
  /// @param step the revision of the last change or pass. A verdict names the step that it is about
  /// @param cachedUntil when the last of the replaced answers has expired in all caches
  public record Stage(
      int index,
      Source source,
      boolean isMixed,
      int changed,
      long opened,
      long step,
      Instant movedAt,
      Instant cachedUntil) {

    /// The stage for a change from `next`. Only the source that has passed the gate may go on; any
    /// other starts at the first stage.
    public int indexFor(Source next) {
      return next.continues(source) ? index : 0;
    }
  }

  /// How a rollout was completed or aborted.
  ///
  /// @param endpoints how many it has changed, or how many the abort has restored
  /// @param generation under which the abort restored them; 0 if it restored none
  public record End(Change by, int endpoints, long generation) {}

  /// A rollout that has changed nothing yet.
  public static RollOut begin(Source source, int whole, Change change) {
    long id = change.revision();
    Stage first = new Stage(0, source, false, 0, id, id, change.at(), change.at());
    return new RollOut(
        new Progress(
            id, change.at(), whole, Phase.RUNNING, first, Optional.empty(), Optional.empty()),
        SortedTable.empty());
  }

  public long id() {
    return progress.id();
  }

  public Phase phase() {
    return progress.phase();
  }

  public Stage stage() {
    return progress.stage();
  }

  public boolean isRunning() {
    return phase() == Phase.RUNNING;
  }

  public boolean isAborted() {
    return phase() == Phase.ABORTED;
  }

  /// When the stage can pass: after the waiting time, and after the replaced answers have expired.
  public Instant dueAt(RollOutPolicy policy) {
    return later(stage().movedAt().plus(policy.waitingTime()), stage().cachedUntil());
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /// This rollout after `count` more changes.
  ///
  /// @param ttlSeconds the longest TTL of the record sets that they replace
  public RollOut changed(Source source, int count, int ttlSeconds, Change change) {
    Stage was = stage();
    return with(
        new Stage(
            was.indexFor(source),
            source,
            was.isMixed() || was.changed() > 0 && !source.continues(was.source()),
            was.changed() + count,
            was.opened(),
            change.revision(),
            change.at(),
            later(was.cachedUntil(), change.at().plusSeconds(ttlSeconds + 1L))));
  }

  /// This rollout after its stage has passed the gate.
  public RollOut passed(RollOutPolicy policy, Change change) {
    Stage was = stage();
    if (policy.isLast(was.index()) || was.changed() < policy.room(was.index(), progress.whole())) {
      return ended(Phase.DONE, new End(change, copies.size(), 0)).with(SortedTable.empty());
    }
    int next = was.isMixed() ? 0 : was.index() + 1;
    long step = change.revision();
    return with(new Stage(next, was.source(), false, 0, step, step, change.at(), change.at()));
  }

  /// This rollout under another policy: at the first stage, where verdicts of the earlier gate are
  /// late.
  public RollOut restarted(Change change) {
    Stage was = stage();
    long step = change.revision();
    return with(
        new Stage(
            0,
            was.source(),
            was.isMixed(),
            was.changed(),
            step,
            step,
            was.movedAt(),
            was.cachedUntil()));
  }

  /// This rollout after somebody has replaced one of its changes. The gate no longer sees that
  /// change, so its pass opens only the first stage again.
  public RollOut repaired(Change change) {
    Stage was = stage();
    return with(
        new Stage(
            0,
            was.source(),
            true,
            was.changed(),
            was.opened(),
            change.revision(),
            was.movedAt(),
            was.cachedUntil()));
  }

  public RollOut ended(Phase phase, End end) {
    return with(phase, stage(), progress.answer(), Optional.of(end));
  }

  public RollOut resumed() {
    return with(Phase.RESUMED, stage(), progress.answer(), progress.end())
        .with(SortedTable.empty());
  }

  public RollOut with(GateAnswer answer) {
    return with(phase(), stage(), Optional.of(answer), progress.end());
  }

  public RollOut with(SortedTable<DomainName, Copy> changed) {
    return new RollOut(progress, changed);
  }

  private RollOut with(Stage stage) {
    return with(phase(), stage, progress.answer(), progress.end());
  }

  private RollOut with(Phase phase, Stage stage, Optional<GateAnswer> answer, Optional<End> end) {
    return new RollOut(
        new Progress(id(), progress.begunAt(), progress.whole(), phase, stage, answer, end),
        copies);
  }
}
