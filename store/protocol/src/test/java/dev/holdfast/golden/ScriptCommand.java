package dev.holdfast.golden;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Reads one command of a golden script, e.g. `enact 3 api.example. atomic`. The grammar is small
/// on purpose; the scripts show all of it.
final class ScriptCommand {

  private static final Soa SOA =
      new Soa(
          3600,
          DomainName.of("ns1.example."),
          DomainName.of("hostmaster.example."),
          7200,
          900,
          1209600,
          300);

  private final State state;
  private final List<Long> overrides = new ArrayList<>();
  private final List<String> words;

  private ScriptCommand(State state, String text) {
    this.state = state;
    this.words = new ArrayList<>(Arrays.asList(text.strip().split(" +")));
    takeOverrides();
  }

  /// The command that `text` stands for; `seal` takes digest and counts from `state` where it does
  /// not name others.
  static Command parse(State state, String text) {
    return new ScriptCommand(state, text).parse();
  }

  private void takeOverrides() {
    int at;
    while ((at = words.indexOf("override")) >= 0) {
      words.remove(at);
      overrides.add(Long.parseLong(words.remove(at)));
    }
  }

  private Command parse() {
    String verb = words.removeFirst();
    return switch (verb) {
      case "open" -> new Command.OpenPlan(words.stream().findFirst().map(this::origin));
      case "stage" -> stage();
      case "seal" -> seal();
      case "enact" -> enact();
      case "rollback" -> rollBack();
      case "put" -> put();
      case "delete" -> delete();
      case "transact" -> ScriptTransaction.parse(words, List.copyOf(overrides));
      case "cleanup" -> new Command.CleanUp(number(1), duration(3), Optional.empty());
      case "abandon" -> new Command.AbandonPlan(number(0));
      case "claim" -> new Command.ClaimEnactment(words.get(0), number(1), duration(3));
      case "report" -> new Command.ReportEnactment(words.get(0), number(1), names(words.get(2)));
      case "forget" -> new Command.ForgetTarget(words.get(0));
      case "backends" -> backends();
      case "planner" -> ScriptPlanners.report(words);
      case "forget-planner" -> new Command.ForgetPlanner(ScriptPlanners.key(words.get(0)));
      case "source-branch" -> new Command.SetSourceBranch(words.get(0), words.get(1));
      case "forget-source" ->
          new Command.ForgetSource(
              words.get(0), words.stream().skip(1).map(DomainName::of).findFirst());
      case "retire" -> ScriptRetirement.permission(words);
      case "orphans" ->
          new Command.ReportOrphans(words.removeFirst(), ScriptRetirement.report(words));
      case "give-back" ->
          words.contains("plan")
              ? new Command.GiveBack(List.of(), number(1))
              : new Command.GiveBack(names(words.get(0)));
      case "freeze" -> new Command.Freeze(held());
      case "unfreeze" -> new Command.Unfreeze(held());
      case "drain" -> drain();
      case "undrain" ->
          new Command.Undrain(
              words.contains("newest")
                  ? Collections.max(state.drains().byId().keySet())
                  : number(0));
      case "set-stages" -> setStages();
      case "gate" -> reportGate();
      case "approve" -> new Command.ApproveStage(name(0), number(2), List.copyOf(overrides));
      case "abort" -> new Command.AbortRollOut(name(0), rollOut());
      case "resume" -> new Command.ResumeRollOut(name(0), rollOut());
      case "set-guards" ->
          new Command.SetGuards(
              name(0),
              words.get(1).equals("at") ? Optional.of(name(2)) : Optional.empty(),
              ScriptGuards.parse(words));
      case "keep-history" -> new Command.SetHistoryLimit(name(0), number(1));
      case "grant" -> grant();
      case "revoke" -> new Command.RevokeOverride(number(0));
      case "create-zone" ->
          new Command.CreateZone(
              name(0),
              SOA,
              Serial.FIRST,
              words.contains("bare") ? RecordSets.NONE : RecordSets.of(nameServer()));
      case "import-zone" ->
          new Command.ImportZone(
              name(0),
              SOA,
              Serial.of(number(2)),
              number(1),
              List.copyOf(overrides),
              words.contains("only-new"));
      case "delete-zone" -> new Command.DeleteZone(name(0), List.copyOf(overrides));
      case "enable-access" -> new Command.EnableAccess();
      case "disable-access" -> new Command.DisableAccess();
      case "grant-role" -> new Command.GrantRole(ScriptAccess.grant(words));
      case "revoke-role" -> new Command.RevokeRole(ScriptAccess.grant(words));
      case "add-token" -> ScriptAccess.addToken(words);
      case "revoke-token" -> new Command.RevokeToken(words.get(0));
      default -> throw new IllegalArgumentException("no such command in scripts: " + verb);
    };
  }

  /// `open files` and `open health` are a planner's plans. With `keeping`, such a plan leaves
  /// manual changes in force. `open atomic` is the atomic plan of a person.
  private PlanOrigin origin(String source) {
    if (source.equals("atomic")) {
      return PlanOrigin.OTHER.atomicIf(true);
    }
    return new PlanOrigin(
        PlanOrigin.Source.valueOf(source.toUpperCase(Locale.ROOT)),
        "planner",
        new FilesVersion(1, 1),
        words.contains("keeping"));
  }

