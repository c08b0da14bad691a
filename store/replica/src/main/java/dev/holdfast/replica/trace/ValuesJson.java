package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.plan.Atomicity;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.selection.Answer;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.signing.Signing;
import dev.holdfast.wanted.Placeholder;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.Wanted;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Writes the desired state and the answer of names, and what a command has asked for there.
///
/// It describes what happened, and calls none of the code that merges or selects records. A fault
/// in that code would otherwise be in the trace twice, and the check would agree with it.
final class ValuesJson {

  /// Hexadecimal digits of the digest of a record set or routing policy.
  private static final int DIGITS = 16;

  /// Stands for the digest of a record set that is to be deleted.
  private static final String DELETED = "";

  private final JsonWriter json;
  private final State before;
  private final State after;
  private final Command command;
  private final RoutingJson routing;

  /// The digests that a direct write asks for, by name and type.
  private final Map<DomainName, Map<String, String>> written = new HashMap<>();

  /// The types at which a put has only the addresses that the name's pool or ALIAS gives.
  private final Map<DomainName, List<RecordType>> repeated = new HashMap<>();

  /// For an atomic plan, whether it has gone live at all its names.
  private final Optional<Boolean> isWhole;

  private ValuesJson(JsonWriter json, State before, Command command, Step step) {
    this.json = json;
    this.before = before.at(step.state().clock());
    this.after = step.state();
    this.command = command;
    this.routing = new RoutingJson(json, this.before, after);
    this.isWhole = plan().filter(it -> it.is(Atomicity.PENDING)).map(this::isLiveEverywhere);
    collectWrites(step.reply().outcome());
  }

  private boolean isLiveEverywhere(Plan.Sealed plan) {
    return plan.contents().endpoints().keySet().stream()
        .allMatch(owner -> after.zones().at(owner).generation() == plan.generation());
  }

  /// Whether the format in use selects answers by rules that the specification no longer has.
  static boolean hasEarlierRules(State state) {
    return !state.has(Feature.WORKING_ANSWERS);
  }

