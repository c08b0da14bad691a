package dev.holdfast.spec.conformance.machine;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.Restoration;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// A state of the state machine and the time of its next command, for the modules that have a small
/// store of their own. Address *n* of these modules is 192.0.2.*n*.
record Sender(State state, Instant now) {
  static final Sender EMPTY = new Sender(State.EMPTY, Numbers.BEGINNING);
  static final String ROOT = "root";
  static final int TTL_SECONDS = 60;

  /// One tick of the specification.
  static final Duration TICK = Duration.ofHours(1);

  /// A window that ends half a tick early, so that rounding cannot move its end into the next tick.
  static Duration window(int ticks) {
    return TICK.multipliedBy(ticks).minus(TICK.dividedBy(2));
  }

  Sender later(Duration time) {
    return new Sender(state, now.plus(time));
  }

  /// Sends a command that may be refused.
  Sender trying(String caller, Command command) {
    return attempt(caller, command).store();
  }

  /// @param refusals the rules that have refused a command; empty if it was accepted
  record Attempt(Sender store, Set<String> refusals) {}

  /// Sends a command that may be refused, and also returns the rules that refuse it.
  Attempt attempt(String caller, Command command) {
    Step step = Protocol.apply(state, Request.of(caller, command), now);
    return new Attempt(
        new Sender(step.state(), now),
        step.reply().outcome() instanceof Outcome.Refused(List<Refusal> reasons)
            ? reasons.stream().map(Refusal::rule).collect(Collectors.toSet())
            : Set.of());
  }

  /// Sends a command that must be accepted.
  Sender with(Command command) {
    return with(ROOT, command);
  }

  Sender with(String caller, Command command) {
    Step step = Protocol.apply(state, Request.of(caller, command), now);
    if (step.reply().outcome() instanceof Outcome.Refused refused) {
      throw new IllegalStateException("%s was refused: %s".formatted(command, refused));
    }
    return new Sender(step.state(), now);
  }

  /// The first state of a cluster that is restored from a backup of this one.
  Sender restored() {
    return new Sender(Restoration.of(state, Restoration.USUAL_LEAP, ROOT, "a backup"), now);
  }

  Sender withZone(DomainName apex) {
    return with(
        new Command.CreateZone(
            apex, InitialState.SOA, InitialState.SERIAL, InitialState.APEX_CONTENTS));
  }

  Sender withGuards(Optional<DomainName> endpoint, GuardSettings guards) {
    return with(new Command.SetGuards(Numbers.APEX, endpoint, guards));
  }

  Sender withSealedPlan(PlanOrigin.Source source, List<Command.Desired> endpoints) {
    return withSealedPlan(
        new PlanOrigin(source, "planner", FilesVersion.UNKNOWN, false), endpoints);
  }

  Sender withSealedPlan(PlanOrigin origin, List<Command.Desired> endpoints) {
    Sender opened = with(new Command.OpenPlan(Optional.of(origin)));
    long generation = opened.state.lastGeneration();
    PlanContents contents = PlanContents.NONE;
    for (Command.Desired desired : endpoints) {
      contents = contents.with(desired.owner(), desired.contents());
    }
    return opened
        .with(new Command.StageRecordSets(generation, 0, endpoints))
        .with(
            new Command.SealPlan(
                generation, contents.digest(), endpoints.size(), contents.recordSets()));
  }

  /// Seals a plan, and makes it live where the store allows that.
  Sender withPlan(PlanOrigin.Source source, List<Command.Desired> endpoints) {
    return withSealedPlan(source, endpoints).enactingNewestPlan();
  }

  Sender enactingNewestPlan() {
    return trying(
        ROOT,
        new Command.EnactPlan(
            state.plans().sealedNewestFirst().getFirst().generation(),
            new Command.Scope.All(),
            Command.Mode.INDEPENDENT,
            List.of()));
  }

  /// Tries to make a plan live at one name.
  Sender enacting(long plan, DomainName owner) {
    Command.Scope scope = new Command.Scope.Named(List.of(owner));
    return trying(ROOT, new Command.EnactPlan(plan, scope, Command.Mode.INDEPENDENT, List.of()));
  }

  /// Tries to roll back a plan, or only its record sets of one type.
  Sender rollingBack(long plan, Optional<RecordType> type) {
    return trying(ROOT, UndoMachine.rollBack(new Command.Selection.LiveFrom(plan), type));
  }

  /// Tries to put these addresses at all these names.
  Sender putting(List<DomainName> owners, Collection<Integer> addresses) {
    RecordSet set = contents(addresses).find(RecordType.A).orElseThrow();
    List<Command.Put> puts = owners.stream().map(owner -> new Command.Put(owner, set)).toList();
    return trying(ROOT, new Command.PutRecordSets(puts, List.of(), List.of()));
  }

  Command freezeOrUnfreeze(DomainName owner) {
    Command.Held held = new Command.Held.Endpoints(List.of(owner));
    return state.freezes().ofEndpoint(owner).isPresent()
        ? new Command.Unfreeze(held)
        : new Command.Freeze(held);
  }

  Set<Integer> addressesAt(DomainName owner) {
    return numbers(
        state.zones().contents(owner).find(RecordType.A).map(RecordSet::rdata).orElse(List.of()));
  }

  static RecordSets contents(Collection<Integer> addresses) {
    return addresses.isEmpty()
        ? RecordSets.NONE
        : RecordSets.of(new RecordSet(RecordType.A, TTL_SECONDS, values(addresses)));
  }

  static List<Rdata> values(Collection<Integer> addresses) {
    return addresses.stream()
        .sorted()
        .map(last -> Rdata.of(new byte[] {(byte) 192, 0, 2, last.byteValue()}))
        .toList();
  }

  static Rdata value(int address) {
    return values(List.of(address)).getFirst();
  }

  static Set<Integer> numbers(Collection<Rdata> values) {
    return values.stream().map(value -> (int) value.octetAt(3)).collect(Collectors.toSet());
  }

  /// The members of a set of the specification, in order.
  static <T> List<T> members(Object set, Class<T> type) {
    return ((Set<?>) set).stream().map(type::cast).sorted().toList();
  }
}
