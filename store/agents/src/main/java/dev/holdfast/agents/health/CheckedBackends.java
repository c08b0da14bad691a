package dev.holdfast.agents.health;

import dev.holdfast.agents.health.HealthChecks.Result;
import dev.holdfast.agents.health.PoolHealth.Checked;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.v1.AgreedBackend;
import dev.holdfast.v1.AgreedHealth;
import dev.holdfast.v1.BackendReport;
import dev.holdfast.v1.FoundAddresses;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The backends of one planner: the names that need each, and the results that the store does not
/// have yet. Backends are kept under their [HealthCheck#key].
///
/// It makes no calls and is not thread-safe.
final class CheckedBackends {

  /// A quarter of the request limit, so that a part delays other writes only briefly.
  private static final int PART_BYTES = 256 << 10;

  /// The backends that fill a part if their texts are of a usual length.
  static final int PART_BACKENDS = 2_500;

  private final HealthChecks checks;
  private final long mostChecks;
  private final Map<String, Backend> backends = new HashMap<>();
  private SortedTable<DomainName, List<Checked>> pools = SortedTable.empty();
  private final Set<Backend> failedLookups = new LinkedHashSet<>();
  private int withoutResult;
  private boolean hasFirstResults;

  /// The backends for which the report has no space.
  private final Set<Backend> unstarted = new LinkedHashSet<>();

  // The changes that the store does not have yet, in the order in which it is sent: backends that
  // went down or came up, removals (which make space), new backends that are down, and all other
  // changes.
  private final Set<String> urgent = new LinkedHashSet<>();
  private final Set<String> removed = new LinkedHashSet<>();
  private final Set<String> newlyDown = new LinkedHashSet<>();
  private final Set<String> others = new LinkedHashSet<>();

  /// While the store lists the whole report: the backends that it should have and has not listed.
  private Set<String> unlisted = new HashSet<>();

  /// Checks that an earlier run of this planner has left in its report.
  private final Set<String> leftOver = new HashSet<>();

  private boolean hasReadReport;

  private static final class Backend {
    final HealthCheck check;
    final String name;

    /// The routing policy of each endpoint that needs this check.
    final TreeMap<DomainName, Checked> users = new TreeMap<>();

    List<String> poolNames = List.of();
    Optional<Result> own = Optional.empty();

    /// The store's copy of this planner's result, which may be from an earlier run.
    Optional<Boolean> storedDown = Optional.empty();

    /// Whether the stored result has not counted, so that the next one may change the health state.
    boolean isUncounted;

    Backend(HealthCheck check, String name) {
      this.check = check;
      this.name = name;
    }
  }

  /// Changes of the report that fit one request.
  record Part(List<BackendReport> backends, List<String> removed) {}

  CheckedBackends(HealthChecks checks, long mostChecks) {
    this.mostChecks = mostChecks;
    this.checks = checks;
  }

  /// Starts and stops checks as these routing policies require.
  void check(SortedTable<DomainName, List<Checked>> next) {
    Set<Backend> touched = new LinkedHashSet<>();
    Map<Definition, List<Backend>> known = new IdentityHashMap<>();
    pools.differences(
        next,
        (owner, was, is) -> {
          for (Checked one : was.orElse(List.of())) {
            known
                .computeIfAbsent(one.definition(), it -> backendsOf(it, touched))
                .forEach(backend -> backend.users.remove(owner));
          }
          for (Checked one : is.orElse(List.of())) {
            known
                .computeIfAbsent(one.definition(), it -> backendsOf(it, touched))
                .forEach(backend -> backend.users.putIfAbsent(owner, one));
          }
        });
    pools = next;
    for (Backend backend : touched) {
      if (backend.users.isEmpty()) {
        remove(backend);
      } else {
        namePools(backend);
      }
    }
    List<Backend> started = unstarted.stream().limit(mostChecks - size()).toList();
    started.forEach(unstarted::remove);
    withoutResult += started.size();
    checks.start(started.stream().map(backend -> backend.check).toList(), this::sourceOf);
    for (Backend backend : touched) {
      if (!backend.users.isEmpty() && !unstarted.contains(backend)) {
        checks.name(backend.check, sourceOf(backend.check));
      }
    }
  }

  private String sourceOf(HealthCheck check) {
    return backends.get(check.key()).users.firstEntry().getValue().source();
  }

