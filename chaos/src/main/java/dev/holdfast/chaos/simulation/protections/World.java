package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.engine.Timeline;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What is true outside the store: the time, the backends, what planners have found at them, and
/// the orders of the operator that the store has accepted.
final class World {

  /// What a check contacts.
  record Probe(String value, String path) {}

  private record Report(Instant until, Map<Probe, Boolean> isUp) {}

  private record Order<C>(C command, Instant until) {}

  private final Timeline timeline;
  private final SortedSet<String> dead = new TreeSet<>();
  private final Map<String, Report> reports = new TreeMap<>();
  private final SortedMap<Long, Order<Command.Drain>> drains = new TreeMap<>();
  private final Map<Long, Order<Command.GrantOverride>> overrides = new TreeMap<>();
  private final List<Command.Held> freezes = new ArrayList<>();
  private final Map<DomainName, GuardSettings> guards = new HashMap<>();
  private final Map<DomainName, List<Integer>> stages = new HashMap<>();

  private final Map<Situation, Long> counts = new EnumMap<>(Situation.class);
  private int cdnSite = 3;

  World(Timeline timeline) {
    this.timeline = timeline;
  }

  Instant now() {
    return timeline.now();
  }

  void pass(Duration time) {
    timeline.after(time.toMillis() * 1000, "time passes", () -> {});
    timeline.step();
  }

  void count(Situation situation) {
    counts.merge(situation, 1L, Long::sum);
  }

  Map<Situation, Long> counts() {
    return counts;
  }

  /// The addresses and names whose servers are down. The caller may change the set.
  SortedSet<String> dead() {
    return dead;
  }

  boolean passes(Probe probe) {
    return !dead.contains(probe.value) && !probe.path.equals(Catalogue.MISSPELT_PATH);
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

  void reported(String planner, Map<Probe, Boolean> isUp) {
    reports.put(planner, new Report(now().plus(Duration.ofMinutes(1)), isUp));
  }

  /// Whether a report of the last minute has this result.
  boolean isReported(Probe probe, boolean isUp) {
    Instant now = now();
    for (Report report : reports.values()) {
      if (now.isBefore(report.until) && Objects.equals(report.isUp.get(probe), isUp)) {
        return true;
      }
    }
    return false;
  }

  /// Whether the store has been sent the true result, and no other.
  boolean isKnown(Probe probe) {
    return isReported(probe, passes(probe)) && !isReported(probe, !passes(probe));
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
          new Order<>(grant, now().plus(grant.validFor())));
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

  List<Long> drains() {
    return List.copyOf(drains.keySet());
  }

  /// The drains in force that cover an address at a name.
  List<Command.Drain> drains(DomainName owner, String address) {
    List<Command.Drain> found = new ArrayList<>(0);
    for (Order<Command.Drain> drain : drains.values()) {
      if (now().isBefore(drain.until) && covers(drain.command, owner, address)) {
        found.add(drain.command);
      }
    }
    return found;
  }

  /// The operator drains only networks of whole bytes, in one zone or in the whole store.
  boolean covers(Command.Drain drain, DomainName owner, String address) {
    if (drain.scopes().getFirst() instanceof Scope.OneZone(DomainName zone)
        && !owner.isWithin(zone)) {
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

  /// The shares of a zone's stages in percent; none if it has no roll-out policy.
  List<Integer> stages(DomainName zone) {
    return stages.getOrDefault(zone, List.of());
  }
}
