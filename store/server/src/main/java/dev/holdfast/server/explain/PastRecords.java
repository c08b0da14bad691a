package dev.holdfast.server.explain;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.holdfast.contract.JournalOrder;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.journal.JournalPages;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.NameContents;
import dev.holdfast.v1.ReadJournalRequest;
import dev.holdfast.v1.ReadJournalResponse;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds what names held at an earlier time.
///
/// A name held what its first later change replaced, or what it still holds if it has no such
/// change. If a gap of the journal comes before that change, the name held what its last earlier
/// change brought. If a gap hides that one too, the result is only a guess.
final class PastRecords {

  /// How many live names below a name are tried as a proof that it existed, before the journal is
  /// searched.
  private static final int WITNESSES = 100;

  /// One change of one name.
  record Found(DomainName name, AuditEntry entry, JournalChange change) {
    Wanted before() {
      return wanted(change.getBefore());
    }

    Wanted after() {
      return wanted(change.getAfter());
    }

    private static Wanted wanted(NameContents message) {
      Held held = Held.of(message);
      return new Wanted(held.contents(), held.definition());
    }
  }

  /// Unlike [Wanted], this keeps the placeholder of a name that has failed closed.
  record Held(RecordSets contents, Definition definition) {
    static final Held NOTHING = new Held(RecordSets.NONE, Definition.NONE);

    static Held of(NameState name) {
      return new Held(name.contents(), name.definition());
    }

    static Held of(NameContents message) {
      return new Held(
          RecordSetMessages.contents(message.getRecordSetsList()),
          DefinitionMessages.definition(message.getDefinition()));
    }
  }

  private final State state;
  private final JournalPages journal;
  private final Instant time;
  private final Map<DomainName, Held> byName = new HashMap<>();
  private final Set<DomainName> guessed = new HashSet<>();
  private final SortedMap<Long, JournalGap> gaps = new TreeMap<>();

  /// Whether a zone began at each name at which one was created or deleted later.
  private final Map<DomainName, Boolean> wasApex = new HashMap<>();

  PastRecords(State state, JournalPages journal, Instant time) {
    this.state = state;
    this.journal = journal;
    this.time = time;
  }

  /// All names that have been read.
  Map<DomainName, Held> byName() {
    return byName;
  }

  /// The names whose records or whose existence the journal does not prove.
  Set<DomainName> guessed() {
    return guessed;
  }

  /// All gaps that the searches for records have met.
  Collection<JournalGap> gaps() {
    return gaps.values();
  }

  boolean wasApex(DomainName name) {
    return byName.get(name).contents().has(RecordType.NS)
        && wasApex.getOrDefault(name, state.zones().find(name).isPresent());
  }

  void read(Collection<DomainName> names) {
    Set<DomainName> open = new HashSet<>(names);
    open.removeAll(byName.keySet());
    Set<DomainName> uncertain = new HashSet<>();
    // A possible apex stays in the search, because its zone may come or go after its first change.
    Set<DomainName> searched = new HashSet<>(open);
    search(
        () -> named(later(), searched),
        found -> {
          noteZone(found.entry());
          if (open.remove(found.name())) {
            Held held = Held.of(found.change().getBefore());
            byName.put(found.name(), held);
            if (!held.contents().has(RecordType.NS)) {
              searched.remove(found.name());
            }
          }
        },
        gap -> {
          gaps.put(gap.getFirstSequence(), gap);
          uncertain.addAll(open);
        });
    open.forEach(it -> byName.put(it, Held.of(state.zones().at(it))));
    uncertain.removeIf(this::isUnchanged);
    readEarlier(uncertain);
  }

  private void noteZone(AuditEntry entry) {
    if (!entry.getCreatedZone().isEmpty()) {
      wasApex.putIfAbsent(DomainName.of(entry.getCreatedZone()), false);
    }
    if (!entry.getDeletedZone().isEmpty()) {
      wasApex.putIfAbsent(DomainName.of(entry.getDeletedZone()), true);
    }
  }

  /// The state knows nothing of the changes that a restore has lost, so it proves nothing for their
  /// time.
  private boolean isUnchanged(DomainName name) {
    return gaps.values().stream().noneMatch(this::hasLostTheTime)
        && state
            .zones()
            .at(name)
            .endpoint()
            .filter(it -> !it.live().change().at().isAfter(time))
            .isPresent();
  }

  private boolean hasLostTheTime(JournalGap gap) {
    Timestamp at = TimeMessages.message(time);
    return gap.getCause() == JournalGap.Cause.CAUSE_RESTORED
        && Timestamps.compare(gap.getSince(), at) <= 0
        && (!gap.hasUntil() || Timestamps.compare(at, gap.getUntil()) < 0);
  }

