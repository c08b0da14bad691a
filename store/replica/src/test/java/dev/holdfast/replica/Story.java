package dev.holdfast.replica;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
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
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Sequences of requests for tests, and the states they lead to.
public final class Story {

  public static final DomainName ZONE = DomainName.of("example.");

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private State state = State.EMPTY;
  private long requests;
  private Consumer<State> listener = _ -> {};

  /// A state with every kind of item that the protocol has.
  public static State withSomeOfEverything() {
    return withSomeOfEverything(_ -> {});
  }

  /// The same; `listener` receives each state on the way.
  public static State withSomeOfEverything(Consumer<State> listener) {
    Story story = new Story();
    story.listener = listener;
    story.apply(createZone(ZONE));
    story.apply(put(endpoint(0), 1));
    story.apply(put(endpoint(0), 2));
    story.apply(putWeighted(endpoint(10)));
    long first = story.sealedPlan(1, 4);
    story.apply(enact(first));
    long second = story.sealedPlan(2, 6);
    story.apply(
        new Command.EnactPlan(
            second,
            new Command.Scope.Named(List.of(endpoint(1))),
            Command.Mode.INDEPENDENT,
            List.of()));
    story.apply(
        new Command.GrantOverride(
            List.of("never-empty"), List.of(endpoint(2)), Duration.ofHours(1), 2));
    story.apply(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(endpoint(2), Optional.empty())), List.of(), List.of(1L)));
    story.apply(createZone(DomainName.of("other." + ZONE)));
    story.apply(new Command.DeleteZone(DomainName.of("other." + ZONE), List.of()));
    story.apply(new Command.OpenPlan());
    story.apply(new Command.CleanUp(1, Duration.ZERO, Optional.empty()));
    long open =
        ((Outcome.PlanOpened) story.apply(new Command.OpenPlan()).reply().outcome()).generation();
    story.apply(stage(open, 0, 0, 2, 9));
    story.operate(second);
    return story.state;
  }

  /// Adds the state of operators' commands and of external providers.
  private void operate(long plan) {
    apply(new Command.SetGuards(ZONE, Optional.empty(), Guarded.BY_ALL));
    apply(new Command.SetGuards(ZONE, Optional.of(endpoint(8)), Guarded.BY_VELOCITY));
    apply(new Command.SetHistoryLimit(ZONE, 5));
    apply(put(endpoint(8), 3));
    apply(put(endpoint(8), 4));
    apply(alias(endpoint(7), endpoint(0)));
    apply(new Command.ClaimEnactment("bind", plan, Duration.ofMinutes(5)));
    apply(new Command.ReportEnactment("bind", plan, List.of(endpoint(1), endpoint(2))));
    apply(new Command.ClaimEnactment("route53", plan, Duration.ofMinutes(5)));
    apply(new Command.Freeze(new Command.Held.Endpoints(List.of(endpoint(1), endpoint(2)))));
    apply(new Command.Freeze(new Command.Held.WholeZone(ZONE)));
    apply(new Command.Freeze(new Command.Held.WholeStore()));
    giveAccess();
  }

  private void giveAccess() {
    Principal tester = new Principal("tester");
    apply(new Command.GrantRole(new Grant(tester, Role.ADMIN, Scope.STORE)));
    apply(new Command.GrantRole(new Grant(tester, Role.PLANNER, new Scope.OneZone(ZONE))));
    apply(new Command.GrantRole(new Grant(tester, Role.ENACTOR, new Scope.Suffix(endpoint(1)))));
    Digest hash = Digest.ofContent(new byte[] {1});
    apply(
        new Command.AddToken(
            "ci-1",
            tester,
            hash,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    apply(
        new Command.AddToken(
            "ci-2",
            tester,
            hash,
            Optional.empty(),
            Optional.of(Duration.ofDays(1)),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
    apply(new Command.EnableAccess());
  }

  private static Command alias(DomainName owner, DomainName target) {
    RecordSet cname = RecordSet.of(RecordType.CNAME, 60, Rdata.of(target.toWire()));
    return new Command.PutRecordSets(List.of(new Command.Put(owner, cname)), List.of(), List.of());
  }

  /// All states that the story of the newest format passes through.
  public static List<State> ofNewestFormat() {
    return new FormatLog(Formats.NEWEST).states();
  }

  /// A zone with this many endpoints of A and AAAA, enacted by one plan that is still there.
  public static State withEndpoints(int endpoints) {
    Story story = new Story();
    story.apply(createZone(ZONE));
    story.apply(enact(story.sealedPlan(1, endpoints)));
    return story.state;
  }

  /// Applies one request that has an id of its own.
  public Step apply(Command command) {
    requests++;
    Step step = Protocol.apply(state, keyed("request-" + requests, command), at(requests));
    state = step.state();
    listener.accept(state);
    return step;
  }

  private long sealedPlan(int version, int endpoints) {
    long generation =
        ((Outcome.PlanOpened) apply(new Command.OpenPlan()).reply().outcome()).generation();
    Outcome.RecordSetsStaged staged = null;
    for (int from = 0, chunk = 0; from < endpoints; from += 1000, chunk++) {
      staged =
          (Outcome.RecordSetsStaged)
              apply(stage(generation, chunk, from, Math.min(endpoints, from + 1000), version))
                  .reply()
                  .outcome();
    }
    apply(
        new Command.SealPlan(generation, staged.digest(), staged.endpoints(), staged.recordSets()));
    return generation;
  }

  private static Instant at(long second) {
    return START.plusSeconds(second);
  }

  /// A request that the store remembers by `id`.
  public static Request keyed(String id, Command command) {
    Digest body = Digest.ofContent(command.toString().getBytes(StandardCharsets.UTF_8));
    return new Request(Optional.of(new Request.Key(id, body)), "tester", "a story", command);
  }

  public static Request request(Command command) {
    return Request.of("tester", command);
  }

  public static Command createZone(DomainName zone) {
    RecordSet servers =
        RecordSet.of(RecordType.NS, 3600, Rdata.of(DomainName.of("ns.elsewhere.").toWire()));
    Soa soa =
        new Soa(
            3600,
            DomainName.of("ns.elsewhere."),
            DomainName.of("ops.elsewhere."),
            900,
            300,
            604800,
            60);
    return new Command.CreateZone(zone, soa, new Serial(7), RecordSets.of(servers));
  }

  public static DomainName endpoint(int number) {
    return DomainName.of("e%07d.example.".formatted(number));
  }

  /// Puts one address that encodes `value`, see [#valueAt].
  public static Command put(DomainName owner, int value) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, address(value))), List.of(), List.of());
  }

  private static Command putWeighted(DomainName owner) {
    List<Rdata> addresses =
        List.of(Rdata.of(new byte[] {10, 0, 0, 1}), Rdata.of(new byte[] {10, 0, 0, 2}));
    RecordSet set =
        new RecordSet(RecordType.A, 60, addresses, List.of(0, RecordSet.MAX_WEIGHT - 1));
    return new Command.PutRecordSets(List.of(new Command.Put(owner, set)), List.of(), List.of());
  }

  public static Command.StageRecordSets stage(
      long generation, int chunk, int from, int to, int value) {
    List<Command.Desired> endpoints = new ArrayList<>();
    for (int i = from; i < to; i++) {
      endpoints.add(
          new Command.Desired(endpoint(i), RecordSets.of(address(value), address6(value, i))));
    }
    return new Command.StageRecordSets(generation, chunk, endpoints);
  }

  public static Command enact(long generation) {
    return new Command.EnactPlan(
        generation, new Command.Scope.All(), Command.Mode.ATOMIC, List.of());
  }

  /// The value last put at `owner`.
  public static int valueAt(State state, DomainName owner) {
    Rdata address =
        state
            .zones()
            .find(ZONE)
            .orElseThrow()
            .contents(owner)
            .find(RecordType.A)
            .orElseThrow()
            .rdata()
            .getFirst();
    return ByteBuffer.wrap(address.toBytes()).getInt();
  }

  private static RecordSet address(int value) {
    return RecordSet.of(RecordType.A, 60, Rdata.of(ByteBuffer.allocate(4).putInt(value).array()));
  }

  private static RecordSet address6(int value, int number) {
    return RecordSet.of(
        RecordType.AAAA,
        60,
        Rdata.of(ByteBuffer.allocate(16).putInt(0x20010db8).putInt(value).putInt(number).array()));
  }
}
