package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.guard.Guard;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.GuardedChange;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.Velocity;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.GuardSettingsMessages;
import dev.holdfast.mapping.OverrideAdvice;
import dev.holdfast.protocol.state.FixedTexts;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.GetHistoryRequest;
import dev.holdfast.v1.GuardsSet;
import dev.holdfast.v1.ListGuardsRequest;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Wanted;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The rules for changes at a target: no return to an older generation, and the guards against
/// losing records. The store has applied the guards only to changes of its own records. A target
/// can hold other records, after a manual change or before its adoption, so they are applied again
/// here.
final class TargetGuard {

  /// The guards that compare old and new records. The others look only at the new records, which
  /// the store has already checked.
  private static final List<Guard> OF_ENDPOINTS =
      List.of(new NeverEmpty(), new MinAddresses(), new MaxRemoval(), new Velocity());

  private final HoldfastClient client;
  private final StoreReader store;
  private final GuardLimits limits;

  private final boolean isEnactor;
  private final Map<DomainName, RecordSets> seenLive;

  /// The guard of a command that a person runs, which uses any override.
  static TargetGuard ofPerson(HoldfastClient client, StoreReader store) {
    return new TargetGuard(client, store, false, Map.of());
  }

  /// The guard of an enactor, which uses only the overrides that were granted for enactors.
  ///
  /// @param seenLive by owner, records that the enactor has seen live in the store
  static TargetGuard ofEnactor(
      HoldfastClient client, StoreReader store, Map<DomainName, RecordSets> seenLive) {
    return new TargetGuard(client, store, true, seenLive);
  }

  private TargetGuard(
      HoldfastClient client,
      StoreReader store,
      boolean isEnactor,
      Map<DomainName, RecordSets> seenLive) {
    this.seenLive = seenLive;
    this.isEnactor = isEnactor;
    this.client = client;
    this.store = store;
    this.limits = new GuardLimits(client, store.zone());
  }

  /// The refusals for those differences that must not be written, by owner.
  Map<DomainName, Refusal> refusals(TargetZone held, List<Difference> differences) {
    Map<DomainName, Refusal> refusals = new TreeMap<>();
    for (Difference difference : differences) {
      refusal(difference).ifPresent(refusal -> refusals.put(difference.owner(), refusal));
    }
    List<Difference> replaced =
        differences.stream()
            .filter(difference -> !refusals.containsKey(difference.owner()))
            .filter(difference -> !difference.target().contents().isEmpty())
            .filter(Difference::changesRecords)
            .toList();
    refusals.putAll(tooMany(held, replaced));
    return refusals;
  }

  private Optional<Refusal> refusal(Difference difference) {
    if (difference.kind() == Difference.Kind.AHEAD) {
      return Optional.of(ahead(difference));
    }
    DomainName owner = difference.owner();
    RecordSets held = difference.target().contents();
    RecordSets next = difference.store().contents();
    if (held.isEmpty() || held.equals(next)) {
      return Optional.empty();
    }
    GuardedChange change =
        new GuardedChange(limits.at(owner), held, next, reach(held), reach(next), 0);
    for (Guard guard : OF_ENDPOINTS) {
      Optional<Guard.Violation> violation = guard.judge(change);
      if (violation.isPresent() && !isOverridden(guard.rule(), owner)) {
        return wasLive(difference)
            ? Optional.empty()
            : Optional.of(refusal(guard.rule(), owner, owner, violation.get()));
      }
    }
    return Optional.empty();
  }

  /// Judges all changes together, by `max-endpoints-changed`.
  private Map<DomainName, Refusal> tooMany(TargetZone held, List<Difference> replaced) {
    DomainName zone = store.zone();
    if (replaced.size() <= 1 || limits.at(zone).maxEndpointsChangedPercent().isEmpty()) {
      return Map.of();
    }
    GuardSettings settings = limits.at(zone);
    int answering =
        (int) held.endpoints().values().stream().filter(one -> !one.contents().isEmpty()).count();
    if (MaxEndpointsChanged.judge(settings, replaced.size(), answering).isEmpty()) {
      return Map.of();
    }
    List<Difference> unjudged = replaced.stream().filter(one -> !wasLive(one)).toList();
    return MaxEndpointsChanged.judge(settings, unjudged.size(), answering)
        .filter(_ -> !isOverridden(MaxEndpointsChanged.RULE, zone))
        .map(violation -> {
          Map<DomainName, Refusal> refusals = new TreeMap<>();
          for (Difference one : unjudged) {
            Refusal refusal = refusal(MaxEndpointsChanged.RULE, one.owner(), zone, violation);
            refusals.put(one.owner(), refusal);
          }
          return refusals;
        })
        .orElseGet(TreeMap::new);
  }

