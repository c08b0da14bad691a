package dev.holdfast.protocol;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// A store state for tests that apply one command after another.
final class StoreFixture {

  static final Soa SOA =
      new Soa(60, DomainName.of("ns.invalid."), DomainName.of("host.invalid."), 1, 1, 1, 1);

  private State state = State.EMPTY;
  private Instant now = Instant.parse("2025-10-19T22:00:00Z");

  /// A store with the zone `example.`.
  static StoreFixture withZone() {
    StoreFixture store = new StoreFixture();
    store.zone("example.");
    return store;
  }

  State state() {
    return state;
  }

  void limit(Limit limit, long most) {
    state = state.with(state.rules().with(limit, most));
  }

  /// Applies the rules of an older format version from here on.
  void format(int version) {
    state = state.with(Rules.of(version));
  }

  void restore(State restored) {
    state = restored;
  }

  void pass(Duration time) {
    now = now.plus(time);
  }

  Outcome apply(Command command) {
    return apply("someone", "", command);
  }

  Outcome apply(String caller, String reason, Command command) {
    Step step = Protocol.apply(state, new Request(Optional.empty(), caller, reason, command), now);
    state = step.state();
    return step.reply().outcome();
  }

  /// Applies `command` under a request id.
  Outcome applyOnce(String id, Command command) {
    Request.Key key =
        new Request.Key(id, Digest.ofContent(command.toString().getBytes(StandardCharsets.UTF_8)));
    Step step = Protocol.apply(state, new Request(Optional.of(key), "someone", "", command), now);
    state = step.state();
    return step.reply().outcome();
  }

  /// The rules that refuse `command`, with their subjects; none if it is accepted.
  List<String> refusals(Command command) {
    return switch (apply(command)) {
      case Outcome.Refused refused -> rulesAndSubjects(refused.refusals());
      case Outcome.PlanEnacted enacted -> rulesAndSubjects(enacted.refused());
      case Outcome.EnactmentReported reported -> rulesAndSubjects(reported.refused());
      case Outcome _ -> List.of();
    };
  }

  private static List<String> rulesAndSubjects(List<Refusal> refusals) {
    return refusals.stream().map(it -> it.rule() + " " + it.subject()).toList();
  }

  void zone(String name) {
    RecordSet server = RecordSet.of(RecordType.NS, 60, name("ns.invalid."));
    apply(new Command.CreateZone(DomainName.of(name), SOA, Serial.FIRST, RecordSets.of(server)));
  }

  Command put(String owner, RecordSet set, Long... overrides) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(DomainName.ofEndpoint(owner), set)), List.of(), List.of(overrides));
  }

  Command delete(String owner, Long... overrides) {
    return new Command.DeleteRecordSets(
        List.of(new Command.Deletion(DomainName.ofEndpoint(owner), Optional.empty())),
        List.of(),
        List.of(overrides));
  }

  /// A sealed plan; each of `endpoints` is an owner name and its contents.
  long plan(Object... endpoints) {
    long generation = ((Outcome.PlanOpened) apply(new Command.OpenPlan())).generation();
    for (int i = 0; i < endpoints.length; i += 2) {
      Command.Desired desired =
          new Command.Desired(
              DomainName.ofEndpoint((String) endpoints[i]), (RecordSets) endpoints[i + 1]);
      apply(new Command.StageRecordSets(generation, i / 2, List.of(desired)));
    }
    Plan.Open open = (Plan.Open) state.plans().find(generation).orElseThrow();
    apply(
        new Command.SealPlan(
            generation,
            open.digest(),
            open.contents().endpoints().size(),
            open.contents().recordSets()));
    return generation;
  }

  /// A sealed plan of a planner, or of a person if the source is `OTHER`.
  long plan(PlanOrigin.Source source, List<Command.Desired> endpoints) {
    Optional<PlanOrigin> origin =
        Optional.of(new PlanOrigin(source, "planner-1", new FilesVersion(1, 1), false));
    long generation = ((Outcome.PlanOpened) apply(new Command.OpenPlan(origin))).generation();
    seal(generation, endpoints);
    return generation;
  }

  void seal(long generation, List<Command.Desired> endpoints) {
    var staged =
        (Outcome.RecordSetsStaged) apply(new Command.StageRecordSets(generation, 0, endpoints));
    apply(
        new Command.SealPlan(generation, staged.digest(), staged.endpoints(), staged.recordSets()));
  }

  /// Enacts a plan at each of these endpoints independently.
  Command slice(long generation, List<DomainName> owners) {
    return new Command.EnactPlan(
        generation, new Command.Scope.Named(owners), Command.Mode.INDEPENDENT, List.of());
  }

  Command enact(long generation, Command.Mode mode) {
    return new Command.EnactPlan(generation, new Command.Scope.All(), mode, List.of());
  }

  long grant(int uses, String rule, String... endpoints) {
    return ((Outcome.OverrideGranted)
            apply(
                new Command.GrantOverride(
                    List.of(rule),
                    Arrays.stream(endpoints).map(DomainName::of).toList(),
                    Duration.ofHours(1),
                    uses)))
        .override();
  }

  void guards(String zone, GuardSettings settings) {
    apply(new Command.SetGuards(DomainName.of(zone), Optional.empty(), settings));
  }

  long live(String owner) {
    DomainName name = DomainName.ofEndpoint(owner);
    return state.zones().enclosing(name).orElseThrow().generationAt(name);
  }

  /// What the endpoint holds; the name may be the side of an outer zone.
  RecordSets contents(String owner) {
    return state.zones().contents(DomainName.ofEndpoint(owner));
  }

  Serial serial(String zone) {
    return state.zones().find(DomainName.of(zone)).orElseThrow().serial();
  }

  static RecordSet a(int... last) {
    return new RecordSet(
        RecordType.A,
        60,
        Arrays.stream(last).mapToObj(it -> Rdata.of(new byte[] {10, 0, 0, (byte) it})).toList());
  }

  static RecordSet cname(String target) {
    return RecordSet.of(RecordType.CNAME, 60, name(target));
  }

  static RecordSets only(RecordSet set) {
    return RecordSets.of(set);
  }

  static Rdata name(String name) {
    return Rdata.of(DomainName.of(name).toWire());
  }

  Instant now() {
    return now;
  }
}
