package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.Provenances;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceZone;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.zone.NameState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/// The state machine in the terms of `Head.tla`. This class plays the planners: it compares a
/// commit with the real state, and sends what it has found.
final class HeadMachine implements Counterpart<HeadMachine.World> {
  private static final String OTHER_SOURCE = "theirs";
  private static final int ABSENT = 0;
  private static final List<RecordSets> MAIL_ENTRIES =
      List.of(RecordSets.NONE, mailTo("a"), mailTo("b"));
  private static final List<RecordSets> HOST_ENTRIES =
      List.of(RecordSets.NONE, Sender.contents(List.of(1)), Sender.contents(List.of(2)));

  /// All commits also have these names, which keep the module's names below half of the zone.
  private static final List<String> STEADY_NAMES = List.of("v", "w", "x", "y", "z");

  /// @param opened by planner, the generation of its open plan
  /// @param work by planner, what it is about to send
  record World(
      Sender store, PVector<Map<?, ?>> repo, PMap<Object, Long> opened, PMap<Object, Work> work) {
    World with(Sender next) {
      return new World(next, repo, opened, work);
    }
  }

  record Work(List<Command.Desired> edits, Offer offer) {}

  private final Map<String, DomainName> owners = new TreeMap<>();

  HeadMachine(Map<String, Object> constants) {
    Sender.members(constants.get("Names"), String.class)
        .forEach(name -> owners.put(name, owner(name)));
  }

  private static DomainName owner(Object name) {
    return DomainName.of(name + "." + Numbers.APEX);
  }

  private static RecordSets mailTo(String host) {
    byte[] name = owner(host).toWire();
    byte[] withPreference = new byte[Short.BYTES + name.length];
    System.arraycopy(name, 0, withPreference, Short.BYTES, name.length);
    return RecordSets.of(RecordSet.of(RecordType.MX, Sender.TTL_SECONDS, Rdata.of(withPreference)));
  }

  private static List<RecordSets> entries(String name) {
    return name.equals("mx") ? MAIL_ENTRIES : HOST_ENTRIES;
  }

  private static Command.Desired edit(String name, Object entry) {
    return new Command.Desired(owner(name), entries(name).get((Integer) entry));
  }

  @Override
  public World start() {
    Set<String> first = names(Set.of("a", "mx")::contains);
    Retirement.Terms terms = new Retirement.Terms(Sender.window(1), 100, Sender.window(1));
    Sender empty =
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .with(SourceCommands.join("", SourceCommands.SOURCE))
            .with(new Command.SetRetirement(Numbers.APEX, Optional.of(terms)));
    List<Command.Desired> all =
        Stream.concat(first.stream(), STEADY_NAMES.stream())
            .sorted()
            .map(name -> edit(name, 1))
            .toList();
    return new World(
        SourceCommands.withLivePlan(empty, 1, all).later(Sender.TICK),
        TreePVector.singleton(byName(name -> first.contains(name) ? 1 : ABSENT)),
        HashTreePMap.empty(),
        HashTreePMap.empty());
  }

  @Override
  public World after(World before, String action, List<Object> arguments) {
    return switch (action) {
      case "Commit" ->
          new World(
              before.store(),
              before.repo().plus((Map<?, ?>) arguments.getFirst()),
              before.opened(),
              before.work());
      case "PlanAtOnce" ->
          send(
              compare(before, action, (Integer) arguments.getFirst(), (Set<?>) arguments.get(1)),
              action);
      case "OpenPlan" -> open(before, arguments.getFirst(), before.repo().size());
      case "Compare" -> compare(before, arguments.getFirst(), (Integer) arguments.get(1), Set.of());
      case "SealPlan", "OfferVersions" -> send(before, arguments.getFirst());
      case "ForgetSource" -> before.with(forget(before));
      default -> before.with(afterOthers(before.store(), action, arguments));
    };
  }

  /// Without its source, a stalled planner would be refused before its offer is judged.
  private static Sender forget(World before) {
    Optional<DomainName> zone = Optional.of(Numbers.APEX).filter(_ -> !before.work().isEmpty());
    return before.store().with(new Command.ForgetSource(SourceCommands.SOURCE, zone));
  }

