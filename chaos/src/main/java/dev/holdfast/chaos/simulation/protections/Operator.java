package dev.holdfast.chaos.simulation.protections;

import dev.holdfast.access.Scope;
import dev.holdfast.chaos.simulation.actor.SimulatedNames;
import dev.holdfast.chaos.simulation.engine.EventLog;
import dev.holdfast.chaos.simulation.engine.SeededRandom;
import dev.holdfast.chaos.simulation.single.Store;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.Velocity;
import dev.holdfast.mapping.DriftSteps;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Everything that people, gates and backends do. Each run has its own mix of these actions, so
/// that some runs have long series of a few kinds.
final class Operator {

  private static final List<String> GUARDS_OF_NAMES =
      List.of(MaxRemoval.RULE, Velocity.RULE, MinAddresses.RULE, Guards.DEAD_ANSWER);

  private final World world;
  private final Store store;
  private final Judges judges;
  private final Fleet agents;
  private final Commands commands;
  private final PrintedCommands printed;
  private final SeededRandom random;
  private final EventLog eventLog;
  private final List<PlanFiles> versions = new ArrayList<>();
  private final List<Runnable> actions = new ArrayList<>();

  /// Most actions concern these names, so that they meet.
  private final List<DomainName> favourites;

  Operator(
      World world,
      Store store,
      Judges judges,
      Fleet agents,
      SeededRandom random,
      EventLog eventLog) {
    this.world = world;
    this.store = store;
    this.judges = judges;
    this.agents = agents;
    this.commands = new Commands(world, store, judges, random);
    this.printed = new PrintedCommands(world, store, judges, commands);
    this.random = random;
    this.eventLog = eventLog;
    this.favourites =
        Stream.generate(() -> random.pick(world.namespace().editable())).limit(4).toList();
    List<Runnable> frequent = List.of(this::editFiles, this::changeHealth, this::moveRollOut);
    List<Runnable> others =
        List.of(
            this::revertFiles,
            this::editManually,
            this::editManually,
            this::rollBack,
            this::giveBack,
            this::submit,
            this::abandon,
            this::drainOrUndrain,
            this::drainOrUndrain,
            this::failDuringMaintenance,
            this::freezeOrUnfreeze,
            this::override,
            this::disturb,
            this::letTimePass);
    frequent.forEach(action -> actions.addAll(Collections.nCopies(1 + random.below(5), action)));
    others.forEach(action -> actions.addAll(Collections.nCopies(random.below(3), action)));
  }

  PlanFiles files() {
    return versions.getLast();
  }

  void createZones() {
    world.namespace().zones().forEach(zone -> commands.send(SimulatedNames.creation(zone)));
    PlanFiles first = PlanFiles.empty(world.namespace());
    world
        .namespace()
        .first()
        .forEach(owner -> first.entries().put(owner, Catalogue.entry(owner, random)));
    publish(first);
  }

  /// Most zones get the guards that the manual recommends, and a rollout policy. The others lack
  /// one protection, which would hide the faults of the rest.
  void protectZones() {
    for (DomainName zone : Catalogue.ZONES) {
      int kind = random.below(10);
      commands.setGuards(
          zone,
          kind == 0 ? OptionalInt.of(2) : OptionalInt.empty(),
          kind == 1 ? OptionalInt.empty() : OptionalInt.of(20),
          kind == 1 || kind == 2 ? Optional.empty() : Optional.of(Commands.HOUR));
      if (kind != 3) {
        commands.setStages(zone);
      }
    }
  }

  /// Makes an edit of about the size that the guard allows. From here on there are only gates, and
  /// TXT puts at the edited names. There is no budget, which would refuse most of that.
  void concentrateOnOneEdit() {
    commands.setGuards(Catalogue.SHOP, OptionalInt.empty(), OptionalInt.of(20), Optional.empty());
    List<DomainName> owners =
        files().entries().keySet().stream()
            .filter(owner ->
                owner.isBelow(Catalogue.SHOP)
                    && files().entries().get(owner).get(RecordType.A) instanceof Stated.Pooled)
            .limit(3 + random.below(2))
            .toList();
    if (owners.isEmpty()) {
      return;
    }
    PlanFiles next = files().copy();
    owners.forEach(owner -> changePath(next, owner, Catalogue.PATHS.getLast()));
    publish(next);
    actions.clear();
    actions.addAll(
        List.of(
            this::moveRollOut,
            () -> commands.put(random.pick(owners), RecordType.TXT, Catalogue.text(random))));
  }

