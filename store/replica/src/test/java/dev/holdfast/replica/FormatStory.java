package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Command.Destination;
import dev.holdfast.protocol.state.Command.Held;
import dev.holdfast.protocol.state.Command.Precondition;
import dev.holdfast.protocol.state.Command.Selection;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The requests in the recorded log of a format version: every command in each of its forms,
/// accepted and refused. They fill every part of the state that this version can hold.
///
/// Each step states whether it is refused, and by which rules. A step that is refused by mistake
/// would leave its part of the state out of the recorded data.
///
/// The release that brings a version runs this once for it; later ones read the result.
final class FormatStory {

  static final DomainName ZONE = DomainName.of("eu.example.");
  static final DomainName IMPORTED = DomainName.of("us.example.");
  private static final DomainName SHORT_LIVED = DomainName.of("gone.example.");
  private static final List<Long> NO_OVERRIDES = List.of();

  private final int format;
  private final Function<Request, Reply> store;
  private int requests;

  /// @param format the version whose commands to run
  /// @param store applies a request
  FormatStory(int format, Function<Request, Reply> store) {
    this.format = format;
    this.store = store;
  }

  void run() {
    zonesAndRecordSets();
    long live = plans();
    overridesAndRollBacks(live);
    importing();
    if (has(Feature.ROUTINE_WRITES)) {
      refunds();
    }
    targets(live);
    settings();
    repetitions();
    outdated();
    if (has(Feature.ATOMIC_PLANS)) {
      new AtomicPlansStory(this).run();
    }
    if (has(Feature.PRIVATE_ADDRESSES)) {
      new PrivateAddressesStory(this).run();
    }
    freezes();
    leftOpen();
    if (format >= 2) {
      new FormatTwoStory(this).run();
    }
    if (format >= 3) {
      new FormatThreeStory(this).run();
    }
    if (format >= 4) {
      new FormatFourStory(this).run();
    }
    if (format >= 5) {
      new FormatFiveStory(this).run();
    }
    if (format >= 6) {
      new FormatSixStory(this).run();
    }
    if (format >= 7) {
      new FormatSevenStory(this).run();
    }
    if (format >= 8) {
      new FormatEightStory(this).run();
    }

    if (has(Feature.OVERRIDES_FOR_PLANS)) {
      new GuardsStory(this).run();
    }
    if (has(Feature.BRANCHES)) {
      new BranchesStory(this).run();
    }
    if (has(Feature.FILE_SOAS)) {
      new SoaStory(this).run();
    }
    if (has(Feature.WRITERS)) {
      submit(
          new Command.GrantRole(
              new Grant(new Principal("acme"), Role.WRITER, new Scope.OneZone(ZONE))));
    }
  }