  private static World open(World before, Object planner, int commit) {
    Sender store = before.store().with(SourceCommands.open(commit));
    return new World(
        store,
        before.repo(),
        before.opened().plus(planner, store.state().lastGeneration()),
        before.work());
  }

  private World compare(World before, Object planner, int commit, Set<?> omitted) {
    State state = before.store().state();
    Map<?, ?> files = before.repo().get(commit - 1);
    Set<String> inFiles = names(name -> !files.get(name).equals(ABSENT));
    Set<String> inHead = namesIn(SourceCommands.stored(state).names());
    List<Command.Desired> edits =
        inFiles.stream()
            .filter(
                name -> !omitted.contains(name) && !files.get(name).equals(planned(state, name)))
            .sorted()
            .map(name -> edit(name, files.get(name)))
            .toList();
    Offer.Move move =
        new Offer.Move(
            omitted.isEmpty() ? HeadProgress.Extent.PLANNED : HeadProgress.Extent.PARTLY_PLANNED,
            onlyIn(inFiles, inHead),
            onlyIn(inHead, inFiles));
    Work work = new Work(edits, SourceCommands.offer(state, SourceCommands.SOURCE, commit, move));
    World next =
        edits.isEmpty() || before.opened().containsKey(planner)
            ? before
            : open(before, planner, commit);
    return new World(next.store(), next.repo(), next.opened(), next.work().plus(planner, work));
  }

  private List<DomainName> onlyIn(Set<String> these, Set<String> others) {
    return these.stream().filter(name -> !others.contains(name)).map(owners::get).toList();
  }

  private static World send(World before, Object planner) {
    Work work = before.work().get(planner);
    Sender store =
        work.edits().isEmpty()
            ? before.store().trying(Sender.ROOT, new Command.OfferVersions(work.offer()))
            : SourceCommands.sealing(
                before.store(), before.opened().get(planner), work.edits(), work.offer());
    return new World(
        store, before.repo(), before.opened().minus(planner), before.work().minus(planner));
  }

