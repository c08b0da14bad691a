package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Refusal;
import java.util.ArrayList;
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

  private final Target target;
  private final DomainName zone;
  private final boolean repair;
  private final boolean isAdoption;
  private final HoldfastClient client;
  private final StoreReader store;
  private final TargetReports reports;
  private final SettledGenerations settled = new SettledGenerations(System::nanoTime);
  private final RefusedChanges refused = new RefusedChanges(System::nanoTime);
  private Optional<TargetZone> copy = Optional.empty();

  /// @param repair whether records that were changed by hand are put back; otherwise they stay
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
    this.store = new StoreReader(client, target, zone);
    this.reports = new TargetReports(client, target.name(), zone);
  }

  /// The result of a pass.
  ///
  /// @param written how many endpoints were written
  /// @param notices one line for each edit by hand, and for each reason why endpoints still differ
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
      TargetZone held = read(round);
      if (changed.isEmpty()) {
        reports.report(
            target.answersAtOnce()
                ? TargetReports.generations(held)
                : settled.of(held, target.underWay(zone)));
      }
      List<TargetChange> changes = changes(held, changed, notices);
      impossible.putAll(refused.of(changes));
      changes.removeIf(change -> impossible.containsKey(change.owner()));
      if (changes.isEmpty()) {
        return summary(written, notices, impossible);
      }
      reports.claim(changes);
      Target.Result result = target.write(zone, changes);
      if (target.answersAtOnce()) {
        reports.report(result.written(), Optional.empty());
      }
      refused.add(changes, result.refused());
      impossible.putAll(result.refused());
      written += result.written().size();
      if (!result.overtaken()) {
        return summary(written, notices, impossible);
      }
    }
    notices.add("The zone still differs after %d tries.".formatted(ROUNDS));
    return summary(written, notices, impossible);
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
    List<Difference> differences =
        Difference.between(changed.map(Map::keySet).map(held::only).orElse(held), live);
    TargetGuard guard =
        isAdoption ? TargetGuard.ofPerson(client, store) : TargetGuard.ofEnactor(client, store);
    Map<DomainName, Refusal> refusals = guard.refusals(held, differences);
    List<TargetChange> changes = new ArrayList<>();
    for (Difference difference : differences) {
      boolean edited = difference.kind() == Difference.Kind.EDITED;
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
    return "%s was changed by hand and %s. The target held %s; the store has %s."
        .formatted(
            difference.owner(),
            repair ? "is repaired" : "stays so until its next generation",
            DnsRecords.text(difference.target().contents()),
            DnsRecords.text(difference.store().contents()));
  }
}
