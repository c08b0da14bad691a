package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.backend.Reporter;
import dev.holdfast.chaos.simulation.judge.BreachException;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Velocity;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.NameCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// No client gets a dead or drained value while its record has a healthy one that is not drained.
///
/// A value is dead if the planners have last found it so, and good if it is neither dead nor
/// drained. The judge checks every write, however long ago those findings were, so that no dead
/// address comes back even for a moment. At rest it checks all names, and the findings must then be
/// the true state of the [World].
final class FailOverJudge {

  private record Loss(Instant at, String address) {}

  private static final Set<NameCondition.Kind> ALARMING =
      EnumSet.of(
          NameCondition.Kind.ANSWERS_DEAD,
          NameCondition.Kind.ANSWERS_DRAINED,
          NameCondition.Kind.WITHDRAWN);

  private final World world;

  /// The addresses that have left the answers of each name.
  private final Map<DomainName, List<Loss>> losses = new HashMap<>();

  /// The times at which addresses have left the pools of each name since its last other change.
  private final Map<DomainName, List<Instant>> shrinkage = new HashMap<>();

  FailOverJudge(World world) {
    this.world = world;
  }

  void judge(Act act) {
    List<DomainName> written = act.written();
    for (DomainName owner : written) {
      View.Name was = act.before().at(owner);
      View.Name name = act.after().at(owner);
      noteLosses(was, name);
      judgeCapacity(act, was, name);
      for (Choice choice : choices(act.after(), name)) {
        choice.judgeWrite(act, was.answer(choice.type, choice.client));
        choice.judgeWeights(act.before().source(owner));
        choice.judgeKept(was.answer(choice.type, choice.client));
      }
    }
    if (!written.isEmpty()) {
      act.after().names().values().forEach(name -> judgeAliasStep(act, name));
    }
  }

  /// The guards on removals hold where a failover only takes addresses from every client.
  private void judgeCapacity(Act act, View.Name was, View.Name name) {
    DomainName owner = name.owner();
    GuardSettings guards = world.guards(owner);
    if (!(act.command() instanceof Command.Refresh) || guards.velocity().isEmpty()) {
      shrinkage.remove(owner);
      return;
    }
    Optional<Situation> exemption = whyUnguarded(was, name);
    if (exemption.isPresent()) {
      long gone = was.addresses().stream().filter(it -> !name.addresses().contains(it)).count();
      if (100 * gone > (long) guards.maxRemovalPercent().orElseThrow() * was.addresses().size()) {
        world.count(exemption.get());
      }
      shrinkage.remove(owner);
      return;
    }
    VelocityLimit limit = guards.velocity().get();
    int left = name.addresses().size();
    int lost = was.addresses().size() - left;
    List<Instant> lately = shrinkage.computeIfAbsent(owner, _ -> new ArrayList<>());
    lately.addAll(Collections.nCopies(lost, world.now()));
    lately.removeIf(at -> !at.plus(limit.window()).isAfter(world.now()));
    if (100 * lost > guards.maxRemovalPercent().orElseThrow() * (left + lost)
        || 100 * lately.size() > limit.percent() * (left + lately.size())) {
      throw Property.CONTAINMENT.broken("a failover removes more than the guards allow", was, name);
    }
  }

  private Optional<Situation> whyUnguarded(View.Name was, View.Name name) {
    return Catalogue.FAMILIES.stream()
        .flatMap(family ->
            Stream.of(Stated.Client.values())
                .flatMap(client ->
                    whyUnguarded(
                        was.answer(family, client),
                        name.answer(family, client),
                        name.wanted().get(family))
                        .stream()))
        .findFirst()
        .or(() ->
            Optional.of(Situation.REMOVAL_OVERRIDDEN)
                .filter(_ -> world.hasOverride(Velocity.RULE, name.owner())));
  }

  private static Optional<Situation> whyUnguarded(
      Set<String> earlier, Set<String> answer, Stated stated) {
    if (earlier.equals(answer)) {
      return Optional.empty();
    }
    if (!(stated instanceof Stated.Pooled record)) {
      return Optional.of(Situation.REMOVAL_AT_ALIAS);
    }
    if (!earlier.containsAll(answer)
        || record.policy() == Stated.Policy.FALLBACK && answer.equals(Set.of(record.own()))) {
      return Optional.of(Situation.REMOVAL_BY_MOVE);
    }
    return Optional.of(Situation.REMOVAL_FROM_SEVERAL_POOLS)
        .filter(_ -> record.pools().stream().noneMatch(pool -> pool.containsAll(earlier)));
  }

