package dev.holdfast.spec.conformance;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.SavedBackup;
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
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// Compares `Access.tla` with the state machine: each command with each of its arguments, in each
/// reachable state, must have the same result or be refused by the same rule.
final class AccessComparison {

  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final DomainName INSIDE = DomainName.of("in.part.example.");
  private static final DomainName OUTSIDE = DomainName.of("out.example.");
  private static final DomainName PART = DomainName.of("part.example.");

  private final Map<String, Integer> steps = new HashMap<>();
  private final Map<String, Integer> refusals = new HashMap<>();
  private final Set<AccessSpec.Seen> known = new HashSet<>();

  private AccessComparison() {}

  /// @param steps by action, and refusals by rule
  record Result(int states, Map<String, Integer> steps, Map<String, Integer> refusals) {}

  /// @throws AssertionError at the first disagreement, with the command and the state
  static Result run(AccessSpec spec) {
    AccessComparison comparison = new AccessComparison();
    comparison.walk(spec);
    return new Result(comparison.known.size(), comparison.steps, comparison.refusals);
  }

  private void walk(AccessSpec spec) {
    record Both(AccessSpec.Node spec, State machine) {}
    State start = start();
    Queue<Both> open = new ArrayDeque<>(List.of(new Both(spec.start(), start)));
    known.add(seen(start));
    demand(seen(start), spec.start().seen(), "the start", start);
    while (!open.isEmpty()) {
      Both both = open.remove();
      for (AccessSpec.AccessCommand command : spec.commands(both.spec())) {
        Step step = Protocol.apply(both.machine(), Request.of(command.by(), command(command)), NOW);
        compare(both.machine(), command, step);
        if (command.next().isPresent() && known.add(command.next().get().seen())) {
          open.add(new Both(command.next().get(), step.state()));
        }
      }
    }
  }

  private void compare(State before, AccessSpec.AccessCommand command, Step step) {
    demand(
        seen(step.state()),
        command.next().map(AccessSpec.Node::seen).orElse(seen(before)),
        command.toString(),
        before);
    Set<String> rules = new TreeSet<>();
    if (step.reply().outcome() instanceof Outcome.Refused(List<Refusal> reasons)) {
      reasons.forEach(refusal -> rules.add(refusal.rule()));
    }
    demand(rules, command.refusals(), command + ", refused by", before);
    command.next().ifPresent(_ -> steps.merge(command.action(), 1, Integer::sum));
    rules.forEach(rule -> refusals.merge(rule, 1, Integer::sum));
  }

  private static void demand(Object machine, Object spec, String what, State before) {
    if (!machine.equals(spec)) {
      throw new AssertionError(
          "Spec and machine disagree on %s%n  in %s%n  spec:    %s%n  machine: %s"
              .formatted(what, seen(before), spec, machine));
    }
  }

  private static State start() {
    RecordSet server =
        RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.elsewhere.").toWire()));
    Soa soa =
        new Soa(60, DomainName.of("ns.example."), DomainName.of("ops.example."), 60, 60, 60, 60);
    DomainName apex = DomainName.of("example.");
    Command zone = new Command.CreateZone(apex, soa, Serial.FIRST, RecordSets.of(server));
    return Protocol.apply(State.EMPTY, Request.of("anybody", zone), NOW).state();
  }

  private static AccessSpec.Seen seen(State state) {
    SortedSet<String> grants = new TreeSet<>();
    for (Grant grant : state.access().grants().keySet()) {
      String scope = grant.scope() instanceof Scope.WholeStore ? "store" : "part";
      grants.add("%s %s %s".formatted(grant.principal(), grant.role(), scope));
    }
    return new AccessSpec.Seen(
        state.access().enabled(), grants, new TreeSet<>(state.access().tokens().keySet()));
  }

  private static Command command(AccessSpec.AccessCommand command) {
    List<String> arguments = new ArrayList<>(command.arguments());
    arguments.removeFirst();
    return switch (command.action()) {
      case "EnableAccess" -> new Command.EnableAccess();
      case "DisableAccess" -> new Command.DisableAccess();
      case "ReportBackup" -> new Command.ReportBackup(new SavedBackup(1, Instant.EPOCH));
      case "NoteMembers" -> new Command.NoteMembers("remove n3", "requested");
      case "GrantRole" -> new Command.GrantRole(grant(arguments));
      case "RevokeRole" -> new Command.RevokeRole(grant(arguments));
      case "AddToken" ->
          new Command.AddToken(
              arguments.getFirst(),
              new Principal("anybody"),
              Digest.ofContent(arguments.getFirst().getBytes(StandardCharsets.US_ASCII)),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty());
      case "RevokeToken" -> new Command.RevokeToken(arguments.getFirst());
      case "Write" -> write(arguments.getFirst().equals("inside") ? INSIDE : OUTSIDE);
      default -> throw new IllegalArgumentException("nobody says " + command);
    };
  }

  private static Grant grant(List<String> words) {
    return new Grant(
        new Principal(words.get(0)),
        Role.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
        words.get(2).equals("store") ? Scope.STORE : new Scope.Suffix(PART));
  }

  private static Command write(DomainName owner) {
    RecordSet set = RecordSet.of(RecordType.A, 60, Rdata.of(new byte[] {10, 0, 0, 1}));
    return new Command.PutRecordSets(List.of(new Command.Put(owner, set)), List.of(), List.of());
  }
}
