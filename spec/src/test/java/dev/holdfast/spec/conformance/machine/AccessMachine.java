package dev.holdfast.spec.conformance.machine;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.spec.conformance.Counterpart;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The state machine in the terms of `Access.tla`. The first argument of an action is its caller.
final class AccessMachine implements Counterpart<Sender.Attempt> {
  private static final DomainName PART = DomainName.of("part." + Numbers.APEX);
  private static final DomainName INSIDE = DomainName.of("in." + PART);
  private static final DomainName OUTSIDE = DomainName.of("out." + Numbers.APEX);
  private static final long OVERRIDE_WITHOUT_END = 1;
  private static final long OVERRIDE_WITH_END = 2;

  @Override
  public Sender.Attempt start() {
    return new Sender.Attempt(
        Sender.EMPTY
            .withZone(Numbers.APEX)
            .with(override(Limits.WITHOUT_END))
            .with(override(Sender.TICK)),
        Set.of());
  }

  private static Command override(Duration validFor) {
    return new Command.GrantOverride(List.of(NeverEmpty.RULE), List.of(INSIDE), validFor, 1);
  }

  @Override
  public Sender.Attempt after(Sender.Attempt before, String action, List<Object> arguments) {
    List<String> words = arguments.stream().map(String.class::cast).toList();
    return before
        .store()
        .attempt(words.getFirst(), command(action, words.subList(1, words.size())));
  }

  private static Command command(String action, List<String> arguments) {
    return switch (action) {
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
      case "Write" -> write(arguments.getFirst(), OVERRIDE_WITHOUT_END);
      case "WriteWithOverride" -> write(arguments.getFirst(), OVERRIDE_WITH_END);
      default -> throw new IllegalArgumentException("the store has no action " + action);
    };
  }

  private static Grant grant(List<String> words) {
    return new Grant(
        new Principal(words.get(0)),
        Role.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
        words.get(2).equals("store") ? Scope.STORE : new Scope.Suffix(PART));
  }

  private static Command write(String name, long override) {
    DomainName owner = name.equals("inside") ? INSIDE : OUTSIDE;
    RecordSet set = RecordSet.of(RecordType.A, Sender.TTL_SECONDS, Sender.value(1));
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, set)), List.of(), List.of(override));
  }

  @Override
  public Object compared(Sender.Attempt last) {
    var access = last.store().state().access();
    return Map.of(
        "enabled", access.enabled(),
        "grants",
            access.grants().keySet().stream().map(AccessMachine::tuple).collect(Collectors.toSet()),
        "tokens", access.tokens().keySet());
  }

  private static Map<Integer, String> tuple(Grant grant) {
    String scope = grant.scope() instanceof Scope.WholeStore ? "store" : "part";
    return Map.of(1, grant.principal().toString(), 2, grant.role().toString(), 3, scope);
  }

  @Override
  public Optional<Set<String>> refusals(Sender.Attempt last) {
    return Optional.of(last.refusals());
  }
}