  /// Adds the [Catalogue#PAIR] to the files.
  void addPair() {
    PlanFiles next = files().copy();
    Catalogue.PAIR.forEach(owner -> next.entries().put(owner, Catalogue.entry(owner, random)));
    publish(next);
  }

  /// From here on, most actions take names from the files or disturb the planners. Only a few of
  /// the other actions stay, because a running rollout prevents every retirement.
  void concentrateOnRetirement() {
    List<Runnable> others = List.copyOf(actions);
    actions.clear();
    actions.addAll(
        Collections.nCopies(random.pick(List.of(0, 2, 6)), () -> random.pick(others).run()));
    actions.addAll(Collections.nCopies(2 + random.below(2), this::removeName));
    actions.addAll(
        Collections.nCopies(
            8, () -> world.pass(Duration.ofSeconds(random.pick(List.of(11, 11, 21, 61))))));
    actions.addAll(List.of(this::restoreNames, this::advanceRollOuts, this::disturbDelivery));
    Stream.<Runnable>of(
            this::truncateFiles, this::changePermission, this::moveNameServer, this::disturb)
        .forEach(action ->
            actions.addAll(Collections.nCopies(random.pick(List.of(0, 0, 1, 3)), action)));
    Catalogue.ZONES.stream().filter(_ -> random.happens(0.9)).forEach(this::allowRetiring);
  }

  /// From here on, most actions disturb planners and backends.
  void concentrateOnPlanners() {
    PlannerFaults faults = new PlannerFaults(world, agents, random, eventLog);
    List<Runnable> others = List.copyOf(actions);
    actions.clear();
    actions.addAll(
        Collections.nCopies(random.pick(List.of(1, 2, 6)), () -> random.pick(others).run()));
    actions.addAll(Collections.nCopies(5, faults::disturb));
    actions.addAll(Collections.nCopies(3, faults::letPlannersReport));
    actions.addAll(Collections.nCopies(3, this::changeHealth));
    Stream.<Runnable>of(
            this::drainOrUndrain, this::editSchedule, this::restore, this::submitWithoutAddresses)
        .forEach(action ->
            actions.addAll(Collections.nCopies(random.pick(List.of(0, 0, 1, 2)), action)));
    if (random.happens(0.3)) {
      agents.enableAccess();
      actions.addAll(Collections.nCopies(4, faults::changeRole));
    }
    if (random.happens(0.6)) {
      commands.allowFailingClosed(random.happens(0.7) ? Catalogue.ZONES : favourites);
    }
  }

  /// From here on, most actions are commits at a few names, and their undo.
  void concentrateOnUndo() {
    List<DomainName> owners =
        Stream.concat(
                favourites.stream(),
                Stream.generate(() -> random.pick(Catalogue.SERVICES)).limit(3))
            .distinct()
            .toList();
    List<Runnable> others = List.copyOf(actions);
    actions.clear();
    actions.addAll(new Responder(judges, commands, random, owners).actions());
    actions.addAll(
        Collections.nCopies(random.pick(List.of(1, 3, 8)), () -> random.pick(others).run()));
    actions.addAll(Collections.nCopies(5, () -> commitAlike(owners)));
    actions.addAll(Collections.nCopies(3, this::moveRollOut));
    actions.addAll(List.of(this::changeHealth, this::changeHealth, this::revertFiles));
    Catalogue.ZONES.stream().filter(_ -> random.happens(0.7)).forEach(commands::setStages);
  }

