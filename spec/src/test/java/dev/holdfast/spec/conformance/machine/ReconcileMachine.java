package dev.holdfast.spec.conformance.machine;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planner.FilesDigest;
import dev.holdfast.agents.planner.PlannerDecisions;
import dev.holdfast.agents.planner.PlannerDecisions.Entered;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.NameState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/// The state machine and the decisions of one planner in the terms of `Reconcile.tla`.
///
/// The module decides when the planner reads, compares, seals and withdraws, and the product's code
/// decides what. The class `Planner`, which times these steps and remembers which names have
/// entered the files, cannot be copied for each branch of the search. The simulation tests it.
final class ReconcileMachine implements Counterpart<ReconcileMachine.World> {

  /// The files that the planner has read.
  ///
  /// @param number their version number, which grows with each change that the planner reads
  /// @param entered the names that it has seen entering its files, as the planner remembers them
  record Read(
      Map<DomainName, Integer> entries,
      int number,
      DirectoryContents directory,
      FilesVersion version,
      Map<DomainName, Entered> entered) {}

  /// @param files the address of each name, as the author of the files has them
  /// @param open the generation of the plan that the planner is writing, or 0
  /// @param proposals what it has decided to write into that plan
  record World(
      Sender store,
      PMap<DomainName, Integer> files,
      Read read,
      long open,
      List<Command.Desired> proposals) {

    World with(Sender next) {
      return new World(next, files, read, open, proposals);
    }

    World sending(Command command) {
      return with(store.trying(Sender.ROOT, command));
    }

    World writing(long generation, List<Command.Desired> next) {
      return new World(store, files, read, generation, next);
    }

    PlannerDecisions decisions() {
      return new PlannerDecisions(
          store.state(),
          Sender.ROOT,
          SourceCommands.SOURCE,
          read.directory(),
          read.version(),
          read.entered());
    }

    /// The plans that can still go live at a name, the newest first.
    List<Plan.Sealed> waiting(DomainName owner) {
      long fence = store.state().zones().at(owner).generation();
      return store.state().plans().sealedNewestFirst().stream()
          .filter(plan -> plan.generation() > fence && plan.contents().covers(owner))
          .toList();
    }
  }

  private final List<String> names;
  private final List<DomainName> owners;

  ReconcileMachine(Map<String, Object> constants) {
    this.names = Sender.members(constants.get("Names"), String.class);
    this.owners = names.stream().map(Numbers::owner).toList();
  }

  @Override
  public World start() {
    Sender joined =
        Sender.EMPTY.withZone(Numbers.APEX).with(SourceCommands.join("", SourceCommands.SOURCE));
    PMap<DomainName, Integer> files =
        TreePMap.from(owners.stream().collect(Collectors.toMap(owner -> owner, _ -> 1)));
    Read first = read(files, 1, joined.state().revision(), Map.of());
    World sealed = seal(compare(open(new World(joined, files, first, 0, List.of()))));
    return sealed.with(sealed.store().enactingNewestPlan());
  }

  @Override
  public World after(World world, String action, List<Object> arguments) {
    Object first = arguments.getFirst();
    Object last = arguments.getLast();
    return switch (action) {
      case "EditFiles" -> edit(world, owner(first), (Integer) last);
      case "ReadFiles" -> takeIn(world, world.files(), entered(world));
      case "Restart" ->
          takeIn(world, (Boolean) last ? world.files() : world.read().entries(), Map.of());
      case "OpenPlan" -> open(world);
      case "Compare" -> compare(world);
      case "SealPlan" -> seal(world);
      case "Withdraw" -> withdraw(world);
      case "EnactNewest" -> enact(world, world.waiting(owner(first)).getFirst(), owner(first));
      case "EnactOlder" -> enact(world, world.waiting(owner(first)).getLast(), owner(first));
      case "Abandon" -> abandon(world, (Boolean) first);
      case "Put" -> world.sending(put(owner(first), arguments.get(1), (Integer) last));
      case "Freeze", "Unfreeze" -> world.sending(world.store().freezeOrUnfreeze(owner(first)));
      default -> throw new IllegalArgumentException("the comparison lacks the action " + action);
    };
  }

  private static World edit(World world, DomainName owner, int entry) {
    PMap<DomainName, Integer> files =
        entry == 0 ? world.files().minus(owner) : world.files().plus(owner, entry);
    return new World(world.store(), files, world.read(), world.open(), world.proposals());
  }

  private static Map<DomainName, Entered> entered(World world) {
    Map<DomainName, Entered> entered = new HashMap<>(world.read().entered());
    world.files().keySet().stream()
        .filter(owner -> !world.read().entries().containsKey(owner))
        .forEach(owner ->
            entered.put(
                owner,
                new Entered(world.read().version().since(), world.store().state().revision())));
    return entered;
  }

  private static World takeIn(
      World world, Map<DomainName, Integer> entries, Map<DomainName, Entered> entered) {
    int number = world.read().number() + (entries.equals(world.read().entries()) ? 0 : 1);
    Read read = read(entries, number, world.store().state().revision(), entered);
    return new World(world.store(), world.files(), read, 0, List.of());
  }

