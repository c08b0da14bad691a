package dev.holdfast.agents.planner;

import dev.holdfast.agents.planfile.PlannedContents;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// What the store has for the endpoints of plan files: live, or in a sealed plan that is newer than
/// what is live. A plan names the endpoints whose contents differ from this, and no others.
///
/// An endpoint that a plan leaves out keeps its generation. A plan that is still being written
/// could therefore bring older contents there later, if its generation is greater than the
/// endpoint's. So an endpoint is left out only if it has a greater generation than every older plan
/// that is not sealed yet (`Differences.tla`).
final class StoredEndpoints {

  private record Stored(long generation, RecordSets contents) {}

  private final Map<DomainName, Stored> endpoints = new HashMap<>();

  private long newest;

  /// The endpoints for which a sealed plan is not known to be live yet, by its generation.
  private final NavigableMap<Long, Set<DomainName>> waiting = new TreeMap<>();

  /// The endpoints that others have changed since they were last compared with the files.
  private final Set<DomainName> changed = new HashSet<>();

  /// Whether this is new, and differs from what was there.
  boolean isChangedBy(StoredContents one) {
    Stored known = endpoints.get(one.owner());
    return known != null
        && one.generation() > known.generation()
        && !one.contents().equals(known.contents());
  }

  /// Takes in what has become live or was planned.
  void add(List<StoredContents> news) {
    for (StoredContents one : news) {
      Stored known = endpoints.get(one.owner());
      boolean isNewer = known == null || one.generation() > known.generation();
      if (isNewer || replaces(one, known)) {
        put(one.owner(), one.generation(), one.contents());
        if (known == null || !known.contents().equals(one.contents())) {
          changed.add(one.owner());
        }
      }
      if (one.isLive()) {
        waiting
            .headMap(one.generation(), true)
            .values()
            .forEach(owners -> owners.remove(one.owner()));
      } else if (isNewer) {
        waiting.computeIfAbsent(one.generation(), _ -> new HashSet<>()).add(one.owner());
      }
    }
    waiting.values().removeIf(Set::isEmpty);
  }

  /// Live generations decrease only if a zone is deleted. Plans from before then never go live.
  private boolean replaces(StoredContents news, Stored known) {
    return news.isLive() && (news.contents().isEmpty() || !waits(news.owner(), known));
  }

  private boolean waits(DomainName owner, Stored known) {
    return waiting.getOrDefault(known.generation(), Set.of()).contains(owner);
  }

  private void put(DomainName owner, long generation, RecordSets contents) {
    endpoints.put(owner, new Stored(generation, contents));
    newest = Math.max(newest, generation);
  }

  /// From here on it is not known what the endpoint has.
  void remove(DomainName owner) {
    endpoints.remove(owner);
  }

  /// Takes in a plan of this planner.
  void addPlan(long generation, PlannedContents plan) {
    plan.endpoints().forEach((owner, contents) -> put(owner, generation, contents));
    waiting.computeIfAbsent(generation, _ -> new HashSet<>()).addAll(plan.endpoints().keySet());
    changed.removeAll(plan.endpoints().keySet());
  }

  /// The plans that are not known to be live at all their endpoints.
  Collection<Long> waitingPlans() {
    return List.copyOf(waiting.keySet());
  }

  /// Forgets a plan whose contents were deleted. It may have become live everywhere before.
  ///
  /// @return the endpoints of which it is not known what they have
  Set<DomainName> forget(long generation) {
    Set<DomainName> unknown = new HashSet<>();
    for (DomainName owner : waiting.getOrDefault(generation, Set.of())) {
      if (generation(owner) == generation) {
        unknown.add(owner);
      }
    }
    waiting.remove(generation);
    unknown.forEach(endpoints::remove);
    changed.addAll(unknown);
    return unknown;
  }

  /// The endpoints that others have changed.
  Set<DomainName> changed() {
    return changed;
  }

  /// The endpoints are as in the files, or named in a plan.
  void compared() {
    changed.clear();
  }

  void compareAgain(Set<DomainName> owners) {
    changed.addAll(owners);
  }

  /// Those of `owners` that a plan with this generation could still change.
  Set<DomainName> within(Collection<DomainName> owners, long generation) {
    Set<DomainName> within = new HashSet<>();
    for (DomainName owner : owners) {
      Stored stored = endpoints.get(owner);
      if (stored == null || stored.generation() < generation) {
        within.add(owner);
      }
    }
    return within;
  }

  /// The greatest generation of all.
  long newest() {
    return newest;
  }

  long generation(DomainName owner) {
    Stored stored = endpoints.get(owner);
    return stored == null ? 0 : stored.generation();
  }

  /// Whether the endpoint has what `wanted` says of it, beside record sets that stay as they are.
  boolean has(DomainName owner, PlannedContents wanted) {
    Stored stored = endpoints.get(owner);
    if (stored == null) {
      return false;
    }
    RecordSets planned = wanted.endpoints().get(owner);
    Collection<RecordType> kept = wanted.kept().get(owner);
    if (kept == null) {
      return stored.contents().equals(planned);
    }
    List<RecordSet> others =
        stored.contents().asList().stream()
            .filter(set -> planned.has(set.type()) || !kept.contains(set.type()))
            .toList();
    return others.equals(planned.asList());
  }
}