  /// From here on, most actions are those of the [Hostmaster].
  void concentrateOnResolvers() {
    List<Runnable> others = List.copyOf(actions);
    actions.clear();
    actions.addAll(new Hostmaster(world, this, agents, commands, printed, random).actions());
    actions.addAll(
        Collections.nCopies(random.pick(List.of(3, 6, 12)), () -> random.pick(others).run()));
    if (random.happens(0.7)) {
      allowRetiringInWideZones();
    }
  }

  private void allowRetiringInWideZones() {
    Stream.of(Catalogue.SHOP, WideCatalogue.REVERSE)
        .forEach(zone -> commands.allowRetiring(zone, 2 * WideCatalogue.MACHINES.size()));
  }

  /// Takes the parent's record below the private zone and the address of a machine from the files.
  ///
  /// @return the names that the store has to retire for that
  List<DomainName> retireParentRecordAndPointer() {
    allowRetiringInWideZones();
    Set<DomainName> leaving = new TreeSet<>(files().entries().keySet());
    commit(files -> {
      files.entries().remove(WideCatalogue.PUBLIC_VPN);
      Hostmaster.move(files, WideCatalogue.MACHINES.getLast());
    });
    leaving.removeAll(files().entries().keySet());
    return List.copyOf(leaving);
  }

  /// Runs all commands that the drift prints; returns whether there were any.
  boolean followAllAdvice() {
    List<DriftSteps.Step> steps = printed.steps();
    steps.forEach(printed::run);
    return !steps.isEmpty();
  }

  /// Gives several names the same addresses, the same text, or both.
  private void commitAlike(List<DomainName> owners) {
    PlanFiles next = files().copy();
    Map<RecordType, Stated> change = new TreeMap<>();
    if (random.happens(0.7)) {
      change.put(RecordType.A, Catalogue.entry(Catalogue.WILDCARD, random).get(RecordType.A));
    }
    if (change.isEmpty() || random.happens(0.3)) {
      change.put(RecordType.TXT, Catalogue.text(random));
    }
    for (DomainName owner : owners) {
      if (Catalogue.SERVICES.contains(owner)
          && next.entries().containsKey(owner)
          && random.happens(0.8)) {
        SortedMap<RecordType, Stated> entry = new TreeMap<>(next.entries().get(owner));
        entry.putAll(change);
        next.entries().put(owner, entry);
      }
    }
    publish(next);
    if (random.happens(0.6)) {
      agents.round();
    }
  }

  private void editSchedule() {
    PlanFiles next = files().copy();
    for (DomainName owner : random.happens(0.5) ? Set.of(someName()) : files().entries().keySet()) {
      if (next.entries().containsKey(owner)) {
        changePools(next, owner, Stated.Pooled::withOtherSchedule);
      }
    }
    world.count(Situation.SCHEDULE_EDITED);
    publish(next);
  }

  private void restore() {
    if (agents.areIdle()) {
      eventLog.log(Commands.CALLER, () -> "restores a backup");
      world.count(Situation.RESTORED);
      judges.restore();
    }
  }

  /// A faulty plan leaves the names that may fail closed with only a text.
  private void submitWithoutAddresses() {
    PlanFiles faulty = PlanFiles.empty(world.namespace());
    for (View.Name name : judges.view().names().values()) {
      if (name.wanted().get(RecordType.A) instanceof Stated.Pooled record
          && record.policy() == Stated.Policy.FAIL_CLOSED
          && !Catalogue.ZONES.contains(name.owner())) {
        faulty
            .entries()
            .put(name.owner(), new TreeMap<>(Map.of(RecordType.TXT, Catalogue.text(random))));
      }
    }
    commands.submit(faulty, _ -> true);
  }

  private void allowRetiring(DomainName zone) {
    commands.allowRetiring(zone, 1 + random.below(3));
  }

  private void changePermission() {
    if (random.happens(0.2)) {
      commands.send(new Command.SetRetirement(someZone(), Optional.empty()));
    } else {
      allowRetiring(someZone());
    }
  }

  private void removeName() {
    remove(List.of(random.pick(random.happens(0.4) ? favourites : Catalogue.ALL)));
  }