  private List<Backend> backendsOf(Definition definition, Set<Backend> touched) {
    List<Backend> found = new ArrayList<>();
    for (HealthCheck check : definition.checks()) {
      found.add(
          backends.computeIfAbsent(
              check.key(),
              name -> {
                Backend added = new Backend(check, name);
                unstarted.add(added);
                return added;
              }));
    }
    touched.addAll(found);
    return found;
  }

  private void remove(Backend backend) {
    backends.remove(backend.name);
    failedLookups.remove(backend);
    if (!unstarted.remove(backend)) {
      checks.stop(backend.check);
      withoutResult -= backend.own.isEmpty() ? 1 : 0;
      unqueue(backend.name);
      removed.add(backend.name);
    }
  }

  private void namePools(Backend backend) {
    SortedSet<String> names = new TreeSet<>();
    for (Map.Entry<DomainName, Checked> user : backend.users.entrySet()) {
      if (names.size() >= Limits.POOLS_OF_BACKEND) {
        break;
      }
      poolsWith(backend.check, user.getValue().definition())
          .forEach(pool -> names.add(shortened(user.getKey() + " " + pool, Limits.POOL_NAME)));
    }
    List<String> first = names.stream().limit(Limits.POOLS_OF_BACKEND).toList();
    if (!first.equals(backend.poolNames)) {
      backend.poolNames = first;
      if (backend.own.isPresent()) {
        queue(backend.name, others);
      }
    }
  }

  /// The pools of a routing policy that have this backend, each after its type.
  private static List<String> poolsWith(HealthCheck check, Definition definition) {
    return switch (check.target()) {
      case HealthCheck.Target.Lookup _ -> List.of("ALIAS target");
      case HealthCheck.Target.Address(InetAddress address) ->
          poolsWith(Rdata.of(address.getAddress()), definition);
      case HealthCheck.Target.Name(DomainName name) ->
          poolsWith(Rdata.of(name.toWire()), definition);
    };
  }

  private static List<String> poolsWith(Rdata value, Definition definition) {
    List<String> names = new ArrayList<>();
    for (PooledSet set : definition.pooled()) {
      for (Pool pool : set.allPools()) {
        if (pool.values().contains(value)) {
          names.add(set.type() + " " + pool.name());
        }
      }
    }
    return names;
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
    Backend backend = backends.get(check.key());
    Optional<Result> result = checks.result(check);
    if (backend == null) {
      return;
    }
    if (result.isEmpty()) {
      withdraw(backend);
      return;
    }
    boolean isDown = result.get().isDown();
    Optional<Boolean> wasDown = backend.own.map(Result::isDown).or(() -> backend.storedDown);
    withoutResult -= backend.own.isEmpty() ? 1 : 0;
    hasFirstResults |= backend.own.isEmpty();
    backend.own = result;
    if (isDown && check.target() instanceof HealthCheck.Target.Lookup) {
      failedLookups.add(backend);
    } else {
      failedLookups.remove(backend);
    }
    if ((isDown && backend.isUncounted) || (wasDown.isPresent() && wasDown.get() != isDown)) {
      queue(backend.name, urgent);
    } else {
      queue(backend.name, isDown ? newlyDown : others);
    }
  }

  /// Also removes a result that an earlier run of this planner has left in the report.
  private void withdraw(Backend backend) {
    withoutResult += backend.own.isPresent() ? 1 : 0;
    backend.own = Optional.empty();
    failedLookups.remove(backend);
    unqueue(backend.name);
    removed.add(backend.name);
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
    removed.remove(name);
    newlyDown.remove(name);
    others.remove(name);
  }

  /// The number of checks that run.
  int size() {
    return backends.size() - unstarted.size();
  }

  int unstarted() {
    return unstarted.size();
  }

  int unsent() {
    return urgent.size() + removed.size() + newlyDown.size() + others.size();
  }

  boolean hasUrgent() {
    return !urgent.isEmpty();
  }

  boolean hasAllResults() {
    return withoutResult == 0;
  }

  /// Whether first results wait to be sent, and no more are to come that could join them.
  boolean hasLastFirstResults() {
    return hasAllResults() && hasFirstResults;
  }

  /// The changes to send next. They stay in their queues until they are [#sent].
  Part nextPart() {
    return nextPart(_ -> true);
  }

  /// The next changes of checks that the stored report has, which therefore need no more space.
  Part nextPartOfStored() {
    return nextPart(name -> isStored(name) || removed.contains(name));
  }

  boolean hasUrgentOfStored() {
    return urgent.stream().anyMatch(this::isStored);
  }

