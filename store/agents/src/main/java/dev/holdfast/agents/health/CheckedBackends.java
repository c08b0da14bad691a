package dev.holdfast.agents.health;

import dev.holdfast.agents.health.HealthChecks.Result;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.v1.AgreedBackend;
import dev.holdfast.v1.AgreedHealth;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.ReportBackendsResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The backends of one planner: the pools that need each, the results that the store does not have
/// yet, and the agreed results. Backends are kept under their [ReportedHealth#name].
///
/// It makes no calls and is not thread-safe.
final class CheckedBackends {

  /// A quarter of the request limit, so that a part delays other writes only briefly.
  private static final int PART_OCTETS = 256 << 10;

  /// The backends that fill a part if their texts are of a usual length.
  static final int PART_BACKENDS = 2_500;

  private final HealthChecks checks;
  private final Map<String, Backend> backends = new HashMap<>();
  private SortedTable<DomainName, List<PooledRecordSet>> pools = SortedTable.empty();
  private int withoutResult;

  // What the store does not have yet, in the order in which it is sent: backends that went down or
  // came up, new backends that are down, and all other changes. A name without a backend is
  // removed.
  private final Set<String> urgent = new LinkedHashSet<>();
  private final Set<String> newlyDown = new LinkedHashSet<>();
  private final Set<String> others = new LinkedHashSet<>();

  private SortedTable<String, Agreed> agreed = SortedTable.empty();
  private Set<DomainName> changedOwners = new HashSet<>();

  /// Backends about which most planners report something else than this one.
  private final Set<String> outvoted = new HashSet<>();

  /// While the store lists the whole report: the backends that it should have and has not listed.
  private Set<String> unlisted = new HashSet<>();

  /// Checks that an earlier run of this planner has left in its report.
  private final Set<String> leftOver = new HashSet<>();

  private boolean hasReadReport;

  /// Whether the planner's own results count as the agreed ones.
  private boolean isAlone;

  private static final class Backend {
    final HealthCheck check;
    final String name;

    /// The record sets of each endpoint that needs this check.
    final TreeMap<DomainName, List<PooledRecordSet>> users = new TreeMap<>();

    List<String> poolNames = List.of();
    Optional<Result> own = Optional.empty();

    Backend(HealthCheck check, String name) {
      this.check = check;
      this.name = name;
    }
  }

  /// @param addresses see [HealthResults#addresses]
  private record Agreed(boolean isDown, int weight, Optional<List<Rdata>> addresses) {
    static final Agreed UP = new Agreed(false, 0, Optional.empty());
    static final Agreed DOWN = new Agreed(true, 0, Optional.empty());

    static Agreed of(boolean isDown, int weight) {
      return weight > 0 ? new Agreed(isDown, weight, Optional.empty()) : isDown ? DOWN : UP;
    }

    /// The weight of a lookup is a checksum of its addresses, and the store returns that of the
    /// first planner by name that has one. So only planners with the addresses of that planner
    /// publish.
    Agreed with(Optional<Result> own) {
      Optional<List<Rdata>> found =
          own.filter(it -> it.weight() == weight).flatMap(Result::addresses);
      return found.equals(addresses) ? this : new Agreed(isDown, weight, found);
    }
  }

  private record Results(SortedTable<String, Agreed> byName) implements HealthResults {
    @Override
    public boolean isKnown(HealthCheck check) {
      return byName.containsKey(ReportedHealth.name(check));
    }

    @Override
    public boolean isDown(HealthCheck check) {
      return byName.getOrDefault(ReportedHealth.name(check), Agreed.UP).isDown();
    }

    @Override
    public OptionalInt weight(HealthCheck check) {
      int weight = byName.getOrDefault(ReportedHealth.name(check), Agreed.UP).weight();
      return weight > 0 ? OptionalInt.of(weight) : OptionalInt.empty();
    }

    @Override
    public Optional<List<Rdata>> addresses(HealthCheck lookup) {
      return byName.getOrDefault(ReportedHealth.name(lookup), Agreed.UP).addresses();
    }
  }

  private Results results = new Results(agreed);

  /// Changes of the report that fit one request.
  record Part(List<BackendReport> backends, List<String> removed) {}

  CheckedBackends(HealthChecks checks) {
    this.checks = checks;
  }

  /// Starts and stops checks as these pools require.
  void check(SortedTable<DomainName, List<PooledRecordSet>> next) {
    Set<Backend> touched = new LinkedHashSet<>();
    List<HealthCheck> added = new ArrayList<>();
    pools.differences(
        next,
        (owner, was, is) -> {
          for (HealthCheck check : checksOf(was)) {
            Backend backend = backends.get(ReportedHealth.name(check));
            backend.users.remove(owner);
            touched.add(backend);
          }
          for (HealthCheck check : checksOf(is)) {
            Backend backend =
                backends.computeIfAbsent(
                    ReportedHealth.name(check),
                    name -> {
                      added.add(check);
                      return new Backend(check, name);
                    });
            backend.users.put(owner, is.orElseThrow());
            touched.add(backend);
          }
        });
    pools = next;
    withoutResult += added.size();
    for (Backend backend : touched) {
      if (backend.users.isEmpty()) {
        remove(backend);
      } else {
        namePools(backend);
      }
    }
    checks.start(added);
    for (Backend backend : touched) {
      if (!backend.users.isEmpty()) {
        checks.name(backend.check, source(backend));
      }
    }
  }