  private void truncateFiles() {
    DomainName zone = someZone();
    remove(
        files().entries().reversed().keySet().stream()
            .filter(owner -> owner.isBelow(zone))
            .limit(random.skewed(2, Catalogue.ALL.size()))
            .toList());
  }

  private void remove(List<DomainName> owners) {
    PlanFiles next = files().copy();
    owners.forEach(next.entries()::remove);
    publish(next);
  }

  /// Gives each name that has left the files its last entry again.
  void restoreNames() {
    PlanFiles next = files().copy();
    versions.forEach(version -> next.entries().putAll(version.entries()));
    publish(next);
  }

  /// Takes the [Catalogue#PAIR] from the files, under a permission whose budget fits it exactly.
  void retirePair() {
    commands.allowRetiring(Catalogue.SHOP, Catalogue.PAIR.size());
    remove(Catalogue.PAIR);
  }

  void commitAddress(DomainName owner, int site) {
    PlanFiles next = files().copy();
    Stated.Fixed addresses = Stated.Fixed.of(60, Catalogue.servers(RecordType.A, site, 2));
    next.entries().put(owner, new TreeMap<>(Map.of(RecordType.A, addresses)));
    publish(next);
  }

  /// Takes a name from the files, without a permission to retire it.
  void revertName(DomainName owner) {
    commands.send(new Command.SetRetirement(Catalogue.zoneOf(owner), Optional.empty()));
    remove(List.of(owner));
  }

  private void moveNameServer() {
    DomainName server = someName();
    if (!server.equals(Catalogue.WILDCARD)) {
      commands.put(
          Catalogue.zoneOf(server), RecordType.NS, Stated.Fixed.of(60, List.of(server.toString())));
    }
  }

  private void disturbDelivery() {
    boolean losesFiles = random.happens(0.4);
    eventLog.log(
        "world", () -> losesFiles ? "a planner loses its files" : "a planner gets no newer files");
    agents.interruptDelivery(agents.somePlanner(), losesFiles);
  }

  void act() {
    random.pick(actions).run();
  }

  private DomainName someName() {
    return random.pick(random.happens(0.7) ? favourites : world.namespace().editable());
  }

  private DomainName someZone() {
    return random.happens(0.75) ? Catalogue.SHOP : Catalogue.BRAND;
  }

  /// Publishes an edited copy of the newest files.
  void commit(Consumer<PlanFiles> edit) {
    PlanFiles next = files().copy();
    edit.accept(next);
    publish(next);
  }

  void publish(PlanFiles files) {
    files.expectPointers();
    for (DomainName owner : world.namespace().names()) {
      if (!versions.isEmpty()
          && !Objects.equals(files.entries().get(owner), files().entries().get(owner))) {
        eventLog.log(
            Commands.CALLER,
            () ->
                "writes the entry %s: %s"
                    .formatted(owner, files.entries().getOrDefault(owner, new TreeMap<>())));
      }
    }
    versions.add(files);
    agents.publish(files);
  }

  private void editFiles() {
    PlanFiles next = files().copy();
    List<DomainName> owners =
        random.happens(0.05)
            ? Catalogue.BELOW_WILDCARD
            : Stream.generate(this::someName)
                .limit(random.pick(List.of(1, 1, 1, 2, 2, 3, 4, 9)))
                .toList();
    int kind = random.below(10);
    String path = random.happens(0.4) ? Catalogue.MISSPELT_PATH : random.pick(Catalogue.PATHS);
    for (DomainName owner : owners) {
      if (kind < 2 && next.entries().containsKey(owner)) {
        changePath(next, owner, path);
      } else if (kind == 2 && owners.size() == 1) {
        next.entries().remove(owner);
      } else {
        next.entries().put(owner, Catalogue.entry(owner, random));
      }
    }
    publish(next);
  }

  private static void changePath(PlanFiles files, DomainName owner, String path) {
    changePools(files, owner, record -> record.withPath(path));
  }

