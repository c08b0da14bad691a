package dev.holdfast.protocol.plans;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.SetEdit;
import dev.holdfast.format.Feature;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.core.Fence;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.PlanEffects;
import dev.holdfast.protocol.write.PlanMerge;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.NameState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The record sets that a plan has changed, and those that it has yet to change.
///
/// One change of the files can reach the names through several plans: a deployment runs twice, or a
/// planner repeats what still waits. An operator sees only one of those numbers, so a plan also
/// stands for the predecessors that it repeats, and for the values that later plans have carried
/// for it.
public final class PlanEdits {

  private final State state;

  /// The plan and the predecessors for which it stands, newest first.
  private final List<Plan> plans;

  private PlanEdits(State state, List<Plan> plans) {
    this.state = state;
    this.plans = plans;
  }

  public static PlanEdits of(State state, Plan plan) {
    List<Plan> alike = new ArrayList<>(List.of(plan));
    for (Plan earlier :
        state.plans().byGeneration().headMap(plan.generation(), false).descendingMap().values()) {
      if (wasSealed(plan) && wasSealed(earlier) && repeats(alike.getLast(), earlier)) {
        if (state.has(Feature.REPLACED_PREDECESSORS)
            && isReplaced(state, earlier, alike.getLast())) {
          break;
        }
        alike.add(earlier);
      } else if (wasSealed(earlier) && haveSameMaker(plan, earlier)) {
        break;
      }
    }
    PlanEdits all = new PlanEdits(state, alike);
    return alike.size() == 1 ? all : new PlanEdits(state, all.ofOneChange());
  }

  /// The edits of a plan without those of its predecessors, which are costly to find.
  public static PlanEdits alone(State state, Plan plan) {
    return new PlanEdits(state, List.of(plan));
  }

  private static boolean wasSealed(Plan plan) {
    return plan instanceof Plan.Sealed
        || plan instanceof Plan.Cleaned it && it.sealedAt().isPresent();
  }

  private static boolean haveSameMaker(Plan one, Plan other) {
    Optional<String> source = one.origin().sourceFiles().map(SourceFiles::source);
    return source.isPresent()
        ? source.equals(other.origin().sourceFiles().map(SourceFiles::source))
        : one.opened().author().equals(other.opened().author());
  }

  /// Whether the maker of `earlier` has given one of the names another value before `repeat`, which
  /// somebody else has made. That plan then returns to an older version, and is a change of its
  /// own.
  private static boolean isReplaced(State state, Plan earlier, Plan repeat) {
    return repeat instanceof Plan.Sealed again
        && state
            .plans()
            .byGeneration()
            .subMap(earlier.generation(), false, repeat.generation(), false)
            .values()
            .stream()
            .anyMatch(it ->
                it instanceof Plan.Sealed between
                    && haveSameMaker(earlier, between)
                    && differAtSomeName(between, again));
  }

  private static boolean differAtSomeName(Plan.Sealed one, Plan.Sealed other) {
    return one.contents().endpoints().keySet().stream()
        .filter(other.contents()::covers)
        .anyMatch(owner -> !one.contents().wanted(owner).isSameAs(other.contents().wanted(owner)));
  }

  private static boolean repeats(Plan plan, Plan earlier) {
    return haveSameContents(plan, earlier)
        || haveSameFiles(plan, earlier)
            && plan instanceof Plan.Sealed rest
            && earlier instanceof Plan.Sealed whole
            && rest.contents().endpoints().keySet().stream().allMatch(whole.contents()::covers);
  }

  /// A digest leaves out pools and checks.
  private static boolean haveSameContents(Plan one, Plan other) {
    return one.digest().equals(other.digest())
        && (one instanceof Plan.Sealed first && other instanceof Plan.Sealed second
            ? first.contents().intents().equals(second.contents().intents())
            : one.origin().files().digest() == other.origin().files().digest());
  }

  public static boolean haveSameFiles(Plan one, Plan other) {
    long digest = one.origin().files().digest();
    return digest != 0 && digest == other.origin().files().digest();
  }

  /// Leaves out the predecessors that had finished their work. A repeat that has only overwritten a
  /// put must not take back last month's deployment.
  private List<Plan> ofOneChange() {
    Map<Long, Long> lowestFences = new HashMap<>();
    names().forEach(name -> addFences(name, lowestFences));
    List<Plan> ofOne = new ArrayList<>();
    long finished = 0;
    for (Plan plan : plans) {
      if (plan.generation() <= finished) {
        break;
      }
      ofOne.add(plan);
      finished = lowestFences.getOrDefault(plan.generation(), finished);
    }
    return ofOne;
  }