  private void noteLosses(View.Name was, View.Name name) {
    SortedSet<String> gone = was.addresses();
    gone.removeAll(name.addresses());
    List<Loss> known = losses.computeIfAbsent(name.owner(), _ -> new ArrayList<>());
    gone.forEach(address -> known.add(new Loss(world.now(), address)));
  }

  /// At rest, each health state that a name uses is the truth.
  ///
  /// @param running the planners that check backends
  void judgeKnowledge(View view, List<Reporter> running) {
    for (DomainName zone : Catalogue.ZONES) {
      List<Reporter> voters =
          running.stream().filter(it -> world.mayPlan(it.caller(), zone)).toList();
      view.names().values().stream()
          .filter(name -> Catalogue.isIn(name.owner(), zone))
          .flatMap(name -> name.probes().stream())
          .distinct()
          .filter(probe -> !probe.isLookup() || view.leavesStore(probe.value()))
          .forEach(probe -> judgeKnowledge(view, zone, probe, voters));
    }
  }

  private void judgeKnowledge(View view, DomainName zone, Probe probe, List<Reporter> voters) {
    Optional<Ballots.Count> count = world.ballots().count(zone, probe);
    Optional<BackendResult> verdict = count.map(Ballots.Count::verdict);
    BackendResult truth = world.truth(probe, view);
    if (verdict.equals(Optional.of(truth))) {
      return;
    }
    Map<Reporter, BackendResult> votes =
        new HashMap<>(count.map(Ballots.Count::votes).orElse(Map.of()));
    // The store counts a silence from the witness's next report.
    Duration longest = Reports.MINUTE.plus(Reports.MAX_GAP);
    votes
        .keySet()
        .removeIf(silent ->
            voters.stream()
                .anyMatch(it -> world.reports().silence(silent, it).compareTo(longest) >= 0));
    voters.forEach(it -> votes.put(it, world.seenBy(it.caller(), probe, view)));
    if (!voters.isEmpty() && !verdict.equals(Optional.of(Ballots.majority(votes)))) {
      throw Property.FAIL_OVER.broken(
          "answers rest on a wrong health state", zone, probe, truth, count);
    }
    world.count(Situation.EXCUSED_BY_PLANNERS);
    if (!world.exempts(Situation.NO_PLANNER, voters.isEmpty())) {
      votes.keySet().retainAll(voters);
      world.count(
          verdict.equals(Optional.of(Ballots.majority(votes)))
              ? Situation.BLIND_MAJORITY
              : Situation.SILENT_VOTER);
    }
  }

  /// @param conditions that the store reports
  void judgeRest(View view, Map<DomainName, NameCondition> conditions) {
    for (View.Name name : view.names().values()) {
      boolean isBad = false;
      for (Choice choice : choices(view, name)) {
        choice.judgeRest();
        isBad |=
            choice.answer.isEmpty()
                || choice.answer.stream().anyMatch(value -> !choice.isGood(value));
      }
      NameCondition condition = conditions.get(name.owner());
      boolean isReported = condition != null && ALARMING.contains(condition.kind());
      isBad |= Catalogue.FAMILIES.stream().anyMatch(family -> isBadAlias(view, name, family));
      // The manual gives an ALIAS whose target has no address the condition `unchecked`.
      if (isBad != isReported
          && !world.exempts(
              Situation.ALIAS_WITHOUT_TARGET,
              condition != null
                  && condition.kind() == NameCondition.Kind.UNCHECKED
                  && name.wanted().get(RecordType.A) instanceof Stated.Alias(String target, _)
                  && hasNoAddress(view, name, target))) {
        throw Property.TRUTH.broken(
            "the condition of a name is wrong", name, condition, world.dead());
      }
      Catalogue.FAMILIES.forEach(family -> judgeAlias(view, name, family, true));
    }
  }

  private List<Choice> choices(View view, View.Name name) {
    List<Choice> choices = new ArrayList<>();
    name.wanted()
        .forEach((type, stated) -> {
          if (stated instanceof Stated.Pooled record) {
            // An internal pool is no replacement for outsiders, however healthy it is.
            Stated.Pooled ofOutsiders = record.hasInternalRule() ? record.withoutOffice() : record;
            choices.add(new Choice(view, name, type, ofOutsiders, Stated.Client.ELSEWHERE));
            if (!record.office().isEmpty()) {
              choices.add(new Choice(view, name, type, record, Stated.Client.OFFICE));
            }
          }
        });
    return choices;
  }