  private static Set<HealthCheck> checksOf(Optional<List<PooledRecordSet>> sets) {
    Set<HealthCheck> all = new HashSet<>();
    sets.orElse(List.of()).forEach(set -> all.addAll(set.checks()));
    return all;
  }

  private void remove(Backend backend) {
    checks.stop(backend.check);
    backends.remove(backend.name);
    withoutResult -= backend.own.isEmpty() ? 1 : 0;
    agreed = agreed.minus(backend.name);
    outvoted.remove(backend.name);
    unqueue(backend.name);
    others.add(backend.name);
  }

  private void namePools(Backend backend) {
    SortedSet<String> names = new TreeSet<>();
    for (List<PooledRecordSet> sets : backend.users.values()) {
      if (names.size() >= Limits.POOLS_OF_BACKEND) {
        break;
      }
      for (PooledRecordSet set : sets) {
        for (Pool pool : set.allPools()) {
          if (has(pool, backend.check)) {
            String name =
                set.owner()
                    + " "
                    + (AliasRecord.is(set) ? "ALIAS" : set.lastResort().type())
                    + " "
                    + pool.name();
            names.add(shortened(name, Limits.POOL_NAME));
          }
        }
      }
    }
    List<String> first = names.stream().limit(Limits.POOLS_OF_BACKEND).toList();
    if (!first.equals(backend.poolNames)) {
      backend.poolNames = first;
      if (backend.own.isPresent()) {
        queue(backend.name, others);
      }
    }
  }

  private static boolean has(Pool pool, HealthCheck check) {
    return pool.members().stream().anyMatch(member -> member.check().equals(check));
  }

  private static String source(Backend backend) {
    return backend.users.firstEntry().getValue().stream()
        .filter(set -> set.allPools().stream().anyMatch(pool -> has(pool, backend.check)))
        .findFirst()
        .orElseThrow()
        .source();
  }

  private static String shortened(String text, int most) {
    char[] line = text.substring(0, Math.min(text.length(), most)).toCharArray();
    for (int i = 0; i < line.length; i++) {
      line[i] = Character.isISOControl(line[i]) ? ' ' : line[i];
    }
    return new String(line);
  }

  /// Takes the current result of a check.
  void update(HealthCheck check) {
    Backend backend = backends.get(ReportedHealth.name(check));
    Optional<Result> result = checks.result(check);
    if (backend == null || result.isEmpty()) {
      return;
    }
    boolean isDown = result.get().isDown();
    Optional<Boolean> wasDown =
        backend
            .own
            .map(Result::isDown)
            .or(() -> Optional.ofNullable(agreed.get(backend.name)).map(Agreed::isDown));
    withoutResult -= backend.own.isEmpty() ? 1 : 0;
    backend.own = result;
    if (wasDown.isPresent() && wasDown.get() != isDown) {
      queue(backend.name, urgent);
    } else {
      queue(backend.name, isDown ? newlyDown : others);
    }
    if (isAlone) {
      agreeWithOwn(backend);
    } else if (agreed.containsKey(backend.name)) {
      setAgreed(backend, agreed.get(backend.name));
    }
  }

  /// A backend never moves to a later queue.
  private void queue(String name, Set<String> wanted) {
    if (!wanted.contains(name)
        && !urgent.contains(name)
        && (wanted == urgent || !newlyDown.contains(name))) {
      unqueue(name);
      wanted.add(name);
    }
  }

  private void unqueue(String name) {
    urgent.remove(name);
    newlyDown.remove(name);
    others.remove(name);
  }

  int size() {
    return backends.size();
  }

  int unsent() {
    return urgent.size() + newlyDown.size() + others.size();
  }

  boolean hasUrgent() {
    return !urgent.isEmpty();
  }

  boolean hasAllResults() {
    return withoutResult == 0;
  }

  /// Whether first results wait to be sent, and no more are to come that could join them.
  boolean hasLastFirstResults() {
    return hasAllResults() && agreed.size() < backends.size();
  }

  boolean isOutvoted() {
    return !outvoted.isEmpty();
  }

  /// The changes to send next. They stay in their queues until they are [#sent].
  ///
  /// @param urgentOnly leaves out all that no fail-over waits for
  Part nextPart(boolean urgentOnly) {
    Part part = new Part(new ArrayList<>(), new ArrayList<>());
    int octets = 0;
    int count = 0;
    for (Set<String> queue : urgentOnly ? List.of(urgent) : List.of(urgent, newlyDown, others)) {
      for (String name : queue) {
        if (octets >= PART_OCTETS || count++ == PART_BACKENDS) {
          return part;
        }
        Optional<BackendReport> report = report(name);
        if (report.isPresent()) {
          part.backends().add(report.get());
          octets += report.get().getSerializedSize();
        } else {
          part.removed().add(name);
          octets += name.getBytes(StandardCharsets.UTF_8).length;
        }
      }
    }
    return part;
  }