  /// For each plan that has work at the name, notes how far earlier plans had got there.
  private void addFences(NameState name, Map<Long, Long> lowestFences) {
    List<Live> versions = new ArrayList<>();
    name.endpoint()
        .ifPresent(it -> {
          versions.add(it.live());
          versions.addAll(it.history());
        });
    if (plan() instanceof Plan.Sealed sealed && Fence.passes(sealed.generation(), name)) {
      for (RecordType type : awaited(sealed, name).keySet()) {
        lowestFences.merge(
            sealed.generation(), fenceOfSet(type, name.generation(), versions), Math::min);
      }
    }
    for (int i = 1; i < versions.size(); i++) {
      Live after = versions.get(i - 1);
      Live before = versions.get(i);
      for (RecordType type : after.wanted().differing(before.wanted())) {
        long fence = fenceOfSet(type, before.fence(), versions.subList(i, versions.size()));
        lowestFences.merge(after.change().generation(), fence, Math::min);
        repeatsServedBy(after.change())
            .forEach(repeat -> lowestFences.merge(repeat.generation(), fence, Math::min));
      }
    }
  }

  /// The repeats whose work a predecessor has done with this change, because it was enacted at the
  /// name after they were opened. Without them, the result of a rollback would depend on which of
  /// two plans with the same value an enactor wrote first.
  private Stream<Plan> repeatsServedBy(Change change) {
    return state.has(Feature.COMPLETE_ROLL_BACKS) && standsFor(change.generation())
        ? plans.stream()
            .takeWhile(it -> it.generation() > change.generation())
            .filter(it -> it.opened().revision() < change.revision())
        : Stream.empty();
  }

  /// The name's fence before the puts of other record sets that came last. Such a put stops a plan,
  /// but does not finish its work.
  ///
  /// @param versions newest first
  private long fenceOfSet(RecordType type, long fenceOfName, List<Live> versions) {
    long fence = fenceOfName;
    for (int i = 1; i < versions.size(); i++) {
      Live after = versions.get(i - 1);
      Live before = versions.get(i);
      if (isPut(after.change(), fence) && after.wanted().isSameAt(type, before.wanted())) {
        fence = before.fence();
      } else if (!after.change().isRefresh()) {
        break;
      }
    }
    return fence;
  }

  private boolean isPut(Change change, long generation) {
    return change.generation() == generation
        && !change.isUndo()
        && state.plans().find(generation).isEmpty();
  }

  public Plan plan() {
    return plans.getFirst();
  }

  /// The generation of the oldest plan for which this one stands.
  public long firstGeneration() {
    return plans.getLast().generation();
  }

  public boolean standsFor(long generation) {
    return generation >= firstGeneration()
        && plans.stream().anyMatch(it -> it.generation() == generation);
  }

  /// The oldest of the plans that still has its contents. It has the names of all others.
  private Optional<Plan.Sealed> whole() {
    return plans.reversed().stream()
        .filter(Plan.Sealed.class::isInstance)
        .map(Plan.Sealed.class::cast)
        .findFirst();
  }

  /// The names that the plan may concern. After cleanup, the zones have to be searched for them.
  public Stream<NameState> names() {
    NameLookup lookup = new NameLookup(state.zones());
    return whole()
        .map(it -> it.contents().endpoints().keySet().stream())
        .orElseGet(() ->
            state.zones().all().stream()
                .flatMap(zone ->
                    zone.endpoints().entrySet().stream()
                        .filter(it -> it.getValue().live().generation() >= firstGeneration())
                        .map(it -> state.zones().nameIn(zone.name(), it.getKey()))))
        .map(lookup::at)
        .filter(name -> name.zone().isPresent());
  }

  /// The edits by which record sets of the name have got the plan's values, if they still have
  /// them.
  public List<SetEdit> inForce(NameState name) {
    return name.endpoint().stream()
        .flatMap(endpoint ->
            SetEdit.types(endpoint).stream().flatMap(type -> origin(endpoint, type).stream()))
        .filter(edit -> standsFor(edit.generation()) || isCarried(name, edit))
        .toList();
  }

  /// The edit that has brought the present value. A rollback or an abort has only returned to it.
  private Optional<SetEdit> origin(Endpoint endpoint, RecordType type) {
    return origin(endpoint, type, endpoint.live().wanted());
  }

  /// The last edit that has brought what `value` has at `type`, apart from undos.
  public Optional<SetEdit> origin(Endpoint endpoint, RecordType type, Wanted value) {
    return SetEdit.all(endpoint, type).stream()
        .filter(it -> !isUndo(it) && it.after().wanted().isSameAt(type, value))
        .findFirst();
  }

  private boolean isUndo(SetEdit edit) {
    return edit.after().change().isUndo() && state.plans().find(edit.generation()).isEmpty();
  }

  /// Whether a later plan has made the edit for this one.
  public boolean isCarried(NameState name, SetEdit edit) {
    long generation = plan().generation();
    return edit.generation() > generation
        && wasSealed(plan())
        && state
            .plans()
            .find(edit.generation())
            .filter(later ->
                edit.before().fence() < generation
                    || haveSameFiles(later, plan())
                    || wasStillWanted(name, edit, later))
            .filter(later -> hasSameValue(later, name, edit.type(), edit.after()))
            .isPresent();
  }

  /// Whether the plan, or a later plan for it, has brought this record set of a name's first
  /// version.
  boolean hasCreated(NameState name, RecordType type, Live first) {
    long author = first.change().generation();
    return standsFor(author)
        || author > plan().generation()
            && wasSealed(plan())
            && state
                .plans()
                .find(author)
                .filter(it -> hasSameValue(it, name, type, first))
                .isPresent();
  }

