package dev.holdfast.spec.conformance.machine;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.backend.BackendReports;
import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.backend.Reporter;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.PMap;
import org.pcollections.PSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// The state machine in the terms of `Verdicts.tla`, with access control on. This class plays the
/// backends and the planners, and dates their results with real revisions. A model without stored
/// verdicts gets the format of release 0.3.0.
final class VerdictsMachine implements Counterpart<VerdictsMachine.World> {

  /// The part of the world that the store cannot see.
  record Truth(PSet<Integer> dead, int capacity, PSet<Integer> blind) {}

  /// @param results by check
  /// @param unsent the checks whose newest results are in no report
  /// @param dropped the checks that it no longer makes
  record Planner(PMap<String, Backend> results, PSet<String> unsent, PSet<String> dropped) {
    static final Planner NEW = new Planner(TreePMap.empty(), TreePSet.empty(), TreePSet.empty());

    Planner finding(Backend result) {
      return new Planner(
          results.plus(result.check(), result), unsent.plus(result.check()), dropped);
    }

    Planner reported() {
      return new Planner(results, NEW.unsent, dropped);
    }

    Planner stopped() {
      return new Planner(NEW.results, NEW.unsent, dropped);
    }

    Planner dropping(Collection<String> checks) {
      return new Planner(results.minusAll(checks), unsent, dropped.plusAll(checks));
    }
  }

  /// @param unused the checks whose verdicts the leader would forget
  record World(Sender sender, List<String> unused, Truth truth, PMap<Integer, Planner> planners) {
    World with(Truth changed) {
      return new World(sender, unused, changed, planners);
    }

    World with(int planner, UnaryOperator<Planner> change) {
      return new World(
          sender, unused, truth, planners.plus(planner, change.apply(planners.get(planner))));
    }

    /// Takes a step of the store, and then the refresh that the leader's index proposes.
    World with(Sender changed) {
      AnswerIndex index = WantedValues.index(List.of(sender, changed));
      Sender next =
          index.dueCount() == 0 ? changed : changed.with(index.nextRefresh().orElseThrow());
      index.moveTo(next.state(), next.now());
      return new World(
          next,
          index.nextRefresh().map(Command.Refresh::unusedChecks).orElse(List.of()),
          truth,
          planners);
    }
  }

  private record Check(int address, int schedule) {
    static Check of(Object tuple) {
      return new Check((Integer) ((Map<?, ?>) tuple).get(1), (Integer) ((Map<?, ?>) tuple).get(2));
    }

    Map<Integer, Integer> inSpec() {
      return Map.of(1, address, 2, schedule);
    }

    String key() {
      return options(schedule).at(Sender.value(address)).key();
    }
  }

  private static final DomainName NAME = WantedValues.owner("a");
  private static final Duration TICK = Duration.ofSeconds(20);
  private static final int FORMAT_OF_0_3_0 = 7;

  /// Planners check other backends too, so a report is never empty.
  private static final Backend OTHER = new Backend("another check", "", List.of());

  private final Map<String, Object> constants;
  private final List<Integer> planners;
  private final List<Integer> backends;
  private final Map<String, Check> checks = new TreeMap<>();

  VerdictsMachine(Map<String, Object> constants) {
    this.constants = constants;
    this.planners = numbers("Planners");
    this.backends = numbers("Backends");
    Stream.of(1, 2).flatMap(this::checksOf).forEach(it -> checks.put(it.key(), it));
  }

  private List<Integer> numbers(String constant) {
    return Sender.members(constants.get(constant), Integer.class);
  }

  private boolean has(String constant, String member) {
    return ((Set<?>) constants.get(constant)).contains(member);
  }

  private Stream<Check> checksOf(int schedule) {
    return backends.stream().map(it -> new Check(it, schedule));
  }

  @Override
  public World start() {
    boolean isOld = has("Disturbances", "upgrade") || has("Without", "verdicts stay");
    Sender sender =
        new Sender(isOld ? State.begunIn(FORMAT_OF_0_3_0) : State.EMPTY, Numbers.BEGINNING)
            .withZone(Numbers.APEX)
            .with(
                new Command.GrantRole(
                    new Grant(new Principal(Sender.ROOT), Role.ADMIN, Scope.STORE)))
            .with(new Command.EnableAccess());
    PMap<Integer, Planner> all = TreePMap.empty();
    for (int planner : planners) {
      sender = sender.with(new Command.GrantRole(role(planner)));
      all = all.plus(planner, Planner.NEW);
    }
    Truth truth =
        new Truth(
            TreePSet.from(numbers("DeadAtFirst")),
            has("Disturbances", "weight") ? 1 : 0,
            TreePSet.from(numbers("BlindAtFirst")));
    // After the second round, no result is older than a verdict.
    World world = round(round(new World(sender, List.of(), truth, all)));
    return world.with(plan(world.sender(), 1).enactingNewestPlan());
  }