  /// An ALIAS of a name in the store follows that name in the same command.
  private void judgeAliasStep(Act act, View.Name name) {
    for (RecordType family : Catalogue.FAMILIES) {
      if (name.wanted().get(family) instanceof Stated.Alias(String target, _)
          && !act.after().leavesStore(target)
          && !world
              .resolve(act.before(), target, family, Stated.Client.OFFICE)
              .equals(world.resolve(act.after(), target, family, Stated.Client.OFFICE))) {
        judgeAlias(act.after(), name, family, false);
      }
    }
  }

  /// Whether an ALIAS has a drained address, or one that fails the check of its target.
  private boolean isBadAlias(View view, View.Name name, RecordType family) {
    return name.wanted().get(family) instanceof Stated.Alias(String target, _)
        && name.answer(family).stream()
            .anyMatch(address ->
                isDrained(name, address) || world.isFoundDownAt(view, target, family, address));
  }

  private boolean isDrained(View.Name name, String address) {
    return world.drained(name.owner(), address) != World.Drained.NO;
  }

  /// An ALIAS keeps its live addresses if an edit points it at a name that has been retired.
  private boolean hasNoAddress(View view, View.Name name, String target) {
    return Catalogue.FAMILIES.stream()
        .allMatch(family -> offered(view, name, target, family, Stated.Client.ELSEWHERE).isEmpty());
  }

  /// The addresses of a target in the store, or those that planners have last found outside it.
  private SortedSet<String> offered(
      View view, View.Name name, String target, RecordType family, Stated.Client client) {
    return view.leavesStore(target)
        ? world
            .ballots()
            .verdict(name.owner(), Probe.lookup(target, family))
            .orElse(BackendResult.UP)
            .addresses()
        : world.resolve(view, target, family, client);
  }

  private void judgeAlias(View view, View.Name name, RecordType family, boolean isAtRest) {
    if (!(name.wanted().get(family) instanceof Stated.Alias(String target, _))) {
      return;
    }
    for (Stated.Client client : Stated.Client.values()) {
      SortedSet<String> offered = offered(view, name, target, family, client);
      SortedSet<String> answer = name.answer(family, client);
      List<String> undrained =
          offered.stream().filter(address -> !isDrained(name, address)).toList();
      boolean needsNoDrained =
          isAtRest
              && undrained.stream()
                  .anyMatch(address -> !world.isFoundDownAt(view, target, family, address));
      if ((needsNoDrained ? undrained : offered).containsAll(answer)
          && answer.containsAll(undrained)
          && answer.isEmpty() == offered.isEmpty()) {
        world.count(Situation.ALIAS_FOLLOWED);
        if (isAtRest && !undrained.containsAll(answer)) {
          world.count(Situation.ALIAS_DRAINED);
        }
      } else if (!world.exempts(Situation.ALIAS_FROZEN, world.isFrozen(name.owner()))
          && !world.exempts(Situation.ALIAS_WITHOUT_TARGET, hasNoAddress(view, name, target))) {
        throw Property.FAIL_OVER.broken(
            "an ALIAS does not follow its target", name, client, offered);
      }
    }
  }

  /// The answer that one client gets from one record with pools.
  private final class Choice {
    private final View view;
    private final View.Name name;
    private final RecordType type;
    private final Stated.Pooled record;
    private final Stated.Client client;
    private final SortedSet<String> answer;
    private final List<String> members;
    private final Set<String> drained = new TreeSet<>();

    Choice(View view, View.Name name, RecordType type, Stated.Pooled record, Stated.Client client) {
      this.view = view;
      this.name = name;
      this.type = type;
      this.record = record;
      this.client = client;
      this.answer = name.answer(type, client);
      this.members = record.members();
      record.values().stream()
          .filter(value -> drainOf(value) != World.Drained.NO)
          .forEach(drained::add);
    }

    private World.Drained drainOf(String value) {
      return world.drained(view, name.owner(), probe(value));
    }

    private Probe probe(String value) {
      return record.probe(value);
    }

    private boolean isDead(String value) {
      return members.contains(value) && world.isFoundDown(name.owner(), probe(value));
    }

    private boolean isGood(String value) {
      return !isDead(value) && !drained.contains(value);
    }