  /// `drain 192.0.2.0/24`, optionally with `for 1h`, `forced` and `below eu.example.`
  private Command drain() {
    return new Command.Drain(
        Stream.of(words.get(0).split(",")).map(Network::of).toList(),
        List.of(words.contains("below") ? new Scope.Suffix(name(words.size() - 1)) : Scope.STORE),
        words.contains("for") ? Optional.of(duration(2)) : Optional.empty(),
        words.contains("forced"));
  }

  /// `set-stages example. 10,100 wait 5m approval`, or with the URL of a gate as the last word
  private Command setStages() {
    List<Integer> percents = Stream.of(words.get(1).split(",")).map(Integer::valueOf).toList();
    Gate gate = words.contains("approval") ? Gate.APPROVAL : Gate.http(words.getLast());
    return new Command.SetRollOutPolicy(
        name(0), Optional.of(new RollOutPolicy(percents, duration(3), gate)));
  }

  /// The rollout that the command names after its zone, or else the one that the zone has.
  private long rollOut() {
    return words.size() > 1
        ? number(1)
        : state.zones().find(name(0)).orElseThrow().rollOut().orElseThrow().id();
  }

  /// `gate example. step 7 passed`
  private Command reportGate() {
    var verdict = GateAnswer.Verdict.valueOf(words.get(3).toUpperCase(Locale.ROOT));
    return new Command.ReportGate(name(0), number(2), new GateAnswer(verdict, "", state.clock()));
  }

  /// `www.example. A 60 192.0.2.1 pool A 60 192.0.2.1 192.0.2.2; old.example. nothing`
  private Command stage() {
    List<Command.Desired> endpoints = new ArrayList<>();
    String rest = String.join(" ", words.subList(2, words.size()));
    for (String endpoint : rest.split(";")) {
      String[] contentsAndPools = endpoint.strip().split(" pool ");
      List<Pools.Pool> pools =
          Stream.of(contentsAndPools)
              .skip(1)
              .map(pool -> recordSet(List.of(pool.split(" "))))
              .map(set -> new Pools.Pool(set.type(), set.ttlSeconds(), set.rdata(), 0))
              .toList();
      String[] parts = contentsAndPools[0].split(" ", 2);
      RecordSets contents =
          parts[1].equals("nothing")
              ? RecordSets.NONE
              : RecordSets.of(
                  Arrays.stream(parts[1].split(" and "))
                      .map(set -> recordSet(List.of(set.strip().split(" +"))))
                      .toList());
      endpoints.add(
          new Command.Desired(DomainName.ofEndpoint(parts[0]), contents, new Pools(pools)));
    }
    return new Command.StageRecordSets(number(0), number(1), endpoints);
  }

  private Command seal() {
    Optional<Plan.Open> plan =
        state.plans().find(number(0)).map(found -> found instanceof Plan.Open open ? open : null);
    long endpoints = plan.map(open -> (long) open.contents().endpoints().size()).orElse(0L);
    long recordSets = plan.map(open -> open.contents().recordSets()).orElse(0L);
    Digest digest =
        words.contains("wrong-digest")
            ? Digest.ofContent(new byte[0])
            : state.plans().find(number(0)).map(Plan::digest).orElse(Digest.ofContent(new byte[0]));
    return new Command.SealPlan(
        number(0),
        digest,
        words.contains("miscounted") ? endpoints + 1 : endpoints,
        recordSets,
        Optional.empty(),
        words.contains("for-import"));
  }

  private Command enact() {
    Command.Scope scope =
        words.get(1).equals("all") || words.get(1).equals("wanted")
            ? new Command.Scope.All()
            : new Command.Scope.Named(names(words.get(1)));
    Command.Mode mode =
        words.contains("independent") ? Command.Mode.INDEPENDENT : Command.Mode.ATOMIC;
    return new Command.EnactPlan(
        number(0),
        scope,
        mode,
        List.copyOf(overrides),
        Optional.empty(),
        words.get(1).equals("wanted"));
  }

  private Command rollBack() {
    boolean freeze = words.remove("freezing");
    Command.Selection selection =
        words.getFirst().equals("plan")
            ? new Command.Selection.LiveFrom(number(1))
            : new Command.Selection.Endpoints(names(words.getFirst()));
    Command.Destination destination =
        words.contains("to")
            ? new Command.Destination.Generation(Long.parseLong(words.getLast()))
            : new Command.Destination.Previous();
    return new Command.RollBack(
        selection,
        destination,
        List.copyOf(overrides),
        freeze,
        words.contains("type")
            ? Optional.of(RecordType.of(words.get(words.indexOf("type") + 1)))
            : Optional.empty());
  }

  private Command backends() {
    return new Command.ReportBackends(
        words.getFirst(),
        words.stream()
            .skip(1)
            .map(backend -> backend.split("="))
            .map(parts ->
                new Backend(parts[0], parts[1].equals("up") ? "" : parts[1], List.of("main")))
            .toList());
  }