  private static void changePools(
      PlanFiles files, DomainName owner, UnaryOperator<Stated.Pooled> change) {
    SortedMap<RecordType, Stated> entry = new TreeMap<>(files.entries().get(owner));
    entry.replaceAll(
        (_, stated) -> stated instanceof Stated.Pooled pooled ? change.apply(pooled) : stated);
    files.entries().put(owner, entry);
  }

  private void revertFiles() {
    publish(recent(versions.subList(0, Math.max(1, versions.size() - 1))).copy());
  }

  private <T> T recent(List<T> all) {
    return all.get(all.size() - 1 - (int) random.skewed(0, all.size()));
  }

  private int someSite() {
    return random.happens(0.4) ? 1 : 1 + random.below(Catalogue.SITES);
  }

  private void changeHealth() {
    SortedSet<String> dead = world.dead();
    int site = someSite();
    int server = 1 + random.below(Catalogue.SERVERS);
    switch (random.below(10)) {
      case 0 -> dead.clear();
      case 1, 2 -> dead.removeIf(_ -> random.happens(0.5));
      case 3 ->
          Catalogue.FAMILIES.forEach(
              family -> dead.addAll(Catalogue.servers(family, site, Catalogue.SERVERS)));
      case 4 -> dead.add(random.pick(Catalogue.HOSTS));
      case 5 -> dead.add(Catalogue.address(random.pick(Catalogue.FAMILIES), site, server));
      case 6 -> {
        world.moveCdn(site);
        eventLog.log("world", () -> "%s moves to site %d".formatted(Catalogue.CDN, site));
      }
      default ->
          Catalogue.FAMILIES.forEach(family -> dead.add(Catalogue.address(family, site, server)));
    }
    eventLog.log("world", () -> "dead: " + dead);
  }

  private void moveRollOut() {
    DomainName zone = someZone();
    commands
        .rollOut(zone)
        .ifPresent(rollOut -> {
          switch (random.below(6)) {
            case 0 -> commands.send(new Command.AbortRollOut(zone, rollOut.id()));
            case 1 -> commands.reportGate(zone, rollOut, GateAnswer.Verdict.FAILED);
            default -> commands.advance(zone, rollOut);
          }
        });
  }

  private void editManually() {
    DomainName owner = someName();
    View.Name name = judges.view().at(owner);
    if (name.addresses().isEmpty() && !name.pooled().containsKey(RecordType.A)) {
      return;
    }
    switch (random.below(6)) {
      case 0 -> commands.deleteText(owner);
      case 1 -> commands.put(owner, RecordType.A, Catalogue.fixed(random));
      case 2 ->
          commands.put(
              Catalogue.zoneOf(owner),
              RecordType.NS,
              Stated.Fixed.of(60, List.of("ns" + random.below(3) + ".invalid.")));
      default -> commands.put(owner, RecordType.TXT, Catalogue.text(random));
    }
  }

  private void rollBack() {
    List<Long> plans = judges.enacted();
    Command.Selection selection =
        plans.isEmpty() || random.happens(0.3)
            ? new Command.Selection.Endpoints(List.of(someName()))
            : new Command.Selection.LiveFrom(recent(plans));
    commands.rollBack(selection);
  }

  private void giveBack() {
    commands.send(new Command.GiveBack(List.of(someName())));
  }

  /// Submits some of the files manually, and leaves the plan to the enactors.
  private void submit() {
    commands.submit(
        recent(versions), owner -> favourites.contains(owner) || Catalogue.ZONES.contains(owner));
  }

  private void abandon() {
    store.state().plans().sealedNewestFirst().stream()
        .skip(random.below(2))
        .findFirst()
        .ifPresent(plan -> commands.send(new Command.AbandonPlan(plan.generation())));
  }

  private void drainOrUndrain() {
    List<Long> drains = world.drains();
    commands.send(
        random.below(3) < drains.size() ? new Command.Undrain(random.pick(drains)) : someDrain());
  }