    /// Whether clients have to be moved to this value. That needs a health state, and a fresh one
    /// if a drain may be the reason.
    private boolean isOffered(String value) {
      return isGood(value)
          && (answer.contains(value)
              || (drained.isEmpty() ? hasVerdict(value) : !isUnchecked(value)));
    }

    /// Whether at least half of the members that are not drained are healthy, by weight.
    private boolean hasEnough(List<String> pool) {
      int good = weight(pool, this::isOffered);
      return good > 0 && 2 * good >= weight(pool, value -> !drained.contains(value));
    }

    private int weight(List<String> pool, Predicate<String> counts) {
      return pool.stream().filter(counts).mapToInt(record::weight).sum();
    }

    private boolean isHalf(List<String> pool, Predicate<String> counts) {
      return 2 * weight(pool, counts) >= weight(pool, _ -> true);
    }

    private boolean hasStatedWeight(String value) {
      return answer.size() == 1 || name.weight(value, client) == record.weight(value);
    }

    /// A value that a guard or a policy keeps in the answer may keep its earlier weight, or get a
    /// lower one. A dead value that a guard keeps gets no more clients than a healthy one.
    void judgeWeights(View.Name was) {
      int lightest =
          answer.stream()
              .filter(this::isGood)
              .mapToInt(value -> name.weight(value, client))
              .min()
              .orElse(Integer.MAX_VALUE);
      for (String value : answer) {
        int weight = name.weight(value, client);
        boolean mayBeLowered =
            !isGood(value) || world.guards(name.owner()).minAddresses().isPresent();
        if (!hasStatedWeight(value)
            && !world.exempts(
                Situation.WEIGHT_KEPT,
                was.answer(type, client).contains(value)
                    && (mayBeLowered
                        ? weight <= was.weight(value, client)
                        : weight == was.weight(value, client)))) {
          throw broken(
              Property.CONTAINMENT,
              "a write gives a value a weight that is not in the desired state");
        }
        if (isDead(value)
            && weight > lightest
            && !name.answersAs(was, type)
            && !isOfPolicy(List.of(value))) {
          throw broken(
              Property.FAIL_OVER, "a guard gives a dead value more clients than a healthy one");
        }
      }
    }

    /// No policy asks for a dead member of a preferred pool that is healthy enough. So a guard has
    /// kept it, and a drained member that works would have served the clients better.
    void judgeKept(Set<String> earlier) {
      List<String> pool = record.poolsOf(client).getFirst();
      if (type.isAddress()
          && pool.stream().anyMatch(value -> isDead(value) && answer.contains(value))
          && pool.stream()
              .anyMatch(
                  value -> !isDead(value) && earlier.contains(value) && !answer.contains(value))
          && pool.stream().anyMatch(this::isOffered)
          && isHalf(pool, value -> !isDead(value))) {
        throw broken(Property.FAIL_OVER, "a write removes a working address and keeps a dead one");
      }
    }

    private BreachException broken(Property property, String what) {
      return property.broken(
          what,
          name,
          type + " for " + client,
          "dead " + members.stream().filter(this::isDead).toList(),
          "drained " + drained,
          "unchecked " + members.stream().filter(this::isUnchecked).toList());
    }

    void judgeWrite(Act act, Set<String> earlier) {
      if (answer.stream()
          .anyMatch(value -> !members.contains(value) && !value.equals(record.own()))) {
        throw broken(
            Property.CONTAINMENT, "an answer has a value that is not in the desired state");
      }
      if (act.isEnactment()
          && members.stream().anyMatch(value -> isUnchecked(value) && isNewCheck(act, value))
          && !world.exempts(
              Situation.UNCHECKED_PLAN_OF_PERSON,
              act.plan().orElseThrow().author() != Act.Author.PLANNER)) {
        throw broken(
            Property.FAIL_OVER, "a planner's edit goes live before its new checks have results");
      }
      List<String> added = answer.stream().filter(value -> !earlier.contains(value)).toList();
      if ((act.isEnactment() || act.isUndo())
          && added.stream().anyMatch(this::isUnchecked)
          && losesWorkingValue(act, earlier, answer)
          && !world.exempts(Situation.UNCHECKED_UNDO, act.isUndo())) {
        throw broken(Property.FAIL_OVER, "an edit replaces a working value with an unchecked one");
      }
      if (act.isEnactment()
          && act.plan().orElseThrow().author() == Act.Author.PLANNER
          && act.editedTypes(name.owner()).contains(type)
          && added.stream()
              .anyMatch(value ->
                  isOld(value) && !act.before().at(name.owner()).answer(type).contains(value))) {
        throw broken(
            Property.FAIL_OVER, "a planner's edit moves clients because of a stale health state");
      }
      if (members.stream()
          .filter(this::isOffered)
          .anyMatch(value -> earlier.contains(value) || hasVerdict(value))) {
        judgeBesideGoodValue(act, added);
      }
    }

