package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.single.RunContext;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What is true outside the store: the time, the backends, what planners have found at them, and
/// the orders of the operator that the store has accepted.
final class World extends RunContext<Situation> {

  /// The constants are in the order of their strength.
  enum Drained {
    NO,
    YES,
    FORCED
  }

  private record Order<C>(C command, Instant until) {}

  private static final int FOLLOWERS_EVERY = 11;

  private final Namespace namespace;
  private final SortedSet<String> dead = new TreeSet<>();
  private final Map<String, Set<String>> unreachable = new HashMap<>();
  private final Reports reports;
  private final Ballots ballots;
  private final Set<Grant> grants = new HashSet<>();
  private final SortedMap<Long, Order<Command.Drain>> drains = new TreeMap<>();
  private final Map<Long, Order<Command.GrantOverride>> overrides = new TreeMap<>();
  private final List<Command.Held> freezes = new ArrayList<>();
  private final Map<DomainName, GuardSettings> guards = new HashMap<>();
  private final Map<DomainName, List<Integer>> stages = new HashMap<>();

  private int cdnSite = 3;
  private boolean hasAccessControl;

  World(Namespace namespace, long seed, boolean isLogged) {
    super(
        new RunContext.Sampling<>(
            Situation.SNAPSHOT_COPY, Situation.FOLLOWERS_COMPARED, FOLLOWERS_EVERY),
        seed,
        isLogged);
    this.reports = new Reports(timeline());
    this.ballots = new Ballots(reports);
    this.namespace = namespace;
  }

  Namespace namespace() {
    return namespace;
  }

  /// The addresses and names whose servers are down. The caller may change the set.
  SortedSet<String> dead() {
    return dead;
  }

  void moveCdn(int site) {
    cdnSite = site;
  }

  /// The addresses that a client can get for a name, after all CNAMEs.
  SortedSet<String> resolve(View view, String name, RecordType family, Stated.Client client) {
    if (name.equals(Catalogue.CDN)) {
      return new TreeSet<>(Catalogue.servers(family, cdnSite, family.equals(RecordType.A) ? 2 : 0));
    }
    View.Name source = view.source(DomainName.of(name));
    SortedSet<String> addresses = new TreeSet<>(source.answer(family, client));
    source
        .answer(RecordType.CNAME, client)
        .forEach(target -> addresses.addAll(resolve(view, target, family, client)));
    return addresses;
  }

  /// The backends whose checks fail at this caller's planner although they may work. The set may be
  /// changed.
  Set<String> unreachable(String caller) {
    return unreachable.computeIfAbsent(caller, _ -> new HashSet<>());
  }

  /// The result that this caller's planner gets at this moment.
  BackendResult seenBy(String caller, Probe probe, View view) {
    BackendResult truth = truth(probe, view);
    return unreachable(caller).contains(probe.value())
        ? new BackendResult(true, truth.addresses())
        : truth;
  }

  /// The true state of a backend. A lookup never fails.
  BackendResult truth(Probe probe, View view) {
    boolean isDown =
        !probe.isLookup()
            && (dead.contains(probe.value()) || probe.path().equals(Catalogue.MISSPELT_PATH));
    if (!probe.isOfName()) {
      return isDown ? BackendResult.DOWN : BackendResult.UP;
    }
    RecordType family =
        probe.path().equals(RecordType.AAAA.toString()) ? RecordType.AAAA : RecordType.A;
    return new BackendResult(isDown, resolve(view, probe.value(), family, Stated.Client.ELSEWHERE));
  }

  Reports reports() {
    return reports;
  }

  Ballots ballots() {
    return ballots;
  }

  boolean isFoundDown(DomainName owner, Probe probe) {
    return ballots.verdict(owner, probe).filter(BackendResult::isDown).isPresent();
  }

  /// Whether a value has been found dead by the check of this name, or by that of its ALIAS's
  /// target.
  boolean isFoundDown(View view, View.Name name, RecordType type, String value) {
    Stated stated = name.wanted().get(type);
    return stated instanceof Stated.Alias(String target, _)
        ? isFoundDownAt(view, target, type, value)
        : stated instanceof Stated.Pooled record
            && record.members().contains(value)
            && isFoundDown(name.owner(), record.probe(value));
  }

  /// Whether a check on the way from `target` to an address has found that way dead.
  boolean isFoundDownAt(View view, String target, RecordType family, String address) {
    if (view.leavesStore(target)) {
      return false;
    }
    View.Name source = view.source(DomainName.of(target));
    return isFoundDown(view, source, family, address)
        || source.answer(RecordType.CNAME).stream()
            .anyMatch(next ->
                isFoundDownAt(view, next, family, address)
                    || isFoundDown(view, source, RecordType.CNAME, next)
                        && resolve(view, next, family, Stated.Client.ELSEWHERE).contains(address));
  }

  /// How strongly a value of a pool is drained. The target of a CNAME is drained if all its
  /// addresses are.
  Drained drained(View view, DomainName owner, Probe probe) {
    if (drains.isEmpty() || !probe.isOfName()) {
      return drained(owner, probe.value());
    }
    SortedSet<String> addresses =
        probe.value().equals(Catalogue.CDN)
            ? ballots.verdict(owner, probe).orElse(BackendResult.UP).addresses()
            : view.at(DomainName.of(probe.value())).addresses();
    return addresses.stream()
        .map(it -> drained(owner, it))
        .min(Comparator.naturalOrder())
        .orElse(Drained.NO);
  }