  private void readEarlier(Set<DomainName> open) {
    search(
        () -> named(earlier(), open),
        found -> {
          if (open.remove(found.name())) {
            byName.put(found.name(), Held.of(found.change().getAfter()));
          }
        },
        gap -> {
          if (!open.isEmpty()) {
            gaps.putIfAbsent(gap.getFirstSequence(), gap);
          }
          guessed.addAll(open);
          open.clear();
        });
    open.forEach(it -> byName.put(it, Held.NOTHING));
  }

  /// Reads one name at or below `top` that had records, and returns whether there was any.
  boolean readAnyWithin(DomainName top) {
    if (hasAnyWithin(top)) {
      return true;
    }
    Optional<DomainName> witness =
        liveBelow(top).limit(WITNESSES).filter(this::isUnchanged).findFirst();
    if (witness.isEmpty()) {
      Set<DomainName> changed = readChangedBelow(top);
      witness = liveBelow(top).filter(it -> !changed.contains(it)).findFirst();
    }
    witness.ifPresent(it -> byName.putIfAbsent(it, Held.of(state.zones().at(it))));
    return hasAnyWithin(top);
  }

  /// Searches until it finds a name that had records, and returns the changed names that it has
  /// seen.
  private Set<DomainName> readChangedBelow(DomainName top) {
    Set<DomainName> changed = new HashSet<>();
    search(
        () -> Optional.of(later().setUnder(top.toString())).filter(_ -> !hasAnyWithin(top)),
        found -> {
          if (found.entry().getNamesLeftOut()) {
            guessed.add(top);
          }
          if (changed.add(found.name())
              && found.change().getBefore().getRecordSetsCount() > 0
              && !isInZoneBelow(top, found.name())
              && !hasAnyWithin(top)) {
            byName.putIfAbsent(found.name(), Held.of(found.change().getBefore()));
          }
        },
        gap -> {
          gaps.put(gap.getFirstSequence(), gap);
          guessed.add(top);
        });
    return changed;
  }

  /// The names of an inner zone do not make their ancestors exist in the outer one.
  private boolean isInZoneBelow(DomainName top, DomainName name) {
    return state.zones().enclosing(name).filter(it -> it.name().isBelow(top)).isPresent();
  }

  private boolean hasAnyWithin(DomainName top) {
    return byName.entrySet().stream()
        .anyMatch(it ->
            it.getKey().plain().isWithin(top)
                && !it.getValue().contents().isEmpty()
                && !isInZoneBelow(top, it.getKey()));
  }

  private Stream<DomainName> liveBelow(DomainName top) {
    return state
        .zones()
        .enclosing(top)
        .map(zone -> zone.answeringBelow(top).map(it -> state.zones().nameIn(zone.name(), it)))
        .orElseGet(Stream::empty);
  }

  /// The last change of a name up to the time that `isSought` accepts. The search ends at a gap,
  /// which it passes to `atGap`.
  Optional<Found> lastChange(
      DomainName name, Predicate<Found> isSought, Consumer<JournalGap> atGap) {
    Set<DomainName> open = new HashSet<>(Set.of(name));
    List<Found> result = new ArrayList<>();
    search(
        () -> named(earlier(), open),
        found -> {
          if (!open.isEmpty() && isSought.test(found)) {
            result.add(found);
            open.clear();
          }
        },
        gap -> {
          if (open.remove(name)) {
            atGap.accept(gap);
          }
        });
    return result.stream().findFirst();
  }

  private ReadJournalRequest.Builder later() {
    return ReadJournalRequest.newBuilder().setSince(TimeMessages.message(time.plusNanos(1)));
  }

  private ReadJournalRequest.Builder earlier() {
    return ReadJournalRequest.newBuilder()
        .setUntil(TimeMessages.message(time))
        .setNewestFirst(true);
  }

  private static Optional<ReadJournalRequest.Builder> named(
      ReadJournalRequest.Builder request, Set<DomainName> names) {
    names.forEach(it -> request.addNames(it.toString()));
    return names.isEmpty() ? Optional.empty() : Optional.of(request);
  }

  /// @param requests returns the conditions for each page, or nothing to end the search
  private void search(
      Supplier<Optional<ReadJournalRequest.Builder>> requests,
      Consumer<Found> changes,
      Consumer<JournalGap> atGap) {
    long from = 0;
    for (var next = requests.get(); next.isPresent(); next = requests.get()) {
      ReadJournalRequest.Builder request = next.get().setChangesOnly(true);
      boolean isBackwards = request.getNewestFirst();
      ReadJournalResponse page =
          journal.page(
              state,
              (isBackwards ? request.setBeforeSequence(from) : request.setAfterSequence(from))
                  .build());
      JournalOrder.forEach(page, isBackwards, entry -> visit(entry, changes), atGap);
      from = page.getContinueFrom();
      if (from == 0) {
        return;
      }
    }
  }

  private static void visit(AuditEntry entry, Consumer<Found> changes) {
    for (JournalChange change : entry.getChangesList()) {
      change
          .getNamesList()
          .forEach(it -> changes.accept(new Found(DomainName.ofEndpoint(it), entry, change)));
    }
  }
}
