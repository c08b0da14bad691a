package dev.holdfast.spec.conformance.machine;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Head;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.spec.conformance.Counterpart;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.HashTreePSet;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The state machine in the terms of `Versions.tla`.
final class VersionsMachine implements Counterpart<VersionsMachine.World> {

  /// The store, and the module's variables that the store never sees.
  ///
  /// @param versions by planner, the version of its files
  record World(
      Sender store,
      PVector<Integer> published,
      PMap<Object, Integer> versions,
      PSet<Object> hadHead) {
    World with(Sender next) {
      return new World(next, published, versions, hadHead);
    }

    World publishing(int version) {
      return new World(store, published.plus(version), versions, hadHead);
    }

    /// @param place in `published`, counted from 1
    World reading(Object planner, Object place) {
      return new World(
          store, published, versions.plus(planner, published.get((Integer) place - 1)), hadHead);
    }

    World withHadHead(PSet<Object> planners) {
      return new World(store, published, versions, planners);
    }

    List<Integer> ancestors(int version) {
      return Stream.iterate(version, it -> it > 1, this::parent).map(this::parent).toList();
    }

    private int parent(int version) {
      return published.get(published.indexOf(version) - 1);
    }
  }

  private final List<String> planners;
  private final String order;
  private final Map<Integer, Checkout> checkouts = new HashMap<>();

  VersionsMachine(Map<String, Object> constants) {
    this.planners = Sender.members(constants.get("Planners"), String.class);
    this.order = (String) constants.get("Order");
    for (int version = 1; version <= (Integer) constants.get("Publications"); version++) {
      checkouts.put(
          version,
          switch (order) {
            case "git", "shallow" -> SourceCommands.commit(version);
            case "numbers" -> Checkout.of(version);
            case "none" -> Checkout.NONE;
            default -> throw new IllegalArgumentException("files have no order " + order);
          });
    }
  }

  @Override
  public World start() {
    World world =
        new World(
            Sender.EMPTY.withZone(Numbers.APEX),
            TreePVector.singleton(1),
            HashTreePMap.empty(),
            HashTreePSet.empty());
    for (String planner : planners) {
      Sender joined = world.store().with(SourceCommands.join(planner, SourceCommands.SOURCE));
      world = offering(world.with(joined).reading(planner, 1), planner);
    }
    return world;
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    return switch (action) {
      case "OfferVersions" -> offering(before, (String) arguments.getFirst());
      case "AcceptVersions" ->
          before.with(before.store().with(acceptance(before.published().getLast())));
      case "Wait" -> before.with(waiting(before.store(), (Set<?>) arguments.getFirst()));
      case "Publish" -> before.publishing(before.published().size() + 1);
      case "GoBack" -> before.publishing((Integer) arguments.getFirst());
      case "Pull" -> before.reading(arguments.getFirst(), before.published().size());
      case "Reset" -> before.reading(arguments.getFirst(), arguments.get(1));
      case "Restart" ->
          before
              .reading(arguments.getFirst(), arguments.get(1))
              .withHadHead(before.hadHead().minus(arguments.getFirst()));
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private Command acceptance(int version) {
    return new Command.AcceptVersions(
        SourceCommands.SOURCE,
        List.of(
            new Command.ZoneVersion(
                Numbers.APEX, new Version(version, checkouts.get(version), false))));
  }

  private World offering(World before, String planner) {
    World next =
        before.with(
            before
                .store()
                .with(report(planner))
                .with(new Command.OfferVersions(offer(before, planner))));
    if (head(next) != head(before)) {
      return next.withHadHead(HashTreePSet.singleton(planner));
    }
    return head(next) == next.versions().get(planner)
        ? next.withHadHead(next.hadHead().plus(planner))
        : next;
  }

  /// The version of the head; 0 before the first offer.
  private static int head(World world) {
    State state = world.store().state();
    return state.sources().byZone().isEmpty() ? 0 : SourceCommands.headVersion(state);
  }

  private Offer offer(World world, String planner) {
    int version = world.versions().get(planner);
    List<Integer> ancestors = List.of();
    Checkout.Ancestry ancestry = Checkout.Ancestry.UNKNOWN;
    if (order.equals("git")) {
      ancestors = world.ancestors(version);
      ancestry =
          ancestors.contains(head(world)) ? Checkout.Ancestry.AFTER : Checkout.Ancestry.APART;
    }
    Offer.OfZone zone =
        new Offer.OfZone(
            Numbers.APEX,
            version,
            false,
            ancestry,
            world.hadHead().contains(planner),
            Optional.of(SourceCommands.SAME_NAMES));
    return new Offer(
        SourceCommands.SOURCE,
        planner,
        world.store().state().revision(),
        checkouts.get(version),
        ancestors.stream().map(it -> checkouts.get(it).key()).toList(),
        List.of(zone));
  }

  private Sender waiting(Sender before, Set<?> silent) {
    Sender store = before.later(VersionOrder.OUTVOTED_AFTER);
    for (String planner : reporting(before.state().at(before.now()))) {
      store = silent.contains(planner) ? store : store.with(report(planner));
    }
    return store;
  }

  private static Command report(String planner) {
    return new Command.ReportPlanner(
        planner,
        new PlannerStatus.Summary("", 0, 0),
        false,
        List.of(new Command.ReportedZone(Numbers.APEX, "")),
        List.of(),
        List.of(),
        List.of());
  }

  private Set<String> reporting(State state) {
    return planners.stream()
        .filter(it -> VersionOrder.isReporting(state, SourceCommands.stored(state), it))
        .collect(Collectors.toSet());
  }

  @Override
  public Object compared(World world) {
    State state = world.store().state().at(world.store().now());
    Head head = SourceCommands.stored(state).head();
    Source source = state.sources().byName().get(SourceCommands.SOURCE);
    Map<String, Object> copies = new HashMap<>();
    Map<String, Object> standings = new HashMap<>();
    for (String planner : planners) {
      Offer offer = offer(world, planner);
      copies.put(planner, copy(state, head.copyOf(planner)));
      standings.put(
          planner, text(VersionOrder.judge(state, Sender.ROOT, offer, offer.zones().getFirst())));
    }
    Map<String, Object> ofHead =
        Map.of(
            "version", head(world),
            "ancestors", versions(source.ancestorsOf(head.version().checkout())),
            "rejected", versions(source.rejected()),
            "former", head.formerDigests().stream().map(Long::intValue).collect(Collectors.toSet()),
            "accepted", head.accepted().map(it -> (int) it.digest()).orElse(0));
    return Map.of(
        "head", ofHead, "copies", copies, "reporting", reporting(state), "standings", standings);
  }

  private static Map<String, Object> copy(State state, Optional<Head.Copy> copy) {
    return Map.of(
        "version", copy.map(it -> (int) it.version().digest()).orElse(0),
        "standing", copy.map(it -> text(it.standing())).orElse("none"),
        "hadHead", copy.filter(Head.Copy::hadHead).isPresent(),
        "isOld",
            copy.filter(it ->
                    it.standing() != VersionComparison.AT_HEAD
                        && it.since().isBefore(state.clock()))
                .isPresent());
  }

  private static String text(VersionComparison standing) {
    return standing.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private Set<Integer> versions(List<String> keys) {
    return checkouts.keySet().stream()
        .filter(it -> keys.contains(checkouts.get(it).key()))
        .collect(Collectors.toSet());
  }
}