  Drained drained(DomainName owner, String address) {
    Drained found = Drained.NO;
    for (Order<Command.Drain> drain : drains.values()) {
      if (found != Drained.FORCED
          && now().isBefore(drain.until)
          && covers(drain.command, owner, address)) {
        found = drain.command.isForced() ? Drained.FORCED : Drained.YES;
      }
    }
    return found;
  }

  void follow(Command command, Outcome outcome) {
    if (outcome instanceof Outcome.Refused) {
      return;
    }
    if (command instanceof Command.Drain drain) {
      drains.put(
          ((Outcome.Drained) outcome).drain(),
          new Order<>(drain, drain.validFor().map(now()::plus).orElse(Instant.MAX)));
    } else if (command instanceof Command.Undrain undrain) {
      drains.remove(undrain.drain());
    } else if (command instanceof Command.GrantOverride grant) {
      overrides.put(
          ((Outcome.OverrideGranted) outcome).override(),
          new Order<>(
              grant,
              grant.validFor().equals(Limits.WITHOUT_END)
                  ? Instant.MAX
                  : now().plus(grant.validFor())));
    } else if (command instanceof Command.GrantRole(Grant grant)) {
      grants.add(grant);
    } else if (command instanceof Command.RevokeRole(Grant grant)) {
      grants.remove(grant);
    } else if (command instanceof Command.EnableAccess) {
      hasAccessControl = true;
    } else if (command instanceof Command.Freeze freeze) {
      freezes.add(freeze.held());
    } else if (command instanceof Command.Unfreeze unfreeze) {
      freezes.removeIf(unfreeze.held()::equals);
    } else if (command instanceof Command.SetGuards set) {
      guards.put(set.zone(), set.settings());
    } else if (command instanceof Command.SetRollOutPolicy set) {
      stages.put(set.zone(), set.policy().orElseThrow().percents());
    }
  }

  /// A restore ends all overrides but the permissions to fail closed. It also drops the reports,
  /// unless there is no health state.
  void restored() {
    if (Catalogue.ZONES.stream().anyMatch(zone -> !ballots.at(zone).isEmpty())) {
      reports.clear();
    }
    overrides.values().removeIf(it -> !it.command.rules().contains(Guards.FAIL_CLOSED));
  }

  static Grant plannerRole(String caller, Scope scope) {
    return new Grant(new Principal(caller), Role.PLANNER, scope);
  }

  boolean hasRole(String caller, Scope scope) {
    return !hasAccessControl || grants.contains(plannerRole(caller, scope));
  }

  boolean mayPlan(String caller, DomainName zone) {
    return hasRole(caller, Scope.STORE) || hasRole(caller, new Scope.OneZone(zone));
  }

  List<DomainName> zonesOf(Principal planner) {
    return Catalogue.ZONES.stream().filter(zone -> mayPlan(planner.name(), zone)).toList();
  }

  /// The operator grants this permission at an apex, or at names that have none below them.
  boolean mayFailClosed(DomainName owner) {
    return hasOverride(Guards.FAIL_CLOSED, owner)
        || hasOverride(Guards.FAIL_CLOSED, Catalogue.zoneOf(owner));
  }

  List<Long> drains() {
    return List.copyOf(drains.keySet());
  }

  /// The operator drains only networks of whole bytes, in one zone or in the whole store.
  boolean covers(Command.Drain drain, DomainName owner, String address) {
    if (drain.scopes().getFirst() instanceof Scope.OneZone(DomainName zone)
        && !Catalogue.isIn(owner, zone)) {
      return false;
    }
    Rdata bytes = Catalogue.bytes(address);
    for (Network network : drain.networks()) {
      int length = network.prefixBits() / Byte.SIZE;
      if (bytes.length() == network.base().length()
          && Arrays.equals(bytes.toBytes(), 0, length, network.base().toBytes(), 0, length)) {
        return true;
      }
    }
    return false;
  }

  boolean hasOverride(String rule, DomainName name) {
    return overrides.keySet().stream().anyMatch(id -> lifts(id, rule, name));
  }

  /// Whether the operator has granted this override for a rule and a name, and it has not expired.
  boolean lifts(long override, String rule, DomainName name) {
    Order<Command.GrantOverride> grant = overrides.get(override);
    return now().isBefore(grant.until)
        && grant.command.rules().contains(rule)
        && grant.command.endpoints().contains(name);
  }

  boolean isForOnePlan(long override) {
    return overrides.get(override).command.plan() != 0;
  }

  List<Command.Held> freezes() {
    return List.copyOf(freezes);
  }

  boolean isFrozen(DomainName owner) {
    return !freezes.isEmpty()
        && (freezes.contains(new Command.Held.WholeZone(Catalogue.zoneOf(owner)))
            || freezes.contains(new Command.Held.Endpoints(List.of(owner))));
  }

  GuardSettings guards(DomainName owner) {
    return guards.getOrDefault(Catalogue.zoneOf(owner), GuardSettings.NONE);
  }

  /// The shares of a zone's stages in percent; none if it has no rollout policy.
  List<Integer> stages(DomainName zone) {
    return stages.getOrDefault(zone, List.of());
  }
}
