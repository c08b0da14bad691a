package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Decides which endpoints of the plan files a plan has to name: those whose record sets differ
/// from what is live or in a sealed plan, and those where an older plan could still go live.
///
/// Only endpoints that have changed in the files or in the store are compared.
final class Differences {

  private final Proposals store;
  private final StoredEndpoints stored = new StoredEndpoints();

  /// The files with which all other endpoints were compared.
  private Optional<PlannedContents> compared = Optional.empty();

  /// The newest plan that could still bring other contents to endpoints with a smaller generation.
  private long unknown;

  /// The last generation for which the endpoints were compared.
  private long comparedFor;

  Differences(Proposals store) {
    this.store = store;
  }

  boolean isFirst() {
    return compared.isEmpty();
  }

  /// Takes in what has become live.
  ///
  /// @return whether a plan has changed an endpoint that is older than the last comparison. Nobody
  ///   has waited for it, so the files have to be compared again
  boolean update() {
    List<StoredContents> news =
        compared.map(files -> store.changes(files, false)).orElse(List.of());
    boolean isLate =
        news.stream().anyMatch(one -> one.generation() < comparedFor && stored.isChangedBy(one));
    stored.add(news);
    return isLate;
  }

  /// The endpoints that are to be compared for a plan.
  ///
  /// @param generation of the plan; 0 if it has not been drawn yet
  Set<DomainName> suspects(PlannedContents files, long generation) throws IOException {
    Set<DomainName> changed =
        compared.map(files::changesSince).orElseGet(() -> files.endpoints().keySet());
    // Nobody has followed what became of an endpoint while the files did not name it.
    compared.ifPresent(before ->
        changed.stream()
            .filter(owner -> !before.endpoints().containsKey(owner))
            .forEach(stored::remove));
    Proposals.OtherPlans others = store.otherPlans(files, () -> files.only(changed), generation);
    unknown = others.newestUnknown();
    comparedFor = Math.max(comparedFor, generation);
    stored.add(store.changes(files, true));
    stored.add(others.contents());
    for (long plan : stored.waitingPlans()) {
      if (!store.isSealed(plan)) {
        stored.add(store.live(stored.forget(plan)));
      }
    }
    Set<DomainName> suspects = new HashSet<>(stored.changed());
    suspects.removeIf(owner -> !files.endpoints().containsKey(owner));
    suspects.addAll(changed);
    if (unknown > 0) {
      suspects.addAll(stored.within(files.endpoints().keySet(), unknown));
    }
    return suspects;
  }

  /// The part of `wanted` that a plan has to name.
  ///
  /// @param undone endpoints that it has to name in any case
  PlannedContents of(PlannedContents wanted, Set<DomainName> undone) {
    return part(
        wanted,
        owner ->
            undone.contains(owner)
                || stored.generation(owner) < unknown
                || !stored.has(owner, wanted));
  }

  /// The part of `wanted` that differs from what plans have made live.
  PlannedContents sincePlans(PlannedContents wanted) {
    stored.add(store.changes(compared.orElse(wanted), true));
    return part(
        wanted, owner -> !stored.has(owner, wanted) && store.isPlan(stored.generation(owner)));
  }

  private static PlannedContents part(PlannedContents wanted, Predicate<DomainName> isNamed) {
    return wanted.only(wanted.endpoints().keySet().stream().filter(isNamed).toList());
  }

  /// The greatest generation at any endpoint.
  long newest() {
    return stored.newest();
  }

  /// All endpoints but these have what the files say. So the next comparison, for which a plan is
  /// already open, is short.
  void narrow(PlannedContents files, Set<DomainName> different) {
    settle(files);
    stored.compareAgain(different);
  }

  /// All endpoints have what these files say, or a plan names them.
  void settle(PlannedContents files) {
    compared = Optional.of(files);
    stored.compared();
  }

  void addPlan(long generation, PlannedContents plan) {
    stored.addPlan(generation, plan);
  }
}
