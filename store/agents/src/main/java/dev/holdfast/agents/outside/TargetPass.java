package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Refusal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Compares one zone of a target with the store, and writes what differs.
public final class TargetPass {

  /// More than one round is needed only while others write too.
  static final int ROUNDS = 5;

  /// After this many rounds the whole zone is read again, in case the local copy is wrong.
  private static final int ROUNDS_WITH_COPY = 2;

  private static final String STILL_DIFFERS =
      "The zone still differs after %d tries.".formatted(ROUNDS);

  private final Target target;
  private final DomainName zone;
  private final boolean repair;
  private final boolean isAdoption;
  private final HoldfastClient client;
  private final StoreReader store;
  private final TargetReports reports;
  private final ReadBack readBack;
  private final SettledGenerations settled = new SettledGenerations(System::nanoTime);
  private final RefusedChanges refused = new RefusedChanges(System::nanoTime);
  private final Map<DomainName, TargetChange> waiting = new LinkedHashMap<>();

  /// The records on which target and store last agreed, by owner. With them, the guards let a large
  /// failover pass without a call for each name's history, and also in a zone that keeps none.
  private final Map<DomainName, RecordSets> seenLive = new HashMap<>();

  private Optional<TargetZone> copy = Optional.empty();

  /// How many turns in a row another writer has overtaken.
  private int overtakenTurns;

  /// @param repair whether records that were changed manually are put back; otherwise they stay
  ///   until the endpoint gets its next generation
  public TargetPass(HoldfastClient client, Target target, DomainName zone, boolean repair) {
    this(client, target, zone, repair, false);
  }

  /// The pass that ends an adoption. A person runs it, so it may use any override.
  static TargetPass ofAdoption(HoldfastClient client, Target target, DomainName zone) {
    return new TargetPass(client, target, zone, true, true);
  }

  private TargetPass(
      HoldfastClient client, Target target, DomainName zone, boolean repair, boolean isAdoption) {
    this.isAdoption = isAdoption;
    this.target = target;
    this.zone = zone;
    this.repair = repair;
    this.client = client;
    this.readBack = new ReadBack(target);
    this.store = new StoreReader(client, target, zone);
    this.reports = new TargetReports(client, target.name(), zone);
  }

  /// The result of a pass.
  ///
  /// @param written how many endpoints were written
  /// @param notices one line for each manual change, and for each reason why endpoints still differ
  public record Summary(int written, List<String> notices) {}

  /// @throws TargetException if the target does not answer, or the zone is not adopted
  void requireAdoption() {
    read(0);
  }

  /// Brings the target to what is live in the store.
  ///
  /// @throws TargetException if the target refuses or does not answer, or the zone is not adopted
  public Summary run() {
    copy = Optional.empty();
    return run(Optional.empty());
  }

  /// Like [#run()], but only for the endpoints that have changed in the store. Of the target, it
  /// reads only what has changed there.
  ///
  /// @param changed the endpoints by owner, as a watch has reported them
  public Summary run(Map<DomainName, LiveEndpoint> changed) {
    return run(Optional.of(changed));
  }

  private Summary run(Optional<Map<DomainName, LiveEndpoint>> changed) {
    Set<String> notices = new LinkedHashSet<>();
    SortedMap<DomainName, String> impossible = new TreeMap<>();
    int written = 0;
    for (int round = 0; round < ROUNDS; round++) {
      List<TargetChange> changes = compare(round, changed, notices, impossible);
      if (changes.isEmpty()) {
        return summary(written, notices, impossible);
      }
      Target.Result result = write(changes, notices);
      impossible.putAll(result.refused());
      written += result.written().size();
      if (!result.overtaken()) {
        return summary(written, notices, impossible);
      }
    }
    notices.add(STILL_DIFFERS);
    return summary(written, notices, impossible);
  }

  /// Returns the changes that are to be written, and claims their plans.
  private List<TargetChange> compare(
      int round,
      Optional<Map<DomainName, LiveEndpoint>> changed,
      Set<String> notices,
      SortedMap<DomainName, String> impossible) {
    TargetZone held = read(round);
    if (changed.isEmpty()) {
      reports.report(
          target.answersAtOnce()
              ? completeGenerations(held)
              : settled.of(held, target.underWay(zone)));
    }
    List<TargetChange> changes = changes(held, changed, notices);
    impossible.putAll(refused.of(changes));
    changes.removeIf(change -> impossible.containsKey(change.owner()));
    if (!changes.isEmpty()) {
      reports.claim(changes);
    }
    return changes;
  }

  private Map<DomainName, Long> completeGenerations(TargetZone held) {
    Map<DomainName, Long> generations = TargetReports.generations(held);
    generations.keySet().removeIf(owner -> readBack.notice(owner, held).isPresent());
    return generations;
  }

  /// `confirmed` without the changes that the target has not fully stored. Each of these gets a
  /// notice.
  private Target.Result verified(Target.Result confirmed, Set<String> notices) {
    TargetZone held = readBack.after(confirmed.written(), copy.orElseThrow());
    copy = Optional.of(held);
    List<TargetChange> stored = new ArrayList<>();
    for (TargetChange change : confirmed.written()) {
      readBack.notice(change.owner(), held).ifPresentOrElse(notices::add, () -> stored.add(change));
    }
    return new Target.Result(stored, confirmed.overtaken(), confirmed.refused());
  }

  private Target.Result write(List<TargetChange> changes, Set<String> notices) {
    Target.Result result = target.write(zone, changes);
    if (target.answersAtOnce() && !result.written().isEmpty()) {
      result = verified(result, notices);
      reports.report(result.written(), Optional.empty());
    }
    refused.add(changes, result.refused());
    result.written().forEach(one -> one.contents().ifPresent(next -> agreed(one.owner(), next)));
    return result;
  }