  private World round(World before) {
    World world = before;
    for (int planner : planners) {
      for (Check check : checksOf(1).toList()) {
        world = check(world, planner, check, false);
      }
      world = report(world, planner);
    }
    return world;
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    if (arguments.isEmpty()) {
      return after(world, action);
    }
    Sender sender = world.sender();
    Truth truth = world.truth();
    int first = (Integer) arguments.getFirst();
    return switch (action) {
      case "Check" -> check(world, first, Check.of(arguments.getLast()), false);
      case "PassOnce" -> check(world, first, Check.of(arguments.getLast()), true);
      case "Report" -> report(world, first);
      case "LateReport" -> lateReport(world, first, Check.of(arguments.getLast()));
      case "ChangeHealth" ->
          world.with(new Truth(switched(truth.dead(), first), truth.capacity(), truth.blind()));
      case "ChangeWeight" -> world.with(new Truth(truth.dead(), first, truth.blind()));
      case "ChangeSight" ->
          world.with(new Truth(truth.dead(), truth.capacity(), switched(truth.blind(), first)));
      case "Pause", "Continue" -> world;
      case "Stop" -> world.with(first, Planner::stopped);
      case "Exclude" -> world.with(first, it -> it.dropping(checks.keySet()));
      case "RevokeRole" -> world.with(sender.with(new Command.RevokeRole(role(first))));
      case "GrantRole" -> world.with(sender.with(new Command.GrantRole(role(first))));
      case "Outage" -> world.with(sender.later(TICK.multipliedBy(first)));
      default -> throw new IllegalArgumentException("Verdicts has no action " + action);
    };
  }

  private World after(World world, String action) {
    Sender sender = world.sender();
    return switch (action) {
      case "Tick" -> world.with(sender.later(TICK));
      case "EditSchedule" -> world.with(plan(sender, 2));
      case "EnactPlan" -> enact(world);
      case "Forget" -> {
        // If no check is unused, the command is a late one for checks that a planner still reports.
        List<String> forgotten =
            world.unused().isEmpty() ? checksOf(1).map(Check::key).toList() : world.unused();
        yield world.with(sender.with(new Command.Refresh(List.of(), forgotten)));
      }
      case "Restore" -> world.with(sender.restored());
      case "Upgrade" -> {
        // The format rises with some entry, whose revision is above those that the planners have.
        State state = sender.withZone(WantedValues.OTHER_ZONE).state();
        yield world.with(new Sender(Protocol.reaching(state, Formats.NEWEST), sender.now()));
      }
      default -> throw new IllegalArgumentException("Verdicts has no action " + action);
    };
  }

  private static PSet<Integer> switched(PSet<Integer> set, int member) {
    return set.contains(member) ? set.minus(member) : set.plus(member);
  }

  private static World check(World world, int planner, Check check, boolean isTentative) {
    Truth truth = world.truth();
    boolean isDown =
        !isTentative && (truth.dead().contains(check.address()) || truth.blind().contains(planner));
    Backend result =
        result(
            check,
            isDown,
            isDown ? 0 : truth.capacity(),
            world.sender().state().revision(),
            isTentative);
    return world.with(planner, it -> it.finding(result));
  }

  private static Backend result(
      Check check, boolean isDown, int weight, long checkedAfter, boolean isTentative) {
    return new Backend(
        check.key(),
        isDown ? "timeout" : "",
        weight,
        List.of(),
        Optional.empty(),
        checkedAfter,
        isTentative);
  }

  /// The edited schedule comes first, because in the model it inherits the votes from before the
  /// report.
  private World report(World world, int number) {
    Planner planner = world.planners().get(number);
    Map<String, CheckResult> stored = reports(world.sender()).resultsOf(key(number));
    Stream<Backend> sent =
        planner.results().values().stream()
            .filter(it -> planner.unsent().contains(it.check()) || !stored.containsKey(it.check()))
            .sorted(Comparator.comparingInt(it -> -checks.get(it.check()).schedule()));
    List<String> removed = planner.dropped().stream().filter(stored::containsKey).toList();
    return send(world, number, sent, removed).with(number, Planner::reported);
  }