  private static Refusal ahead(Difference difference) {
    long held = difference.target().generation();
    long live = difference.store().generation();
    return Refusal.newBuilder()
        .setRule("stale-generation")
        .setSubject(difference.owner().toString())
        .setLimit("a generation above " + held)
        .setFigure("generation " + live)
        .setOfferedGeneration(live)
        .setLiveGeneration(held)
        .setMessage(
            "%s is at generation %d at the provider, and generation %d of the store is older (stale-generation)"
                .formatted(difference.owner(), held, live))
        .build();
  }

  /// @param overrideScope where an override has to be granted
  private Refusal refusal(
      String rule, DomainName owner, DomainName overrideScope, Guard.Violation violation) {
    String message =
        "the change of %s at the provider would break %s (%s): %s. %s"
            .formatted(
                owner,
                rule,
                FixedTexts.limit(violation),
                FixedTexts.figure(violation),
                OverrideAdvice.forNames(
                    OverrideAdvice.needed(rule, overrideScope.toString()), isEnactor));
    return Refusal.newBuilder()
        .setRule(rule)
        .setSubject(owner.toString())
        .setLimit(FixedTexts.limit(violation))
        .setFigure(FixedTexts.figure(violation))
        .setMessage(message)
        .build();
  }

  private static ReachableAddresses reach(RecordSets contents) {
    return contents.has(RecordType.CNAME)
        ? ReachableAddresses.OUTSIDE
        : ReachableAddresses.direct(contents);
  }

  /// Whether the target's records were once live in the store. If so, the store has already applied
  /// the guards to each step from there to the current records. A forgotten name has no history,
  /// but its deletion has passed the guards too.
  private boolean wasLive(Difference difference) {
    DomainName owner = difference.owner();
    if (store.hasForgotten(owner) || difference.target().contents().equals(seenLive.get(owner))) {
      return true;
    }
    GetHistoryRequest request = GetHistoryRequest.newBuilder().setName(owner.toString()).build();
    List<LiveEndpoint> history = client.recordSets().history(request).getContentsList();
    RecordSets held = difference.target().contents();
    long written = difference.target().generation();
    // A history keeps only the last failovers, and the target may have an earlier one.
    boolean isDropped =
        written > 0 && history.stream().noneMatch(it -> it.getGeneration() == written);
    return history.stream()
        .anyMatch(earlier -> {
          RecordSets contents = store.contents(owner, earlier);
          return contents.equals(held)
              || isDropped
                  && isFailOver(
                      contents, held, DefinitionMessages.definition(earlier.getDefinition()));
        });
  }

  /// Whether a name with this routing policy can get from `answer` to `held` without an edit.
  private static boolean isFailOver(RecordSets answer, RecordSets held, Definition definition) {
    return new Wanted(answer, definition).isSameAs(new Wanted(held, definition))
        && definition.pooled().stream()
            .allMatch(set ->
                set.values()
                    .containsAll(held.find(set.type()).map(RecordSet::rdata).orElse(List.of())));
  }

  private boolean isOverridden(String rule, DomainName overrideScope) {
    long now = Instant.now().getEpochSecond();
    return client
        .overrides()
        .list()
        .filter(granted -> granted.getForEnactors() || !isEnactor)
        .anyMatch(granted ->
            granted.getExpiresAt().getSeconds() > now
                && granted.getRulesList().contains(rule)
                && granted.getEndpointsList().contains(overrideScope.toString()));
  }

  /// The guard settings of a zone in the store, reduced to those that apply to a target's records.
  /// They are read once, when they are first needed.
  private static final class GuardLimits {

    private final HoldfastClient client;
    private final DomainName zone;
    private final Map<String, GuardSettings> settings = new HashMap<>();
    private boolean loaded;

    GuardLimits(HoldfastClient client, DomainName zone) {
      this.client = client;
      this.zone = zone;
    }

    GuardSettings at(DomainName endpoint) {
      if (!loaded) {
        client
            .guards()
            .list(ListGuardsRequest.newBuilder().setZone(zone.toString()).build())
            .forEach(set -> settings.put(set.getEndpoint(), settings(set)));
        loaded = true;
      }
      if (settings.isEmpty()) {
        return GuardSettings.NONE;
      }
      return settings
          .getOrDefault(endpoint.toString(), GuardSettings.NONE)
          .within(settings.getOrDefault("", GuardSettings.NONE));
    }

    private static GuardSettings settings(GuardsSet set) {
      GuardSettings all = GuardSettingsMessages.settings(Field.FROM_NODE, set.getSettings());
      return new GuardSettings(
          all.minAddresses(),
          all.maxRemovalPercent(),
          all.velocity(),
          all.maxEndpointsChangedPercent(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          all.changeFloor());
    }
  }
}