  private boolean isStored(String name) {
    Backend backend = backends.get(name);
    return backend != null && backend.storedDown.isPresent();
  }

  private Part nextPart(Predicate<String> isWanted) {
    Part part = new Part(new ArrayList<>(), new ArrayList<>());
    int bytes = 0;
    int count = 0;
    for (Set<String> queue : List.of(urgent, removed, newlyDown, others)) {
      for (String name : queue) {
        if (!isWanted.test(name)) {
          continue;
        }
        if (bytes >= PART_BYTES || count++ == PART_BACKENDS) {
          return part;
        }
        Optional<BackendReport> report = report(name);
        if (report.isPresent()) {
          part.backends().add(report.get());
          bytes += report.get().getSerializedSize();
        } else {
          part.removed().add(name);
          bytes += name.getBytes(StandardCharsets.UTF_8).length;
        }
      }
    }
    return part;
  }

  /// All results, and the removals that a report of them would carry out.
  Part whole() {
    return new Part(
        backends.keySet().stream().map(this::report).flatMap(Optional::stream).toList(),
        List.copyOf(removed));
  }

  private Optional<BackendReport> report(String name) {
    Backend backend = backends.get(name);
    if (backend == null || backend.own.isEmpty()) {
      return Optional.empty();
    }
    Result own = backend.own.get();
    BackendReport.Builder report =
        BackendReport.newBuilder()
            .setCheck(name)
            .setProblem(shortened(own.problem(), Limits.PROBLEM))
            .setWeight(own.weight())
            .setCheckedAfter(own.checkedAfter())
            .setIsTentative(own.isTentative())
            .addAllPools(backend.poolNames);
    own.addresses()
        .ifPresent(found ->
            report.setFound(
                FoundAddresses.newBuilder()
                    .addAllAddresses(found.stream().map(Network::addressText).toList())));
    return Optional.of(report.build());
  }

  /// The store has this part. What has changed again during the call stays in its queue.
  void sent(Part part) {
    for (BackendReport sent : part.backends()) {
      if (report(sent.getCheck()).equals(Optional.of(sent))) {
        unqueue(sent.getCheck());
      }
    }
    part.removed().stream().filter(name -> report(name).isEmpty()).forEach(this::unqueue);
    hasFirstResults &= unsent() > 0;
  }

  /// Applies changes of the stored report. Own results that the store lacks or has otherwise are
  /// sent again: the report may have expired, or a delayed request may have overwritten them.
  /// Results that have not counted are checked again.
  void take(AgreedHealth changes) {
    if (changes.getFromStart()) {
      unlisted = new HashSet<>(backends.keySet());
    }
    for (AgreedBackend change : changes.getBackendsList()) {
      Backend backend = backends.get(change.getCheck());
      if (backend != null) {
        unlisted.remove(backend.name);
        take(backend, change);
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

  private void take(Backend backend, AgreedBackend stored) {
    backend.storedDown = Optional.of(stored.getReportedDown());
    backend.isUncounted = stored.getNotCounted();
    backend.own.ifPresent(own -> {
      if (own.isDown() != stored.getReportedDown()) {
        queue(backend.name, urgent);
      } else if (backend.isUncounted && !isQueued(backend.name)) {
        checks.confirm(backend.check, own);
      }
    });
  }

  private boolean isQueued(String name) {
    return urgent.contains(name) || newlyDown.contains(name) || others.contains(name);
  }

  private void sendAgain(String name) {
    Backend backend = backends.get(name);
    if (backend != null) {
      backend.storedDown = Optional.empty();
      backend.own.ifPresent(own -> queue(name, own.isDown() ? newlyDown : others));
    }
  }

  /// Removes from the report what an earlier run has left there and this one does not check. This
  /// happens once, so that two planners with the same name do not keep removing each other's
  /// checks.
  void removeLeftOver() {
    if (hasReadReport) {
      leftOver.stream().filter(name -> !backends.containsKey(name)).forEach(removed::add);
      leftOver.clear();
    }
  }

  /// See [PoolHealth#failedLookups].
  Map<DomainName, String> failedLookups() {
    Map<DomainName, String> byOwner = new HashMap<>();
    for (Backend lookup : failedLookups) {
      String text = "The %s fails: %s".formatted(lookup.check, lookup.own.orElseThrow().problem());
      lookup.users.keySet().forEach(owner -> byOwner.putIfAbsent(owner, text));
    }
    return byOwner;
  }
}