    private void judgeBesideGoodValue(Act act, List<String> added) {
      if (added.stream().allMatch(this::isGood)) {
        if (!answer.stream().allMatch(this::isGood)) {
          world.count(Situation.KEPT_BY_WRITE);
        }
        if (added.stream().filter(members::contains).anyMatch(world.dead()::contains)) {
          world.count(Situation.NOT_YET_FOUND_DEAD);
        }
      } else if (!world.exempts(Situation.EXCUSED_BY_POLICY, isOfPolicy(added))
          && !world.exempts(
              Situation.BAD_CNAME_ADDED,
              added.stream().allMatch(value -> isGood(value) || isDrainedBy(act, value)))) {
        throw broken(Property.FAIL_OVER, "a write adds a dead or drained value");
      }
    }

    /// Whether a working target of a CNAME has got its drained addresses in this very command.
    private boolean isDrainedBy(Act act, String value) {
      return !isDead(value)
          && world.drained(act.before(), name.owner(), probe(value)) == World.Drained.NO;
    }

    private boolean isUnchecked(String value) {
      return members.contains(value) && !world.ballots().isFresh(name.owner(), probe(value));
    }

    private boolean hasVerdict(String value) {
      return world.ballots().verdict(name.owner(), probe(value)).isPresent();
    }

    private boolean isOld(String value) {
      return isUnchecked(value) && hasVerdict(value);
    }

    private boolean isNewCheck(Act act, String value) {
      return !(act.before().at(name.owner()).wanted().get(type) instanceof Stated.Pooled old
          && old.path().equals(record.path())
          && old.members().contains(value));
    }

    private boolean losesWorkingValue(Act act, Set<String> earlier, Set<String> next) {
      return act.before().at(name.owner()).wanted().get(type) instanceof Stated.Pooled old
          && earlier.stream()
              .filter(value -> !next.contains(value) && drainOf(value) == World.Drained.NO)
              .map(value -> old.probe(value))
              .anyMatch(probe ->
                  !world.isFoundDown(name.owner(), probe)
                      && world.ballots().isFresh(name.owner(), probe));
    }

    void judgeRest() {
      boolean isBad = answer.isEmpty() || !answer.stream().allMatch(this::isGood);
      if (world.isFrozen(name.owner())) {
        if (isBad) {
          world.count(Situation.EXCUSED_BY_FREEZE);
        }
      } else if (members.stream().noneMatch(this::isOffered)) {
        judgeLastWorkingValue();
        if (isBad) {
          world.count(
              members.stream().anyMatch(this::isGood)
                  ? Situation.NOTHING_CHECKED
                  : Situation.NOTHING_HEALTHY);
        }
      } else if (!isBad) {
        judgeFailBack();
      } else if (!answer.isEmpty() && isOfPolicy(answer)) {
        world.count(Situation.EXCUSED_BY_POLICY);
      } else if (isOfGuard()) {
        world.count(Situation.EXCUSED_BY_GUARD);
        if (!record.weights().isEmpty()) {
          world.count(Situation.WEIGHTED_AND_GUARDED);
        }
      } else {
        throw broken(Property.FAIL_OVER, "a client gets a dead or drained value, or none");
      }
    }

    private void judgeLastWorkingValue() {
      boolean couldWork =
          record.poolsOf(client).stream()
              .anyMatch(pool ->
                  record.policy() == Stated.Policy.FALLBACK
                      ? isHalf(pool, this::maySpare)
                      : pool.stream().anyMatch(this::maySpare));
      if (couldWork && answer.stream().allMatch(this::isDead)) {
        throw broken(Property.FAIL_OVER, "a drain without force has taken the last working value");
      }
    }

    private boolean maySpare(String value) {
      return !isDead(value)
          && drainOf(value) != World.Drained.FORCED
          && (answer.contains(value) || hasVerdict(value));
    }

