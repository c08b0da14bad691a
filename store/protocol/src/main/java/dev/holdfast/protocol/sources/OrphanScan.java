package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceZone;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.Edit;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Decides what becomes of each orphan, which is a live name that has left the files, and tries its
/// deletion. Retirement, drift and reviews all use it.
public final class OrphanScan {

  /// What becomes of an orphan.
  public sealed interface Fate {

    /// Whether the name is retired sooner or later. A freeze and a spent budget only postpone that.
    default boolean endsInRetirement() {
      return switch (this) {
        case Due _, Waits _ -> true;
        // The votes of release 0.3.0 report these two waits as reasons to keep a name.
        case Kept(Reason reason) -> reason == Reason.ROLL_OUT || reason == Reason.FILES_UNKNOWN;
        case Refused(Refusal refusal) ->
            refusal instanceof Refusal.Frozen || refusal instanceof Refusal.OverRetirementBudget;
      };
    }

    /// The name is retired at this time, if the head stays fully applied.
    record Due(Instant at) implements Fate {}

    /// The name is on its way to be retired, but something holds that up at present.
    record Waits(Reason reason) implements Fate {}

    record Kept(Reason reason) implements Fate {}

    /// The name is due, but the write refuses its deletion.
    record Refused(Refusal refusal) implements Fate {}
  }

  /// Why an orphan is not retired.
  public enum Reason {
    NO_PERMISSION,
    TOO_MANY,
    CHANGED_BY_HAND,
    DISPUTED,
    /// A planner has files of the zone whose names the store does not know.
    FILES_UNKNOWN,
    /// An abort could restore an alias to the name.
    ROLL_OUT,
    /// The version that lacks the name may replace it with something that is not live yet.
    HEAD_NOT_LIVE,
    OTHER_SOURCE,
    /// Only a preview is asked about a name that no source ever had.
    NO_SOURCE,
    /// Another orphan that stays would keep a wildcard from answering for the name.
    HIDDEN_WILDCARD,
    /// The name has the PTR record of a live address, and the edit that removes it is not live.
    ADDRESS_LIVE
  }

  private final SortedMap<DomainName, Fate> fates;
  private final Set<DomainName> reverted;
  private Optional<LiveWriter.Result> deletion = Optional.empty();

  public OrphanScan(SortedMap<DomainName, Fate> fates) {
    this.fates = fates;
    this.reverted = Set.of();
  }

  private OrphanScan(MarkedNames names) {
    this.fates = names.fates();
    this.reverted = names.reverted();
  }

  /// Surveys the first [Orphans#MAX_LISTED] marks of a head.
  public static OrphanScan of(State state, SourceZone stored, Change change) {
    boolean areFilesEmpty =
        stored.names().tailMap(stored.zone(), false).keySet().stream().findAny().isEmpty();
    return new OrphanScan(
            new MarkedNames(
                state, stored, areFilesEmpty, HeadLiveness.obstacle(state, stored).isEmpty()))
        .deleting(state, change);
  }

  /// What would become of some names if the next version of a source lacked them. A name that the
  /// source never had has no fate.
  ///
  /// @param state in which the version's plan is live as far as it can be
  /// @param isLive whether that is everywhere in the zone
  public static SortedMap<DomainName, Fate> preview(
      State state, SourceZone stored, Orphans.Report lacking, boolean isLive) {
    SourceZone.Mark mark =
        new SourceZone.Mark(state.clock(), stored.head().progress().liveTime(state.clock()), false);
    SourceZone next = stored.withMarks(SortedTable.empty());
    for (DomainName owner : lacking.names()) {
      if (stored.hasOrHad(owner)) {
        next =
            next.withNames(next.names().minus(owner))
                .withMarks(next.marks().plus(owner, stored.marks().getOrDefault(owner, mark)));
      }
    }
    State after = state.with(state.sources().with(next));
    boolean isRolledBack =
        stored.rolledBack().keySet().stream()
            .anyMatch(owner -> state.zones().at(owner).provenance() instanceof Provenance.ByHand);
    return new OrphanScan(
            new MarkedNames(
                after,
                next,
                lacking.areFilesEmpty() || lacking.unlisted() > 0,
                isLive && !isRolledBack))
        .afterDelay(after);
  }

  public SortedMap<DomainName, Fate> afterDelay(State state) {
    State later = state.at(dueTimes().max(Comparator.naturalOrder()).orElse(state.clock()));
    return deleting(later, new Change("", "", later.clock(), later.revision() + 1)).fates;
  }

  public SortedMap<DomainName, Fate> fates() {
    return fates;
  }

  /// Whether a revert takes the orphan back, without the delay of retirement.
  public boolean isReverted(DomainName owner) {
    return reverted.contains(owner);
  }