  /// Whether this plan has the value that `later` has written.
  private boolean hasSameValue(Plan later, NameState name, RecordType type, Live written) {
    return haveSameContents(later, plan())
        || whole()
            .filter(it ->
                it.contents().covers(name.owner())
                    && it.contents().wanted(name.owner()).isSameAt(type, written.wanted())
                    && !keeps(it, name, type))
            .isPresent();
  }

  /// A plan lists no records for a type that it keeps, but does not ask for their deletion.
  private boolean keeps(Plan.Sealed plan, NameState name, RecordType type) {
    return state.has(Feature.KEPT_TYPES_IN_ROLL_BACKS)
        && plan.contents().intent(name.owner()).keptTypes().contains(type)
        && !plan.contents().wanted(name.owner()).has(type);
  }

  /// A put may have overtaken the plan, or an abort may have undone it. Its value has then stayed
  /// in the files, unless they have given the record set another one in between.
  private boolean wasStillWanted(NameState name, SetEdit edit, Plan later) {
    return plan().origin().followsFiles()
        && haveSameMaker(plan(), later)
        && SetEdit.all(name.endpoint().orElseThrow(), edit.type()).stream()
            .filter(
                it -> it.generation() > plan().generation() && it.generation() < edit.generation())
            .allMatch(it ->
                isUndo(it)
                    || it.after().wanted().isSameAt(edit.type(), edit.after().wanted())
                    || isPut(it.after().change(), it.generation()) && stayedInFiles(name, edit));
  }

  /// Whether the last plan that reached the name before the edit had the edit's value too, or none
  /// came after the last put. Otherwise the files may have taken over the value of that put.
  private boolean stayedInFiles(NameState name, SetEdit edit) {
    return state.has(Feature.GIVEN_BACK_VALUES)
        && state
            .plans()
            .find(edit.before().fence())
            .map(last ->
                last instanceof Plan.Sealed it
                    && it.contents().covers(name.owner())
                    && it.contents()
                        .wanted(name.owner())
                        .isSameAt(edit.type(), edit.after().wanted()))
            .orElse(true);
  }

  /// The values of the plan that have not reached the name. A planner repeats those that a write of
  /// another record set has overtaken, that an abort has undone, or that a put had replaced before
  /// a give-back.
  public SortedMap<RecordType, Wanted> unreached(NameState name) {
    SortedMap<RecordType, Wanted> values =
        whole()
            .filter(_ -> !followsLaterFiles(name))
            .map(it -> awaited(it, name))
            .orElseGet(TreeMap::new);
    if (!Fence.passes(plan().generation(), name)) {
      values
          .keySet()
          .removeIf(type ->
              !plan().origin().followsFiles()
                  || name.endpoint()
                      .flatMap(it -> origin(it, type))
                      .filter(it -> it.generation() >= firstGeneration())
                      .filter(it -> !isGivenBack(name, it))
                      .isPresent());
    }
    // The plan of a person also overwrites the manual changes that a planner's plan leaves alone.
    for (Plan repeat : plans.subList(0, plans.size() - 1)) {
      if (repeat instanceof Plan.Sealed sealed
          && !sealed.origin().followsFiles()
          && Fence.passes(sealed.generation(), name)) {
        awaited(sealed, name).forEach(values::putIfAbsent);
      }
    }
    return values;
  }

  /// Whether the edit is a put that no longer keeps the files out of its record set.
  private boolean isGivenBack(NameState name, SetEdit edit) {
    return state.has(Feature.COMPLETE_ROLL_BACKS)
        && isPut(edit.after().change(), edit.generation())
        && (name.provenance() instanceof Provenance.Planned
            || name.provenance() instanceof Provenance.ByHand mark
                && !mark.types().contains(edit.type()));
  }

  /// Whether later files are live at the name as they are, so that no planner still wants this
  /// plan.
  private boolean followsLaterFiles(NameState name) {
    return name.generation() > plan().generation()
        && name.provenance() instanceof Provenance.Planned planned
        && state
            .plans()
            .find(name.generation())
            .filter(it -> it.origin().followsFiles() && it.origin().files().equals(planned.files()))
            .isPresent();
  }

  private SortedMap<RecordType, Wanted> awaited(Plan.Sealed plan, NameState name) {
    return awaited(plan, name, state.rules().format());
  }

  /// The types that `plan` would change at the name, each with what the name would want then.
  public static SortedMap<RecordType, Wanted> awaited(
      Plan.Sealed plan, NameState name, int format) {
    SortedMap<RecordType, Wanted> values = new TreeMap<>();
    Optional.ofNullable(plan.contents().endpoints().get(name.owner()))
        .flatMap(stated -> PlanMerge.edit(plan, name.owner(), stated, name, format))
        .map(edit ->
            new Wanted(
                PlanEffects.asWritten(name, edit.wanted().contents()), edit.wanted().definition()))
        .ifPresent(
            wanted -> wanted.differing(name.wanted()).forEach(type -> values.put(type, wanted)));
    return values;
  }
}