    private void judgeFailBack() {
      List<String> first = record.poolsOf(client).getFirst();
      if (hasEnough(first) && !first.stream().filter(this::isOffered).allMatch(answer::contains)) {
        throw broken(Property.FAIL_OVER, "a good member of the preferred pool is not answered");
      }
      if (hasEnough(first)
          && !first.stream().filter(this::isOffered).allMatch(this::hasStatedWeight)
          && !isKeptWithoutStates()) {
        throw broken(Property.FAIL_OVER, "a good member of the preferred pool has a wrong weight");
      }
      if (drained.isEmpty()
          && members.stream().allMatch(this::isOffered)
          && !answer.equals(Set.copyOf(first))
          && !isKeptWithoutStates()) {
        throw broken(
            Property.FAIL_OVER,
            "all backends are healthy, but the answer is not that of a new name");
      }
      if (!answer.containsAll(first)) {
        world.count(Situation.FAILED_OVER);
      }
    }

    private boolean isKeptWithoutStates() {
      return world.exempts(
          Situation.KEPT_WITHOUT_STATES, record.members().stream().noneMatch(this::hasVerdict));
    }

    /// Whether the policy asks for these values, as the manual's table of policies describes it. If
    /// `keep-last` or `fallback` would leave the client only dead values, a drain spares working
    /// ones.
    private boolean isOfPolicy(Collection<String> values) {
      List<List<String>> chain = record.poolsOf(client);
      boolean hasDrained = values.stream().anyMatch(drained::contains);
      boolean isSpared =
          hasDrained
              && answer.stream().filter(this::isGood).allMatch(this::mayAccompanySparedValue)
              && answer.stream().anyMatch(this::maySpare);
      boolean isOpen = !hasDrained && answer.stream().anyMatch(this::isGood);
      return switch (record.policy()) {
        case FAIL_OPEN -> isOpen && record.pools().stream().noneMatch(this::hasEnough);
        case KEEP_LAST ->
            chain.stream()
                .filter(pool -> pool.stream().anyMatch(this::isOffered))
                .findFirst()
                .map(pool -> isOpen && !hasEnough(pool))
                .orElse(!hasDrained || isSpared);
        case FALLBACK ->
            chain.stream().noneMatch(this::hasEnough)
                && (drained.contains(record.own())
                    ? isOpen
                    : values.stream().allMatch(record.own()::equals)
                        || isSpared && isDead(record.own()));
        case FAIL_CLOSED -> false;
      };
    }

    /// The steps that ignore a drain also select the good members of the spared value's pool, and
    /// `min-addresses` then adds values of the last answer.
    private boolean mayAccompanySparedValue(String value) {
      return record.poolsOf(client).stream().anyMatch(pool -> pool.contains(value))
          || isAtMinimum();
    }

    private boolean isAtMinimum() {
      int addresses =
          name.answer(RecordType.A, client).size() + name.answer(RecordType.AAAA, client).size();
      return type.isAddress() && addresses <= world.guards(name.owner()).minAddresses().orElse(0);
    }

    /// Whether a guard forbids the removal of one more address. That excuses only an answer which
    /// has all good members of a pool, or the record's default answer or last answer if its policy
    /// asks for that. A move to another pool is no removal for `velocity`.
    private boolean isOfGuard() {
      boolean hasLastResort =
          record.policy() == Stated.Policy.FALLBACK
              && answer.contains(record.own())
              && isOfPolicy(List.of(record.own()));
      if (!type.isAddress()
          || !hasLastResort
              && !keepsLastAnswer()
              && Stream.concat(record.pools().stream(), Stream.of(List.of(record.own())))
                  .map(pool -> pool.stream().filter(this::isOffered).toList())
                  .noneMatch(good -> !good.isEmpty() && answer.containsAll(good))) {
        return false;
      }
      GuardSettings guards = world.guards(name.owner());
      return isAtMinimum()
          || record.pools().stream().anyMatch(pool -> pool.containsAll(answer))
              && guards.velocity().filter(this::isExhausted).isPresent();
    }

    private boolean keepsLastAnswer() {
      return record.policy() == Stated.Policy.KEEP_LAST
          && !drained.containsAll(answer)
          && record.poolsOf(client).stream().flatMap(List::stream).noneMatch(this::isOffered);
    }

    private boolean isExhausted(VelocityLimit limit) {
      Instant since = world.now().minus(limit.window());
      long lately =
          losses.get(name.owner()).stream().filter(loss -> !loss.at.isBefore(since)).count();
      return 100 * (lately + 1) > limit.percent() * (name.addresses().size() + lately);
    }
  }
}