  public Stream<Instant> dueTimes() {
    return fates.values().stream()
        .filter(Fate.Due.class::isInstance)
        .map(it -> ((Fate.Due) it).at());
  }

  public Optional<LiveWriter.Result> deletion() {
    return deletion;
  }

  /// [ParentSide] has the rule for the names that a zone has within another zone.
  public static boolean canBeOrphan(NameState name) {
    return !name.wanted().isEmpty()
        && !name.owner().isOuterSide()
        && !name.owner().equals(name.zone().orElseThrow().name())
        && !belongsToPerson(name);
  }

  /// A name that somebody has created or restored after its retirement belongs to that person.
  static boolean belongsToPerson(NameState name) {
    return name.provenance() instanceof Provenance.ByHand edit && edit.wanted().isEmpty();
  }

  /// Tries the deletion of the due names. One command has one writer, so reverted names go first,
  /// and the next command retires the others.
  public OrphanScan deleting(State when, Change change) {
    Set<DomainName> due = new TreeSet<>(fates.keySet());
    due.removeIf(
        owner -> !(fates.get(owner) instanceof Fate.Due(Instant at)) || at.isAfter(when.clock()));
    Set<DomainName> takenBack = new TreeSet<>(due);
    takenBack.retainAll(reverted);
    due.removeAll(takenBack);
    Optional<LiveWriter.Result> retirement = delete(when, new Writer.Retiring(), due, change);
    deletion = delete(when, new Writer.Revert(), takenBack, change).or(() -> retirement);
    return this;
  }

  /// Deletes the names together, so that an alias and its target can both go. A refused name is
  /// left out, and the others are tried again.
  private Optional<LiveWriter.Result> delete(
      State when, Writer writer, Set<DomainName> due, Change change) {
    for (int round = 0; ; round++) {
      keepHiddenNames(when, due);
      if (due.isEmpty()) {
        return Optional.empty();
      }
      LiveWriter.Result written = write(when, writer, due, change);
      if (!written.refused()) {
        return Optional.of(written);
      }
      int tried = due.size();
      for (Refusal refusal : written.refusals()) {
        refusal
            .endpoint()
            .filter(due::remove)
            .ifPresent(owner -> fates.put(owner, new Fate.Refused(refusal)));
      }
      if (due.size() == tried || round > Aliases.MAX_CHAIN) {
        due.forEach(owner -> fates.put(owner, new Fate.Refused(written.refusals().getFirst())));
        return Optional.empty();
      }
    }
  }

  /// Deletes all of these names or none, under a new generation.
  static LiveWriter.Result write(State state, Writer writer, Set<DomainName> names, Change change) {
    State drawn = state.drawingGeneration();
    LiveWriter live =
        WriteRuleList.liveWriter(
            drawn, writer, drawn.lastGeneration(), Command.Mode.ATOMIC, OverrideUse.none(), change);
    for (DomainName owner : names) {
      NameState name = drawn.zones().at(owner);
      live.write(name, new Edit(Wanted.of(ParentSide.kept(name, drawn.zones()))));
    }
    return live.conclude();
  }

  /// Suppose that the files replace `shop` and `www.shop` with `*`. If only one of the two were
  /// deleted, it would have no answer, because the other keeps the wildcard away (RFC 4592, section
  /// 3.3.1).
  private void keepHiddenNames(State state, Set<DomainName> due) {
    if (!state.has(Feature.SOURCES) || due.isEmpty()) {
      return;
    }
    Set<DomainName> hidden = new HashSet<>();
    fates.keySet().stream()
        .filter(owner -> !due.contains(owner))
        .forEach(owner -> branchBelowWildcard(state, owner).ifPresent(hidden::add));
    for (DomainName owner : List.copyOf(due)) {
      if (branchBelowWildcard(state, owner).filter(hidden::contains).isPresent()) {
        due.remove(owner);
        fates.put(owner, new Fate.Waits(Reason.HIDDEN_WILDCARD));
      }
    }
  }

  /// The nearest name at or above `owner` that stands beside a wildcard which is no orphan.
  private Optional<DomainName> branchBelowWildcard(State state, DomainName owner) {
    if (owner.isOuterSide()) {
      return Optional.empty();
    }
    Zone zone = state.zones().enclosing(owner).orElseThrow();
    for (int labels = owner.labelCount(); labels > zone.name().labelCount(); labels--) {
      DomainName wildcard = owner.ancestor(labels - 1).wildcard();
      if (!zone.contents(wildcard).isEmpty() && !fates.containsKey(wildcard)) {
        return Optional.of(owner.ancestor(labels));
      }
    }
    return Optional.empty();
  }
}