  private void zonesAndRecordSets() {
    submit(createZone(ZONE));
    submit(createZone(SHORT_LIVED));
    submit(new Command.DeleteZone(SHORT_LIVED, NO_OVERRIDES));
    submit(
        new Command.PutRecordSets(
            List.of(
                new Command.Put(name("www"), addresses(60, 1, 2)),
                new Command.Put(name("www"), text("v=spf1 -all")),
                new Command.Put(name("lb"), weighted())),
            List.of(new Command.Expectation(name("www"), new Precondition.Absent())),
            NO_OVERRIDES));
    long second = put(name("www"), 3);
    submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(name("www"), addresses(30, 4))),
            List.of(
                new Command.Expectation(name("www"), new Precondition.AtGeneration(second)),
                new Command.Expectation(name("lb"), new Precondition.Present())),
            NO_OVERRIDES));
    refused(
        new Command.PutRecordSets(
            List.of(new Command.Put(name("www"), addresses(30, 5))),
            List.of(new Command.Expectation(name("www"), new Precondition.AtGeneration(second))),
            NO_OVERRIDES),
        "precondition");
    submit(
        new Command.PutRecordSets(
            List.of(
                new Command.Put(
                    name("alias"),
                    RecordSet.of(RecordType.CNAME, 300, Rdata.of(name("lb").toWire())))),
            List.of(),
            NO_OVERRIDES));
    submit(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(name("www"), Optional.of(RecordType.TXT))),
            List.of(new Command.Expectation(name("www"), new Precondition.Present())),
            NO_OVERRIDES));
  }

  private long plans() {
    long first = open();
    submit(stage(first, 0, desired("api", 11), desired("db", 12)));
    seal(first, submit(stage(first, 1, desired("cache", 13), desired("mail", 14))));
    refused(
        new Command.EnactPlan(
            first, new Command.Scope.All(), Command.Mode.ATOMIC, NO_OVERRIDES, reviewed("other")),
        "not-as-reviewed");
    submit(
        new Command.EnactPlan(first, new Command.Scope.All(), Command.Mode.ATOMIC, NO_OVERRIDES));
    long second = open();
    seal(
        second,
        submit(
            stage(
                second,
                0,
                desired("api", 21),
                desired("db", 22),
                new Command.Desired(name("mail"), RecordSets.NONE))));
    refused(
        new Command.EnactPlan(
            second,
            new Command.Scope.Named(List.of(name("api"), name("mail"), name("nowhere"))),
            Command.Mode.INDEPENDENT,
            NO_OVERRIDES),
        "never-empty",
        "not-in-plan");
    refused(
        new Command.EnactPlan(first, new Command.Scope.All(), Command.Mode.ATOMIC, NO_OVERRIDES),
        "stale-generation");
    return second;
  }

  private void overridesAndRollBacks(long plan) {
    long used = grant("never-empty", name("cache"), 1);
    submit(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(name("cache"), Optional.empty())),
            List.of(),
            List.of(used)));
    submit(new Command.RevokeOverride(grant("max-removal", name("db"), 2)));
    grant("never-empty", name("mail"), 3);
    long before = put(name("roll"), 31);
    put(name("roll"), 32);
    put(name("roll"), 33);
    submit(
        new Command.RollBack(
            new Selection.Endpoints(List.of(name("roll"))),
            new Destination.Previous(),
            NO_OVERRIDES,
            false));
    submit(
        new Command.RollBack(
            new Selection.Endpoints(List.of(name("roll"))),
            new Destination.Generation(before),
            NO_OVERRIDES,
            true));
    submit(
        new Command.RollBack(
            new Selection.LiveFrom(plan), new Destination.Previous(), NO_OVERRIDES, false));
    Command rest =
        new Command.EnactPlan(
            plan, new Command.Scope.Named(List.of(name("db"))), Command.Mode.ATOMIC, NO_OVERRIDES);
    if (has(Feature.ONE_UNDO)) {
      refused(rest, "stale-generation");
    } else {
      submit(rest);
    }
  }

  /// Leaves the charges of a deletion in the state, after another one was refunded.
  private void refunds() {
    DomainName zone = DomainName.of("refunds.example.");
    DomainName owner = DomainName.of("www." + zone);
    Duration day = Duration.ofDays(1);
    submit(createZone(zone));
    submit(new Command.SetRetirement(zone, Optional.of(new Retirement.Terms(day, 1, day))));
    for (int round = 0; round < 2; round++) {
      put(owner, 1);
      submit(
          new Command.DeleteRecordSets(
              List.of(new Command.Deletion(owner, Optional.empty())), List.of(), NO_OVERRIDES));
    }
  }

  private void importing() {
    long generation = open();
    Command.Desired apex = new Command.Desired(IMPORTED, RecordSets.of(nameServer()));
    Command.Desired www =
        new Command.Desired(DomainName.of("www." + IMPORTED), RecordSets.of(addresses(60, 41, 42)));
    seal(generation, submit(stage(generation, 0, apex, www)));
    submit(
        new Command.ImportZone(
            IMPORTED,
            soa(),
            new Serial(41),
            generation,
            NO_OVERRIDES,
            has(Feature.NEW_ZONE_IMPORTS)));
    if (has(Feature.IN_USE_COMPARISONS)) {
      submit(
          new Command.Transact(
              List.of(
                  new Command.Comparison(
                      www.owner(), Optional.empty(), new Command.Condition.InUse(false))),
              new Command.Branch(
                  List.of(new Command.Put(www.owner(), addresses(60, 43))), List.of()),
              new Command.Branch(List.of(), List.of()),
              NO_OVERRIDES));
    }
  }

  private void targets(long plan) {
    submit(new Command.ClaimEnactment("bind", plan, Duration.ofDays(3)));
    submit(new Command.ReportEnactment("bind", plan, List.of(name("api"), name("db"))));
    submit(new Command.ClaimEnactment("knot", plan, Duration.ofMinutes(5)));
    submit(new Command.ForgetTarget("knot"));
  }

  private void settings() {
    submit(new Command.SetGuards(ZONE, Optional.empty(), Guarded.BY_ALL));
    submit(new Command.SetGuards(ZONE, Optional.of(name("www")), Guarded.BY_VELOCITY));
    put(name("www"), 51);
    submit(new Command.SetHistoryLimit(ZONE, 4));
  }

  /// One request sent twice, and its id sent again with another body.
  private void repetitions() {
    Request repeated = request("told-twice", new Command.OpenPlan());
    send(repeated);
    send(repeated);
    send(
        request("told-twice", new Command.CleanUp(3, Duration.ofDays(1), Optional.empty())),
        "request-id-reused");
    send(Request.of("", new Command.OpenPlan()));
  }

  /// A plan that a newer one replaces, and cleanup of it and of plans left open.
  private void outdated() {
    for (int value = 62; value < 64; value++) {
      long generation = open();
      seal(generation, submit(stage(generation, 0, desired("extra", value))));
    }
    submit(new Command.CleanUp(1, Duration.ZERO, Optional.empty()));
  }

  private void freezes() {
    Held endpoints = new Held.Endpoints(List.of(name("db"), name("lb")));
    for (Held held : List.of(endpoints, new Held.WholeZone(ZONE), new Held.WholeStore())) {
      submit(new Command.Freeze(held));
      submit(new Command.Unfreeze(held));
    }
    submit(new Command.Freeze(endpoints));
    submit(new Command.Freeze(new Held.WholeZone(IMPORTED)));
    submit(new Command.Freeze(new Held.WholeStore()));
    refused(putAddress(name("www"), 61), "frozen");
  }

  private void leftOpen() {
    long generation = open();
    submit(stage(generation, 0, desired("next", 71)));
  }

  boolean has(Feature feature) {
    return feature.isIn(format);
  }

  /// A step that the store must accept at every endpoint.
  Reply submit(Command command) {
    return send(numbered(command));
  }

  /// A step that `rules` must refuse, as a whole or at single endpoints.
  void refused(Command command, String... rules) {
    send(numbered(command), rules);
  }

  /// Applies `request`, and fails unless exactly `refusingRules` refuse it.
  Reply send(Request request, String... refusingRules) {
    Reply reply = store.apply(request);
    assertThat(reply.outcome().refusals())
        .as("the rules that refuse %s in format %d", request.command(), format)
        .map(Refusal::rule)
        .containsExactly(refusingRules);
    return reply;
  }

  private Request numbered(Command command) {
    requests++;
    return request("request-" + requests, command);
  }

  private static Request request(String id, Command command) {
    Digest body = Digest.ofContent(command.toString().getBytes(StandardCharsets.UTF_8));
    return new Request(
        Optional.of(new Request.Key(id, body)),
        "teller",
        "zum Erzählen: " + command.getClass().getSimpleName(),
        command);
  }

  private long open() {
    return ((Outcome.PlanOpened) submit(new Command.OpenPlan()).outcome()).generation();
  }

  private static Command stage(long generation, int chunk, Command.Desired... endpoints) {
    return new Command.StageRecordSets(generation, chunk, List.of(endpoints));
  }

  private void seal(long generation, Reply lastStaged) {
    Outcome.RecordSetsStaged staged = (Outcome.RecordSetsStaged) lastStaged.outcome();
    submit(
        new Command.SealPlan(generation, staged.digest(), staged.endpoints(), staged.recordSets()));
  }

  private long put(DomainName owner, int value) {
    return ((Outcome.RecordSetsPut) submit(putAddress(owner, value)).outcome()).generation();
  }

  private static Command putAddress(DomainName owner, int value) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, addresses(60, value))), List.of(), NO_OVERRIDES);
  }

  private long grant(String rule, DomainName owner, int uses) {
    Command grant =
        new Command.GrantOverride(List.of(rule), List.of(owner), Duration.ofDays(2), uses);
    return ((Outcome.OverrideGranted) submit(grant).outcome()).override();
  }

  static Command enactment(long plan) {
    return new Command.EnactPlan(
        plan, new Command.Scope.All(), Command.Mode.INDEPENDENT, NO_OVERRIDES);
  }

  static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }

  private static Command createZone(DomainName zone) {
    return new Command.CreateZone(zone, soa(), new Serial(2026010100), RecordSets.of(nameServer()));
  }

  private static Soa soa() {
    return new Soa(
        3600,
        DomainName.of("ns1.elsewhere."),
        DomainName.of("ops.elsewhere."),
        900,
        300,
        604_800,
        60);
  }

  private static RecordSet nameServer() {
    return RecordSet.of(RecordType.NS, 3600, Rdata.of(DomainName.of("ns1.elsewhere.").toWire()));
  }

  private static Command.Desired desired(String label, int value) {
    return new Command.Desired(name(label), RecordSets.of(addresses(60, value), text("of a plan")));
  }

  static RecordSet addresses(int ttlSeconds, int... last) {
    List<Rdata> addresses = new ArrayList<>();
    for (int octet : last) {
      addresses.add(Rdata.of(new byte[] {(byte) 192, 0, 2, (byte) octet}));
    }
    return new RecordSet(RecordType.A, ttlSeconds, addresses);
  }

  private static RecordSet weighted() {
    return new RecordSet(
        RecordType.A,
        60,
        List.of(
            Rdata.of(new byte[] {(byte) 192, 0, 2, 8}), Rdata.of(new byte[] {(byte) 192, 0, 2, 9})),
        List.of(0, RecordSet.MAX_WEIGHT));
  }

  private static RecordSet text(String text) {
    byte[] octets = text.getBytes(StandardCharsets.UTF_8);
    byte[] rdata = new byte[1 + octets.length];
    rdata[0] = (byte) octets.length;
    System.arraycopy(octets, 0, rdata, 1, octets.length);
    return RecordSet.of(RecordType.TXT, 120, Rdata.of(rdata));
  }

  private static Optional<Digest> reviewed(String what) {
    return Optional.of(Digest.ofContent(what.getBytes(StandardCharsets.UTF_8)));
  }
}