  /// Writes all names of a state, as the member `values` of an open object.
  static void write(JsonWriter json, State state) throws IOException {
    json.name("values").beginArray();
    for (Zone zone : state.zones().all()) {
      for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
        json.beginObject();
        live(json, entry.getKey(), entry.getValue().live());
        earlier(json, zone, entry.getKey(), entry.getValue());
        json.endObject();
      }
    }
    json.endArray();
  }

  /// Writes the names that a command has changed, and those that a refresh has left as they were.
  static void write(
      JsonWriter json, State before, Command command, Step step, Set<DomainName> changed)
      throws IOException {
    Set<DomainName> owners = new LinkedHashSet<>(changed);
    if (command instanceof Command.Refresh refresh
        && !step.reply().repeat()
        && step.reply().outcome() instanceof Outcome.Refreshed) {
      owners.addAll(refresh.names());
    }
    if (owners.isEmpty()) {
      return;
    }
    ValuesJson writer = new ValuesJson(json, before, command, step);
    json.name("values").beginArray();
    for (DomainName owner : owners) {
      writer.name(before.zones().at(owner), step.state().zones().at(owner));
    }
    json.endArray();
  }

  private void name(NameState was, NameState is) throws IOException {
    if (is.endpoint().isEmpty()) {
      return;
    }
    Live live = is.endpoint().get().live();
    Optional<Live> former = was.endpoint().map(Endpoint::live);
    boolean isEdit = former.map(it -> it.fence() != live.fence()).orElse(true);
    boolean isSame = former.equals(Optional.of(live));
    if (isSame && (!(command instanceof Command.Refresh) || live.definition().isEmpty())) {
      return;
    }
    json.beginObject();
    live(json, is.owner(), live);
    if (isEdit) {
      edit(was, live);
    } else {
      json.name("by").value("refresh");
    }
    if (isSame) {
      json.name("unchanged").value(true);
    }
    if (hasEarlierPlanner(was) || hasEarlierPlanner(is)) {
      json.name("earlier_planner").value(true);
    }
    if (!live.definition().isEmpty()) {
      routing.write(was, is, isSame, plan().map(it -> it.contents().endpoints().get(is.owner())));
    }
    if (!Answer.valuesIn(was.contents()).isEmpty() && Answer.valuesIn(is.contents()).isEmpty()) {
      CommandJson.texts(json.name("may_empty"), permissionsToEmpty(was, live, isEdit));
    }
    json.endObject();
  }

  /// Planners of releases before 0.3.0 select the answers themselves.
  private boolean hasEarlierPlanner(NameState name) {
    return !name.pools().isEmpty()
        || (!name.definition().isEmpty()
            && plan().filter(it -> it.origin().isPlanner() && !it.statesDefinitions()).isPresent());
  }

  private static void live(JsonWriter json, DomainName owner, Live live) throws IOException {
    json.name("name").value(owner.toString());
    json.name("fence").value(live.fence());
    texts(json.name("desired"), digests(live.wanted()));
    json.name("answer").beginObject();
    for (RecordSet set : live.contents()) {
      if (RecordSet.canVary(set.type())) {
        RoutingJson.variants(json.name(set.type().toString()), set.split());
      }
    }
    json.endObject();
    List<String> pooled =
        live.definition().pooled().stream()
            .flatMap(set -> set.values().stream().map(it -> Answer.text(set.type(), it)))
            .toList();
    if (!live.definition().isEmpty()) {
      CommandJson.texts(
          json.name("routed"), live.definition().types().stream().map(Object::toString).toList());
      CommandJson.texts(json.name("pooled"), pooled);
    }
  }

  /// The record sets and routing policies that a rollback or an abort could restore.
  private static void earlier(JsonWriter json, Zone zone, DomainName owner, Endpoint endpoint)
      throws IOException {
    Stream<Wanted> beforeRollOut =
        zone.rollOut().map(it -> it.copies().get(owner)).map(RollOut.Copy::wanted).stream();
    CommandJson.texts(
        json.name("earlier"),
        Stream.concat(endpoint.history().stream().map(Live::wanted), beforeRollOut)
            .flatMap(wanted -> digests(wanted).values().stream())
            .distinct()
            .toList());
  }

  private Optional<Plan.Sealed> plan() {
    return before
        .plans()
        .find(command.enactedPlan())
        .filter(Plan.Sealed.class::isInstance)
        .map(Plan.Sealed.class::cast);
  }

  private void edit(NameState was, Live live) throws IOException {
    if (live.change().isUndo()) {
      json.name("restores").value(true);
    }
    if (command.enactedPlan() != 0) {
      json.name("by").value("plan");
      if (isWhole.isPresent()) {
        json.name("whole").value(isWhole.get());
      }
      planned(was);
    } else if (command instanceof Command.RollBack
        || command instanceof Command.AbortRollOut
        || command instanceof Command.ReportGate) {
      json.name("by").value("undo");
    } else {
      json.name("by").value("write");
      direct(was);
    }
  }

  private void planned(NameState was) throws IOException {
    Map<String, String> asked = deletionOfAll(was);
    List<RecordType> mayStay = new ArrayList<>();
    Optional<DomainName> listed = plan().flatMap(it -> listedIn(it, was.owner()));
    if (listed.isPresent()) {
      Plan.Sealed plan = plan().orElseThrow();
      Wanted stated = plan.contents().wanted(listed.get());
      if (plan.statesDefinitions() && command instanceof Command.EnactPlan) {
        plan.contents().intent(listed.get()).keptTypes().forEach(it -> asked.remove(it.toString()));
      } else {
        // Records alone keep a routing policy whose answer they repeat.
        stated = Wanted.of(Placeholder.removedFrom(stated.contents(), was.definition()));
        mayStay.addAll(was.definition().types());
      }
      asked.putAll(digests(stated));
      if (plan.origin().followsFiles()) {
        mayStay.addAll(changedManually(was, stated));
      }
      if (!plan.origin().isPlanner()) {
        json.name("manual").value(true);
      }
    }
    asked(asked, mayStay);
  }

  /// A plan may list a delegation together with the zone that it lies in.
  private Optional<DomainName> listedIn(Plan.Sealed plan, DomainName owner) {
    return Stream.concat(
            Stream.of(owner),
            after
                .zones()
                .enclosing(owner)
                .map(Zone::name)
                .filter(apex -> !apex.equals(owner))
                .map(owner::in)
                .stream())
        .filter(plan.contents()::covers)
        .findFirst();
  }

  /// The types at which a manual change or a rollback may outlast a plan of the files.
  private List<RecordType> changedManually(NameState name, Wanted stated) {
    List<RecordType> types =
        new ArrayList<>(
            switch (name.provenance()) {
              case Provenance.ByHand edit -> edit.types();
              case Provenance.InDoubt _ -> name.wanted().differing(stated);
              case Provenance.Planned _, Provenance.Unknown _ -> List.of();
            });
    before.rejections().at(name.owner()).forEach(it -> types.add(it.type()));
    return types;
  }

  private void direct(NameState was) throws IOException {
    boolean retires = command instanceof Command.Retire || command instanceof Command.ReportOrphans;
    Map<String, String> asked =
        retires ? deletionOfAll(was) : written.getOrDefault(was.owner(), Map.of());
    asked(asked, repeated.getOrDefault(was.owner(), List.of()));
  }

  private void asked(Map<String, String> asked, List<RecordType> mayStay) throws IOException {
    texts(json.name("asked"), asked);
    if (!mayStay.isEmpty()) {
      CommandJson.texts(
          json.name("may_stay"), mayStay.stream().map(Object::toString).distinct().toList());
    }
  }

  private void collectWrites(Outcome outcome) {
    switch (command) {
      case Command.PutRecordSets put -> put.puts().forEach(this::collect);
      case Command.DeleteRecordSets delete -> delete.deletions().forEach(this::collect);
      case Command.Transact transact when outcome instanceof Outcome.Transacted done -> {
        Command.Branch branch = done.held() ? transact.then() : transact.otherwise();
        branch.deletions().forEach(this::collect);
        branch.puts().forEach(this::collect);
      }
      case Command.CreateZone create ->
          writtenAt(create.zone()).putAll(digests(Wanted.of(create.apex())));
      default -> {}
    }
  }

  private void collect(Command.Put put) {
    DomainName owner = put.endpoint(before);
    RecordType type = put.recordSet().type();
    NameState name = before.zones().at(owner);
    RecordSets stated = Placeholder.removedFrom(RecordSets.of(put.recordSet()), name.definition());
    writtenAt(owner).put(type.toString(), DELETED);
    writtenAt(owner).putAll(digests(Wanted.of(stated)));
    if (!put.isStatic() && name.definition().has(type) && repeatsAnswer(name, put.recordSet())) {
      repeated.computeIfAbsent(owner, _ -> new ArrayList<>()).add(type);
    }
  }

  private static boolean repeatsAnswer(NameState name, RecordSet put) {
    return Stream.concat(
            name.contents().find(put.type()).stream(),
            name.definition().pooled(put.type()).map(PooledSet::whole).stream())
        .flatMap(set -> Stream.of(set, set.flattened()))
        .anyMatch(set -> Set.copyOf(set.allValues()).equals(Set.copyOf(put.allValues())));
  }

  private void collect(Command.Deletion deletion) {
    DomainName owner = deletion.endpoint(before);
    writtenAt(owner)
        .putAll(
            deletion
                .type()
                .map(type -> Map.of(type.toString(), DELETED))
                .orElseGet(() -> deletionOfAll(before.zones().at(owner))));
  }

  private Map<String, String> writtenAt(DomainName owner) {
    return written.computeIfAbsent(before.zones().at(owner).owner(), _ -> new TreeMap<>());
  }

  private static Map<String, String> deletionOfAll(NameState name) {
    Map<String, String> deleted = digests(name.wanted());
    deleted.replaceAll((_, _) -> DELETED);
    return deleted;
  }

  /// Everything in the state before the command that lets a name lose its last address.
  private List<String> permissionsToEmpty(NameState was, Live live, boolean isEdit) {
    DomainName owner = was.owner();
    boolean isLease = was.contents().has(RecordType.DHCID);
    List<String> permissions = new ArrayList<>();
    for (GuardOverride override : before.overrides().values()) {
      boolean failsClosed =
          !isEdit
              && override.rules().contains(Guards.FAIL_CLOSED)
              && override.endpoints().stream().anyMatch(owner::isWithin);
      if (!override.isExpired(before.clock())
          && (failsClosed
              || override.lifts(NeverEmpty.RULE, owner)
              || (isLease && override.endsLease(NeverEmpty.RULE, owner)))) {
        permissions.add("override " + override.id());
      }
    }
    if (isEdit && was.zone().flatMap(zone -> zone.retirementAt(owner)).isPresent()) {
      permissions.add("retirement");
    }
    if (live.change().isUndo()
        && AliasResolver.answering(after.zones(), owner)
            .filter(it -> !it.owner().equals(owner) && !it.contents().isEmpty())
            .isPresent()) {
      permissions.add("a wildcard answers");
    }
    ReachableAddresses reached = AliasResolver.of(before.zones(), was.contents());
    if (reached.size() == 0 && !reached.outside()) {
      permissions.add("its CNAME led to no address");
    }
    return permissions;
  }

  /// The digest of each record set and routing policy, by type. It leaves out the records of
  /// DNSSEC, which the nodes add and remove by themselves.
  private static Map<String, String> digests(Wanted wanted) {
    Map<String, String> digests = new TreeMap<>();
    for (RecordSet set : wanted.contents()) {
      RecordType type = set.type();
      if (!Signatures.isOne(type) && !Signing.isOfKeys(type) && !type.equals(RecordType.DS)) {
        digests.put(type.toString(), digest(set));
      }
    }
    wanted.definition().pooled().forEach(set -> digests.put(set.type().toString(), digest(set)));
    wanted.definition().aliases().forEach(it -> digests.put(it.type().toString(), digest(it)));
    return digests;
  }

  /// Equal record sets and routing policies have equal texts, whatever their capitals.
  private static String digest(Record value) {
    return Digest.ofContent(
            value.toString().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8))
        .toString()
        .substring(0, DIGITS);
  }

  private static void texts(JsonWriter json, Map<String, String> members) throws IOException {
    json.beginObject();
    for (Map.Entry<String, String> member : members.entrySet()) {
      json.name(member.getKey()).value(member.getValue());
    }
    json.endObject();
  }
}