  /// Two servers of the first site fail while a third is being drained, so that a guard has to
  /// choose which address it keeps.
  private void failDuringMaintenance() {
    int drained = 1 + random.below(Catalogue.SERVERS);
    commands.send(drain(1, drained));
    for (int next = drained; next < drained + 2; next++) {
      int server = 1 + next % Catalogue.SERVERS;
      Catalogue.FAMILIES.forEach(family -> world.dead().add(Catalogue.address(family, 1, server)));
    }
    eventLog.log("world", () -> "dead: " + world.dead());
  }

  /// The drain of one server or of a whole site.
  Command.Drain someDrain() {
    return drain(someSite(), random.below(Catalogue.SERVERS));
  }

  /// @param server 0 for the whole site
  private Command.Drain drain(int site, int server) {
    List<Network> networks =
        Catalogue.FAMILIES.stream()
            .map(family -> RdataText.parse(family, Catalogue.address(family, site, server)))
            .map(base -> new Network(base, Byte.SIZE * (base.length() - (server == 0 ? 1 : 0))))
            .toList();
    return new Command.Drain(
        networks,
        List.of(random.happens(0.7) ? new Scope.WholeStore() : new Scope.OneZone(someZone())),
        random.happens(0.3)
            ? Optional.of(Duration.ofSeconds(random.between(10, 600)))
            : Optional.empty(),
        random.happens(0.2));
  }

  private void freezeOrUnfreeze() {
    if (random.below(2) < world.freezes().size()) {
      commands.send(new Command.Unfreeze(random.pick(world.freezes())));
    } else {
      commands.send(
          new Command.Freeze(
              random.happens(0.2)
                  ? new Command.Held.WholeZone(someZone())
                  : new Command.Held.Endpoints(List.of(someName()))));
    }
  }

  private void override() {
    switch (random.below(5)) {
      case 0 -> commands.grant(List.of(RollOutPolicy.RULE), List.of(someZone()), 1);
      case 1 -> commands.grant(GUARDS_OF_NAMES, favourites, 1);
      default -> commands.grant(List.of(MaxEndpointsChanged.RULE), List.of(someZone()), 1);
    }
  }

  private void disturb() {
    switch (random.below(4)) {
      case 0 -> {
        eventLog.log(Commands.CALLER, () -> "breaks the files");
        agents.breakFiles();
      }
      case 1 -> {
        eventLog.log(Commands.CALLER, () -> "changes the leader");
        store.changeLeader();
      }
      default -> {
        eventLog.log(Commands.CALLER, () -> "restarts a planner");
        agents.restartPlanner();
      }
    }
  }

  private void letTimePass() {
    world.pass(Duration.ofMinutes(random.pick(List.of(2, 30, 62))));
  }

  /// Does what the manual asks of an operator who wants the newest files everywhere. The rollout
  /// policies, the drains and the dead backends stay.
  ///
  /// @param givesBack whether to end rollbacks and manual changes too
  void clearTheWay(boolean givesBack) {
    eventLog.log(Commands.CALLER, () -> "clears the way for the newest files");
    agents.publish(files());
    agents.repairPlanners();
    world.freezes().forEach(held -> commands.send(new Command.Unfreeze(held)));
    store.state().plans().sealedNewestFirst().stream()
        .filter(plan -> !plan.origin().isPlanner())
        .forEach(plan -> commands.send(new Command.AbandonPlan(plan.generation())));
    commands.unfreezeNames();
    if (givesBack) {
      commands.send(new Command.GiveBack(world.namespace().names()));
    }
    commands.grant(GUARDS_OF_NAMES, world.namespace().names(), 1000);
    allowOneLargeChange();
  }

  boolean repairClosedRecords() {
    boolean isRepaired = commands.repairClosedRecords(files());
    if (isRepaired) {
      eventLog.log("world", () -> "dead: " + world.dead());
    }
    return isRepaired;
  }

  void giveBackRejectedAddresses() {
    commands.giveBackRejectedAddresses(files());
  }

  boolean advanceRollOuts() {
    return commands.advanceRollOuts();
  }

  void allowOneLargeChange() {
    Catalogue.ZONES.forEach(
        zone -> commands.grant(List.of(MaxEndpointsChanged.RULE), List.of(zone), 1));
  }
}