  private static World lateReport(World world, int planner, Check check) {
    Ballot ballot = world.sender().state().verdicts().ballots(check.key()).getFirst();
    return send(
        world,
        planner,
        Stream.of(result(check, !ballot.verdict().isDown(), 0, 1, false)),
        List.of());
  }

  /// No two reports arrive at the same time.
  private static World send(World world, int planner, Stream<Backend> sent, List<String> removed) {
    Command report =
        new Command.ReportBackends(
            key(planner), Stream.concat(sent, Stream.of(OTHER)).toList(), false, true, removed);
    return world.with(world.sender().later(Duration.ofMillis(1)).with(caller(planner), report));
  }

  private Sender plan(Sender sender, int schedule) {
    PooledSet set =
        WantedValues.definition((String) constants.get("Definition")).pooled().getFirst();
    List<Pool> pools = set.pools().stream().map(this::checkingOnlyBackends).toList();
    PooledSet checked =
        new PooledSet(set.lastResort(), pools, set.policy(), List.of(), options(schedule));
    Command.Desired entry = WantedValues.desired(NAME, new Definition(List.of(checked), List.of()));
    return sender.withSealedPlan(WantedValues.origin(schedule), List.of(entry));
  }

  /// The other members weigh as much as the highest reported weight, so that weights change no
  /// choice of a pool.
  private Pool checkingOnlyBackends(Pool pool) {
    List<Rdata> checked = Sender.values(backends);
    int weight = has("Disturbances", "weight") ? 2 : 1;
    return new Pool(
        pool.name(),
        pool.members().stream()
            .map(it ->
                checked.contains(it.value())
                    ? it
                    : new Pool.Member(it.value(), weight, Pool.Status.UP))
            .toList());
  }

  private World enact(World before) {
    World world = before.with(before.sender().enactingNewestPlan());
    for (int planner : planners) {
      world = world.with(planner, it -> it.dropping(checksOf(1).map(Check::key).toList()));
    }
    return world;
  }

  /// The number of a schedule is its `rise`.
  private static HealthCheck.Options options(int schedule) {
    return new HealthCheck.Options(
        HealthCheck.Protocol.TCP,
        443,
        "",
        "",
        new HealthCheck.Schedule(Optional.empty(), schedule, 1),
        Optional.empty());
  }

  private static String caller(int planner) {
    return "site-" + planner;
  }

  private static String key(int planner) {
    return new Reporter("planner", caller(planner)).key();
  }

  private static Grant role(int planner) {
    return new Grant(new Principal(caller(planner)), Role.PLANNER, new Scope.OneZone(Numbers.APEX));
  }

  private static BackendReports reports(Sender sender) {
    return sender.state().backends().withoutExpired(sender.now());
  }

  @Override
  public Object compared(World world) {
    Sender sender = world.sender();
    Map<Object, Object> ballots = new HashMap<>();
    checks.forEach((key, check) ->
        sender
            .state()
            .verdicts()
            .ballots(key)
            .forEach(it -> ballots.merge(check.inSpec(), inSpec(it, key, sender), List::of)));
    return Map.of(
        "answer", sender.addressesAt(NAME),
        "schedule",
            sender
                .state()
                .zones()
                .at(NAME)
                .definition()
                .pooled()
                .getFirst()
                .check()
                .schedule()
                .rise(),
        "reporting",
            planners.stream()
                .filter(it -> reports(sender).find(key(it)).isPresent())
                .collect(Collectors.toSet()),
        "unused",
            world.unused().stream()
                .filter(checks::containsKey)
                .map(it -> checks.get(it).inSpec())
                .collect(Collectors.toSet()),
        "ballots", ballots);
  }

  private Map<String, Object> inSpec(Ballot ballot, String check, Sender sender) {
    Map<Integer, Object> votes = new HashMap<>();
    for (int planner : planners) {
      ballot
          .voteOf(key(planner))
          .ifPresent(it -> votes.put(planner, finding(it.isDown(), it.weight())));
    }
    return Map.of(
        "votes", votes,
        "verdict", finding(ballot.verdict().isDown(), ballot.verdict().weight()),
        "isOld", ballot.isOld(check, sender.state().backends(), sender.now()));
  }

  private static Map<String, Object> finding(boolean isDown, int weight) {
    return Map.of("isDown", isDown, "weight", weight);
  }
}
