package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.plan.PlanOrigin.Source;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOut;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.spec.conformance.Counterpart;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Zone;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The state machine in the terms of `RollOut.tla`.
final class RollOutMachine implements Counterpart<RollOutMachine.Staged> {

  /// @param files the newest version
  /// @param step and `askedAt` are what an enactor read before it asked the gate
  record Staged(Sender sender, int files, long step, Instant askedAt) {
    Staged with(Sender changed) {
      return new Staged(changed, files, step, askedAt);
    }

    Staged sending(Command command) {
      return with(sender.trying(Sender.ROOT, command));
    }
  }

  private static final int BY_HAND = 99;
  private static final Gate URL = Gate.http("http://127.0.0.1:1/");

  /// Other names fill the zone up to this size, so that a stage of n per cent has n names.
  private static final int ENDPOINTS = 100;

  private final List<String> names;
  private final int firstRoom;
  private final Staged start;

  RollOutMachine(Map<String, Object> constants) {
    this.names = Sender.members(constants.get("Names"), String.class);
    this.firstRoom = (Integer) constants.get("FirstRoom");
    this.start = filled();
  }

  private Staged filled() {
    List<DomainName> others =
        IntStream.range(names.size() + 1, ENDPOINTS)
            .mapToObj(it -> Numbers.owner("o" + it))
            .toList();

    Sender sender =
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .putting(others, List.of(1))
            .withPlan(Source.FILES, version(1))
            .with(policy(URL));
    return new Staged(sender, 2, 0, Instant.EPOCH);
  }

  private Command policy(Gate gate) {
    List<Integer> percents = List.of(firstRoom, 2 * firstRoom + 1, 100);
    return new Command.SetRollOutPolicy(
        Numbers.APEX, Optional.of(new RollOutPolicy(percents, Sender.TICK, gate)));
  }

  @Override
  public Staged start() {
    return start;
  }

  private List<Command.Desired> version(int files) {
    List<Rdata> pool = Sender.values(List.of(10 * files + 1, 10 * files + 2));
    Pools pools = new Pools(List.of(new Pools.Pool(RecordType.A, Sender.TTL_SECONDS, pool, 0)));
    RecordSets contents = Sender.contents(List.of(10 * files + 1));
    return names.stream()
        .map(it -> new Command.Desired(Numbers.owner(it), contents, pools))
        .toList();
  }

  @Override
  public Staged after(Staged before, String action, List<Object> arguments) {
    Sender sender = before.sender();
    long id = rollOut(sender).map(RollOut::id).orElse(1L);
    return switch (action) {
      case "Plan" -> before.with(sealed(before, Source.FILES, version(before.files())));
      case "EnactPlan" -> {
        long plan = start.sender().state().lastGeneration() + (Integer) arguments.get(0);
        yield before.with(enacted(sender, plan, (String) arguments.get(1)));
      }
      case "FailOver" -> failOver(before, (String) arguments.get(0), (Boolean) arguments.get(1));
      case "Put" ->
          before.with(
              sender.putting(List.of(Numbers.owner((String) arguments.get(0))), List.of(BY_HAND)));
      case "TimePasses" -> before.with(sender.later(Sender.TICK));
      case "Ask" ->
          new Staged(
              sender, before.files(), rollOut(sender).orElseThrow().stage().step(), sender.now());
      case "ReportGate" ->
          report(
              before,
              (Boolean) arguments.get(0) ? GateAnswer.Verdict.PASSED : GateAnswer.Verdict.FAILED);
      case "ApproveStage" ->
          before.sending(new Command.ApproveStage(Numbers.APEX, before.step(), List.of()));
      case "AbortRollOut" -> before.sending(new Command.AbortRollOut(Numbers.APEX, id));
      case "ResumeRollOut" -> before.sending(new Command.ResumeRollOut(Numbers.APEX, id));
      case "SetRollOutPolicy" -> {
        Zone zone = sender.state().zones().find(Numbers.APEX).orElseThrow();
        boolean hasUrl = zone.settings().rollOutPolicy().orElseThrow().gate().equals(URL);
        yield before.sending(policy(hasUrl ? Gate.APPROVAL : URL));
      }
      case "Edit" -> new Staged(sender, before.files() + 1, before.step(), before.askedAt());
      default -> throw new IllegalArgumentException("RollOut has no action " + action);
    };
  }

  private static Sender sealed(Staged before, Source source, List<Command.Desired> endpoints) {
    FilesVersion files = new FilesVersion(before.files(), before.files());
    return before
        .sender()
        .withSealedPlan(new PlanOrigin(source, "planner", files, false), endpoints);
  }

  private static Sender enacted(Sender sender, long plan, String name) {
    Command.Scope scope = new Command.Scope.Named(List.of(Numbers.owner(name)));
    return sender.trying(
        Sender.ROOT, new Command.EnactPlan(plan, scope, Command.Mode.INDEPENDENT, List.of()));
  }

  private static Staged failOver(Staged before, String name, boolean isFromFiles) {
    int primary = 10 * pool(before.sender(), name) + 1;
    int other = address(before.sender(), name) == primary ? primary + 1 : primary;
    RecordSets next = Sender.contents(List.of(isFromFiles ? 10 * before.files() + 1 : other));
    Sender sealed =
        sealed(before, Source.HEALTH, List.of(new Command.Desired(Numbers.owner(name), next)));
    return before.with(enacted(sealed, sealed.state().lastGeneration(), name));
  }

  private static Staged report(Staged before, GateAnswer.Verdict verdict) {
    GateAnswer answer = new GateAnswer(verdict, "", before.askedAt());
    Command report = new Command.ReportGate(Numbers.APEX, before.step(), answer);
    return before.with(before.sender().trying(Sender.ROOT, report));
  }

  private static Optional<RollOut> rollOut(Sender sender) {
    return sender.state().zones().find(Numbers.APEX).flatMap(Zone::rollOut);
  }

  private static int address(Sender sender, String name) {
    return sender.addressesAt(Numbers.owner(name)).iterator().next();
  }

  private static int pool(Sender sender, String name) {
    Pools pools = sender.state().zones().at(Numbers.owner(name)).pools();
    return Sender.numbers(pools.inOrder().getFirst().values()).iterator().next() / 10;
  }

  @Override
  public Object compared(Staged machine) {
    Sender sender = machine.sender();
    Optional<RollOut> running = rollOut(sender).filter(RollOut::isRunning);
    boolean isAborted = rollOut(sender).filter(RollOut::isAborted).isPresent();
    Set<DomainName> copied = rollOut(sender).map(it -> it.copies().keySet()).orElse(Set.of());
    return Map.of(
        "addresses", names.stream().collect(Collectors.toMap(it -> it, it -> address(sender, it))),
        "pools", names.stream().collect(Collectors.toMap(it -> it, it -> pool(sender, it))),
        "phase", running.isPresent() ? "running" : isAborted ? "aborted" : "idle",
        "stage", running.map(it -> it.stage().index() + 1).orElse(1),
        "changed", running.map(it -> it.stage().changed()).orElse(0),
        "copies",
            names.stream()
                .filter(it -> copied.contains(Numbers.owner(it)))
                .collect(Collectors.toSet()));
  }
}