  private void agreed(DomainName owner, RecordSets contents) {
    if (contents.isEmpty()) {
      seenLive.remove(owner);
    } else {
      seenLive.put(owner, contents);
    }
  }

  /// Compares like [#run()], but leaves the changes in [#waiting] instead of writing them.
  ///
  /// @param changed the endpoints to compare; empty for the whole zone
  Summary queue(Optional<Map<DomainName, LiveEndpoint>> changed) {
    if (changed.isEmpty()) {
      copy = Optional.empty();
      waiting.clear();
    } else {
      changed.get().keySet().forEach(waiting::remove);
    }
    Set<String> notices = new LinkedHashSet<>();
    SortedMap<DomainName, String> impossible = new TreeMap<>();
    compare(0, changed, notices, impossible).forEach(change -> waiting.put(change.owner(), change));
    return summary(0, notices, impossible);
  }

  Collection<TargetChange> waiting() {
    return Collections.unmodifiableCollection(waiting.values());
  }

  /// Writes as many of these waiting changes as fit into one turn. If another writer was faster,
  /// the zone is compared again.
  ///
  /// After an exception, no changes wait any more, and the caller has to queue the whole zone.
  Summary writeTurn(List<TargetChange> preferred) {
    List<TargetChange> turn = target.turn(zone, preferred);
    Set<String> notices = new LinkedHashSet<>();
    Target.Result result;
    try {
      result = write(turn, notices);
    } catch (RuntimeException failure) {
      waiting.clear();
      throw failure;
    }
    turn.forEach(change -> waiting.remove(change.owner()));
    overtakenTurns = result.overtaken() ? overtakenTurns + 1 : 0;
    if (overtakenTurns == ROUNDS) {
      overtakenTurns = 0;
      waiting.clear();
      notices.add(STILL_DIFFERS);
    } else if (result.overtaken()) {
      notices.addAll(queue(Optional.empty()).notices());
    }
    return summary(result.written().size(), notices, new TreeMap<>(result.refused()));
  }

  /// Reports the changes that have reached all name servers meanwhile.
  ///
  /// @return whether others are still on their way
  boolean reportServed() {
    target
        .served(zone)
        .forEach(served -> reports.report(served.changes(), Optional.of(served.delay())));
    return !target.underWay(zone).isEmpty();
  }

  private TargetZone read(int round) {
    TargetZone held =
        copy.filter(_ -> round < ROUNDS_WITH_COPY)
            .map(target::refresh)
            .orElseGet(() -> target.read(zone));
    if (!held.isAdopted()) {
      throw TargetException.refused(
          target.toString(),
          zone,
          "it is not adopted. Compare and take it over with 'holdfast target adopt'.");
    }
    copy = Optional.of(held);
    return held.hasOwnMarkers() ? moveMarkers(held, round) : held;
  }

  /// Replaces the markers that an earlier release has written, which stops its enactors from
  /// writing.
  private TargetZone moveMarkers(TargetZone held, int round) {
    List<TargetChange> moves = new ArrayList<>();
    held.endpoints()
        .forEach((owner, one) -> {
          if (one.ownMarker().isPresent()) {
            moves.add(TargetChange.moveMarker(owner, one));
          }
        });
    Target.Result result = target.write(zone, moves);
    for (String cause : result.refused().values()) {
      throw TargetException.refused(target.toString(), zone, cause);
    }
    return round < ROUNDS ? read(round + 1) : held;
  }

  private static Summary summary(
      int written, Set<String> notices, SortedMap<DomainName, String> impossible) {
    notices.addAll(RefusedChanges.lines(impossible));
    return new Summary(written, List.copyOf(notices));
  }

  private List<TargetChange> changes(
      TargetZone held, Optional<Map<DomainName, LiveEndpoint>> changed, Set<String> notices) {
    TargetZone live =
        changed.map(sent -> store.readAfter(held, sent)).orElseGet(() -> store.readAfter(held));
    notices.addAll(held.unwritable(live));
    if (changed.isEmpty() && store.needsSignatures()) {
      notices.add(
          "The nodes sign %s, but this provider gets no signatures. Once the parent has a DS record, validating resolvers reject the provider's answers. "
                  .formatted(zone)
              + Advice.command(
                  "Make the server a secondary, or run 'holdfast zone sign %s --ignore-targets' if no such resolver asks it.",
                  zone));
    }
    live.endpoints()
        .forEach((owner, one) -> {
          if (one.contents().equals(held.at(owner).contents())) {
            agreed(owner, one.contents());
          }
        });
    List<Difference> differences =
        Difference.between(changed.map(Map::keySet).map(held::only).orElse(held), live);
    TargetGuard guard =
        isAdoption
            ? TargetGuard.ofPerson(client, store)
            : TargetGuard.ofEnactor(client, store, seenLive);
    Map<DomainName, Refusal> refusals = guard.refusals(held, differences);
    List<TargetChange> changes = new ArrayList<>();
    for (Difference difference : differences) {
      boolean edited =
          difference.kind() == Difference.Kind.EDITED
              && readBack.notice(difference.owner(), held).isEmpty();
      if (edited) {
        notices.add(edit(difference));
      }
      if (edited && !repair) {
        continue;
      }
      Refusal refusal = refusals.get(difference.owner());
      if (refusal == null) {
        changes.add(difference.change());
      } else {
        notices.add("Refused: " + refusal.getMessage());
      }
    }
    return changes;
  }

  private String edit(Difference difference) {
    return "%s was changed manually and %s. The provider held %s; the store has %s."
        .formatted(
            difference.owner(),
            repair ? "is repaired" : "stays so until its next generation",
            DnsRecords.text(difference.target().contents()),
            DnsRecords.text(difference.store().contents()));
  }
}