  /// All results, and the removals that a report of them would carry out.
  Part whole() {
    return new Part(
        backends.keySet().stream().map(this::report).flatMap(Optional::stream).toList(),
        others.stream().filter(name -> report(name).isEmpty()).toList());
  }

  private Optional<BackendReport> report(String name) {
    Backend backend = backends.get(name);
    return backend == null
        ? Optional.empty()
        : backend.own.map(own ->
            BackendReport.newBuilder()
                .setCheck(name)
                .setProblem(shortened(own.problem(), Limits.PROBLEM))
                .setWeight(own.weight())
                .addAllPools(backend.poolNames)
                .build());
  }

  /// The store has this part. What has changed again during the call stays in its queue.
  void sent(Part part) {
    for (BackendReport sent : part.backends()) {
      if (report(sent.getCheck()).equals(Optional.of(sent))) {
        unqueue(sent.getCheck());
      }
    }
    part.removed().stream().filter(name -> report(name).isEmpty()).forEach(this::unqueue);
  }

  /// Takes in changes of the agreed results. Own results that the store lacks or has otherwise are
  /// sent again: the report may have expired, or a delayed request may have overwritten them.
  void take(AgreedHealth changes) {
    if (changes.getFromStart()) {
      unlisted = new HashSet<>(backends.keySet());
    }
    for (AgreedBackend change : changes.getBackendsList()) {
      Backend backend = backends.get(change.getCheck());
      if (backend != null) {
        unlisted.remove(backend.name);
        agree(backend, Agreed.of(change.getDown(), change.getWeight()), change.getReportedDown());
        if (backend.own.filter(own -> own.isDown() != change.getReportedDown()).isPresent()) {
          queue(backend.name, urgent);
        }
      } else if (!hasReadReport) {
        leftOver.add(change.getCheck());
      }
    }
    changes.getRemovedList().forEach(this::sendAgain);
    if (!changes.getMore()) {
      unlisted.forEach(this::sendAgain);
      unlisted = new HashSet<>();
      hasReadReport = true;
    }
  }

  private void sendAgain(String name) {
    Backend backend = backends.get(name);
    if (backend != null && backend.own.isPresent()) {
      queue(name, backend.own.get().isDown() ? newlyDown : others);
    }
  }

  /// Takes in the response to a whole report.
  void take(Part whole, ReportBackendsResponse response) {
    Set<String> down = new HashSet<>(response.getDownList());
    for (BackendReport sent : whole.backends()) {
      Backend backend = backends.get(sent.getCheck());
      if (backend != null) {
        agree(
            backend,
            Agreed.of(down.contains(backend.name), response.getWeightsOrDefault(backend.name, 0)),
            !sent.getProblem().isEmpty());
      }
    }
  }

  /// Removes from the report what an earlier run has left there and this one does not check. This
  /// happens once, so that two planners with the same name do not keep removing each other's
  /// checks.
  void removeLeftOver() {
    if (hasReadReport) {
      leftOver.stream().filter(name -> !backends.containsKey(name)).forEach(others::add);
      leftOver.clear();
    }
  }

  boolean isAlone() {
    return isAlone;
  }

  /// Sets whether the planner's own results count as the agreed ones.
  void setAlone(boolean alone) {
    if (alone && !isAlone) {
      backends.values().forEach(this::agreeWithOwn);
    }
    isAlone = alone;
  }

  private void agreeWithOwn(Backend backend) {
    backend.own.ifPresent(
        own -> agree(backend, Agreed.of(own.isDown(), own.weight()), own.isDown()));
  }

  private void agree(Backend backend, Agreed result, boolean reportedDown) {
    if (result.isDown() == reportedDown) {
      outvoted.remove(backend.name);
    } else {
      outvoted.add(backend.name);
    }
    setAgreed(backend, result);
  }

  private void setAgreed(Backend backend, Agreed votes) {
    Agreed result = votes.with(backend.own);
    if (!result.equals(agreed.get(backend.name))) {
      agreed = agreed.plus(backend.name, result);
      changedOwners.addAll(backend.users.keySet());
    }
  }

  /// The agreed results; the same object while they are the same.
  HealthResults results() {
    if (results.byName() != agreed) {
      results = new Results(agreed);
    }
    return results;
  }

  boolean hasChangedOwners() {
    return !changedOwners.isEmpty();
  }

  /// The endpoints whose agreed results have changed since the last call.
  Set<DomainName> takeChangedOwners() {
    Set<DomainName> taken = changedOwners;
    changedOwners = new HashSet<>();
    return taken;
  }
}