  private Command.Held held() {
    return switch (words.get(0)) {
      case "store" -> new Command.Held.WholeStore();
      case "zone" -> new Command.Held.WholeZone(name(1));
      default -> new Command.Held.Endpoints(names(words.get(0)));
    };
  }

  private Command put() {
    boolean isStatic = words.remove("static");
    List<Command.Expectation> expectations = expectations();
    return new Command.PutRecordSets(
        List.of(new Command.Put(name(0), recordSet(words.subList(1, words.size())), isStatic)),
        expectations,
        List.copyOf(overrides));
  }

  private Command delete() {
    List<Command.Expectation> expectations = expectations();
    Optional<RecordType> type =
        words.size() > 1 ? Optional.of(RecordType.of(words.get(1))) : Optional.empty();
    return new Command.DeleteRecordSets(
        List.of(new Command.Deletion(name(0), type)), expectations, List.copyOf(overrides));
  }

  private List<Command.Expectation> expectations() {
    int at = words.indexOf("if");
    if (at < 0) {
      return List.of();
    }
    List<String> condition = List.copyOf(words.subList(at + 1, words.size()));
    words.subList(at, words.size()).clear();
    Command.Precondition precondition =
        switch (condition.getFirst()) {
          case "absent" -> new Command.Precondition.Absent();
          case "present" -> new Command.Precondition.Present();
          default -> new Command.Precondition.AtGeneration(Long.parseLong(condition.get(1)));
        };
    return List.of(new Command.Expectation(name(0), precondition));
  }

  private Command grant() {
    return new Command.GrantOverride(
        List.of(words.get(0).split(",")),
        names(words.get(2)),
        words.get(4).equals("ever") ? Limits.WITHOUT_END : duration(4),
        number(6),
        words.contains("enactors") || words.contains("plan"),
        words.contains("plan") ? number(words.indexOf("plan") + 1) : 0);
  }

  private static RecordSet nameServer() {
    return RecordSet.of(
        RecordType.NS, 3600, Rdata.of(DomainName.of("ns1.nowhere.invalid.").toWire()));
  }

  /// `A 60 192.0.2.1`, followed by a part such as `for 10.0.0.0/8 192.0.2.2` for each variant
  static RecordSet recordSet(List<String> words) {
    String[] parts = String.join(" ", words).split(" for ");
    List<RecordSet> sets = new ArrayList<>(List.of(plainSet(List.of(parts[0].split(" ")))));
    List<Clients> conditions = new ArrayList<>();
    for (int i = 1; i < parts.length; i++) {
      List<String> variant = List.of(parts[i].split(" "));
      conditions.add(new Clients(List.of(Network.of(variant.getFirst())), List.of()));
      sets.add(plainSet(Stream.concat(words.stream().limit(2), variant.stream().skip(1)).toList()));
    }
    return RecordSet.joined(sets, conditions);
  }

  private static RecordSet plainSet(List<String> words) {
    RecordType type = RecordType.of(words.get(0));
    List<Rdata> values =
        words.stream().skip(2).map(value -> rdata(type, value.split("=")[0])).toList();
    List<Integer> weights =
        words.stream()
            .skip(2)
            .filter(value -> value.contains("="))
            .map(value -> Integer.parseInt(value.split("=")[1]))
            .toList();
    return new RecordSet(type, Integer.parseInt(words.get(1)), values, weights);
  }

  static Rdata rdata(RecordType type, String value) {
    return switch (type.toString()) {
      case "A", "AAAA" -> Rdata.of(InetAddress.ofLiteral(value).getAddress());
      case "MX", "HTTPS", "SVCB" -> host(2, value);
      case "SRV" -> host(6, value);
      case "CNAME", "DNAME", "NS", "PTR" -> Rdata.of(DomainName.of(value).toWire());
      default -> Rdata.of(value.getBytes(java.nio.charset.StandardCharsets.US_ASCII));
    };
  }

  /// A value that points to a host, with zeros in the fields before it.
  private static Rdata host(int offset, String name) {
    byte[] wire = DomainName.of(name).toWire();
    return Rdata.of(ByteBuffer.allocate(offset + wire.length).put(offset, wire).array());
  }

  /// A number, the `newest` plan, or the `current` step of the zone's rollout.
  private int number(int at) {
    return switch (words.get(at)) {
      case "newest" ->
          (int) state.plans().all().stream().mapToLong(Plan::generation).max().orElseThrow();
      case "current" ->
          (int) state.zones().find(name(0)).orElseThrow().rollOut().orElseThrow().stage().step();
      default -> Integer.parseInt(words.get(at));
    };
  }

  private Duration duration(int at) {
    return duration(words.get(at));
  }

  static Duration duration(String text) {
    return text.equals("ever")
        ? Limits.WITHOUT_END
        : Duration.parse("PT" + text.toUpperCase(Locale.ROOT));
  }

  private DomainName name(int at) {
    return DomainName.ofEndpoint(words.get(at));
  }

  static List<DomainName> names(String text) {
    return Arrays.stream(text.split(",")).map(DomainName::ofEndpoint).toList();
  }
}