  /// The steps of enactors, the leader and people.
  private Sender afterOthers(Sender store, String action, List<Object> arguments) {
    return switch (action) {
      case "EnactPlan" -> {
        List<DomainName> at = List.of(owner(arguments.get(1)));
        long plan = waiting(store.state(), at).get((Integer) arguments.getFirst() - 1);
        yield store.with(
            new Command.EnactPlan(
                plan, new Command.Scope.Named(at), Command.Mode.INDEPENDENT, List.of()));
      }
      case "Retire" -> store.with(new Command.Retire(SourceCommands.SOURCE, Numbers.APEX));
      case "Tick" -> store.later(Sender.TICK);
      case "AbandonPlan" ->
          store.with(
              new Command.AbandonPlan(
                  waiting(store.state(), owners.values()).get((Integer) arguments.getFirst() - 1)));
      case "Overtake" -> overtake(store, owner(arguments.getFirst()));
      case "RollBack" -> store.with(SourceCommands.rollBack(owner(arguments.getFirst())));
      case "GiveBack" -> store.with(new Command.GiveBack(List.of(owner(arguments.getFirst()))));
      case "Delete" ->
          store.trying(Sender.ROOT, deletion(owner(arguments.getFirst()), Optional.empty()));
      case "JoinSource" -> {
        Offer.Move move =
            new Offer.Move(
                HeadProgress.Extent.PLANNED, List.of(owner(arguments.getFirst())), List.of());
        Sender joined = store.with(SourceCommands.join("", OTHER_SOURCE));
        yield joined.with(
            new Command.OfferVersions(SourceCommands.offer(joined.state(), OTHER_SOURCE, 1, move)));
      }
      case "OtherEdit" -> otherEdit(store, (String) arguments.getFirst());
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static Sender otherEdit(Sender store, String name) {
    int entry = entries(name).indexOf(store.state().zones().contents(owner(name)));
    int version =
        (int)
            store
                .state()
                .sources()
                .find(OTHER_SOURCE, Numbers.APEX)
                .orElseThrow()
                .head()
                .version()
                .digest();
    return SourceCommands.withLivePlan(
        store, OTHER_SOURCE, version + 1, List.of(edit(name, 3 - entry)));
  }

  /// The name is given back, because the module has no marks for such a manual change.
  private static Sender overtake(Sender store, DomainName owner) {
    RecordSet text =
        RecordSet.of(RecordType.TXT, Sender.TTL_SECONDS, Rdata.of(new byte[] {1, 'x'}));
    return store
        .with(
            new Command.PutRecordSets(List.of(new Command.Put(owner, text)), List.of(), List.of()))
        .with(deletion(owner, Optional.of(RecordType.TXT)))
        .with(new Command.GiveBack(List.of(owner)));
  }

  private static Command deletion(DomainName owner, Optional<RecordType> type) {
    return new Command.DeleteRecordSets(
        List.of(new Command.Deletion(owner, type)), List.of(), List.of());
  }

  /// The generations of the plans that can still go live at one of these names, the newest first.
  private static List<Long> waiting(State state, Collection<DomainName> at) {
    return state.plans().sealedNewestFirst().stream()
        .filter(plan ->
            at.stream()
                .anyMatch(owner ->
                    plan.contents().covers(owner)
                        && plan.generation() > state.zones().at(owner).generation()))
        .map(Plan.Sealed::generation)
        .toList();
  }

  private int planned(State state, String name) {
    NameState found = state.zones().at(owners.get(name));
    RecordSets settled =
        found.provenance() instanceof Provenance.ByHand edit && !found.contents().isEmpty()
            ? edit.planned()
            : found.contents();
    return entries(name)
        .indexOf(
            new Provenances(state)
                .waiting(found)
                .map(plan -> plan.contents().endpoints().get(found.owner()))
                .orElse(settled));
  }

  @Override
  public Object compared(World world) {
    State state = world.store().state().at(world.store().now());
    Optional<SourceZone> stored = state.sources().find(SourceCommands.SOURCE, Numbers.APEX);
    return Map.of(
        "zone", byName(name -> entries(name).indexOf(state.zones().contents(owners.get(name)))),
        "planned", byName(name -> planned(state, name)),
        "plans", waiting(state, owners.values()).size(),
        "theirs", byName(name -> theirs(state, owners.get(name))),
        "head", stored.map(it -> head(state, it)).orElse(Map.of("exists", false)),
        "isWhollyLive",
            stored.filter(it -> HeadLiveness.obstacle(state, it).isEmpty()).isPresent());
  }

  private Map<String, Object> head(State state, SourceZone stored) {
    HeadProgress progress = stored.head().progress();
    Set<String> marks = namesIn(stored.marks());
    Predicate<String> hasWaited =
        name ->
            progress
                    .liveTime(state.clock())
                    .compareTo(stored.marks().get(owners.get(name)).liveTime())
                > 0;
    return Map.of(
        "exists", true,
        "commit", SourceCommands.headVersion(state),
        "names", namesIn(stored.names()),
        "marks", marks,
        "due", names(name -> marks.contains(name) && hasWaited.test(name)),
        "isPlanned", stored.extent() == HeadProgress.Extent.PLANNED,
        "delayRuns", progress.liveSince().isPresent());
  }

  private static String theirs(State state, DomainName owner) {
    if (state.sources().of(OTHER_SOURCE).noneMatch(it -> it.names().containsKey(owner))) {
      return "no";
    }
    return state.sources().ownerOf(state.zones().at(owner)).orElseThrow().equals(OTHER_SOURCE)
        ? "first"
        : "second";
  }

  private Set<String> namesIn(Map<DomainName, ?> table) {
    return names(name -> table.containsKey(owners.get(name)));
  }

  private Set<String> names(Predicate<String> test) {
    return owners.keySet().stream().filter(test).collect(Collectors.toSet());
  }

  private Map<String, Object> byName(Function<String, Object> value) {
    return owners.keySet().stream().collect(Collectors.toMap(name -> name, value));
  }
}