  private static Read read(
      Map<DomainName, Integer> entries,
      int number,
      long revision,
      Map<DomainName, Entered> entered) {
    SortedMap<DomainName, RecordSets> wishes = new TreeMap<>();
    entries.forEach(
        (owner, value) -> wishes.put(owner, RecordSets.of(set("A", value), set("TXT", 1))));
    PlannedContents contents =
        new PlannedContents(
            SortedTable.copyOf(wishes),
            SortedTable.empty(),
            SortedTable.empty(),
            Set.of(Numbers.APEX),
            List.of(),
            List.of(),
            List.of(),
            List.of());
    DirectoryContents.Zone zone =
        new DirectoryContents.Zone(true, Optional.empty(), Optional.of(Checkout.of(number)), false);
    return new Read(
        entries,
        number,
        new DirectoryContents(
            contents, DirectoryContents.NONE.zones().plus(Numbers.APEX, zone), Optional.empty()),
        new FilesVersion(FilesDigest.of(contents).whole(), revision),
        entered);
  }

  private static World open(World world) {
    SourceFiles source =
        new SourceFiles(SourceCommands.SOURCE, Checkout.of(world.read().number()), false);
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES,
            "planner",
            world.read().version(),
            false,
            true,
            Optional.of(source));
    Sender opened = world.store().with(new Command.OpenPlan(Optional.of(origin)));
    return world.with(opened).writing(opened.state().lastGeneration(), List.of());
  }

  private World compare(World world) {
    PlannerDecisions decisions = world.decisions();
    List<Command.Desired> proposals =
        owners.stream().flatMap(owner -> decisions.at(owner).proposal().stream()).toList();
    return proposals.isEmpty()
        ? world.sending(new Command.AbandonPlan(world.open())).writing(0, proposals)
        : world.writing(world.open(), proposals);
  }

  private static World seal(World world) {
    Offer offer =
        world.decisions().offer(world.proposals().stream().map(Command.Desired::owner).toList());
    return world
        .with(SourceCommands.sealing(world.store(), world.open(), world.proposals(), offer))
        .writing(0, List.of());
  }

  private World withdraw(World world) {
    PlannerDecisions decisions = world.decisions();
    long oldest =
        owners.stream()
            .flatMap(owner -> decisions.at(owner).withdrawal().stream())
            .min(Long::compare)
            .orElseThrow();
    return world.sending(new Command.AbandonPlan(oldest));
  }

  private World abandon(World world, boolean isNewest) {
    List<Long> waiting =
        owners.stream()
            .flatMap(owner -> world.waiting(owner).stream())
            .map(Plan::generation)
            .sorted()
            .toList();
    return world.sending(
        new Command.AbandonPlan(isNewest ? waiting.getLast() : waiting.getFirst()));
  }

  private static World enact(World world, Plan plan, DomainName owner) {
    return world.sending(
        new Command.EnactPlan(
            plan.generation(),
            new Command.Scope.Named(List.of(owner)),
            Command.Mode.INDEPENDENT,
            List.of()));
  }

  private static Command put(DomainName owner, Object type, int value) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, set(type, value))), List.of(), List.of());
  }

  private static DomainName owner(Object name) {
    return Numbers.owner((String) name);
  }

  /// The value is the fourth octet of either type.
  private static RecordSet set(Object type, int value) {
    return type.equals("A")
        ? RecordSet.of(RecordType.A, Sender.TTL_SECONDS, Sender.value(value))
        : RecordSet.of(
            RecordType.TXT, Sender.TTL_SECONDS, Rdata.of(new byte[] {3, 'v', '=', (byte) value}));
  }

  private static Map<String, Integer> values(RecordSets contents) {
    return contents.asList().stream()
        .collect(
            Collectors.toMap(
                set -> set.type().toString(), set -> (int) set.rdata().getFirst().octetAt(3)));
  }

  @Override
  public Object compared(World world) {
    PlannerDecisions decisions = world.decisions();
    Map<String, Object> compared = new HashMap<>();
    for (String name : names) {
      NameState found = world.store().state().zones().at(owner(name));
      Optional<Provenance.ByHand> mark =
          found.provenance() instanceof Provenance.ByHand edit
              ? Optional.of(edit)
              : Optional.empty();
      compared.put(
          name,
          Map.of(
              "contents",
              values(found.contents()),
              "types",
              mark.stream()
                  .flatMap(it -> it.types().stream())
                  .map(RecordType::toString)
                  .collect(Collectors.toSet()),
              "planned",
              values(mark.map(Provenance.ByHand::planned).orElse(found.contents())),
              "waiting",
              waiting(world, owner(name)),
              "decision",
              decisions.at(owner(name)).kind()));
    }
    return compared;
  }

  private static Set<Object> waiting(World world, DomainName owner) {
    Set<Object> waiting = new HashSet<>();
    for (Plan.Sealed plan : world.waiting(owner)) {
      waiting.add(
          Map.of(
              "contents",
              values(plan.contents().endpoints().get(owner)),
              "ends",
              plan.contents().intent(owner).endsHandEdit(),
              "isNewest",
              waiting.isEmpty()));
    }
    return waiting;
  }
}
