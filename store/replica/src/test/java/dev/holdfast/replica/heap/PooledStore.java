package dev.holdfast.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Clients;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.codec.Codec;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.wanted.Alias;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A store whose names have pools or are ALIASes, with the work of its planner and of its leader.
final class PooledStore {

  static final DomainName ZONE = Story.ZONE;
  static final DomainName EDGE = name("edge");

  /// The only backend of the pools that is checked.
  static final Rdata FLAPPING = address(0);

  private static final HealthCheck.Options CHECK =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");
  private static final Instant STAMP = Instant.parse("2026-01-01T00:00:00Z");
  private static final int CHUNK = 500;

  /// The kinds of names that share the flapping backend.
  enum Names {
    SAME_POOLS,
    OWN_POOLS,
    OWN_REGIONS,
    ALIASES;

    List<Command.Desired> desired(int count) {
      return Stream.concat(
              Stream.of(pooled(EDGE, 8, 4, 0)), IntStream.range(0, count).mapToObj(this::one))
          .toList();
    }

    private Command.Desired one(int number) {
      DomainName owner = PooledStore.name("n" + number);
      return switch (this) {
        case SAME_POOLS -> pooled(owner, 8, 4, 0);
        case OWN_POOLS -> pooled(owner, 1, 2, number);
        case OWN_REGIONS -> pooled(owner, 8, 4, 32 * number);
        case ALIASES -> alias(owner, EDGE);
      };
    }
  }

  private final Optional<Replica> node;
  private final AnswerIndex index = new AnswerIndex();
  private State state;

  PooledStore() {
    this(Formats.NEWEST);
  }

  PooledStore(int format) {
    this(Optional.empty(), State.begunIn(format));
  }

  PooledStore(Replica node) {
    this(Optional.of(node), node.applied().state());
  }

  private PooledStore(Optional<Replica> node, State state) {
    this.node = node;
    this.state = state;
    apply(Story.createZone(ZONE));
    apply(report("planner", FLAPPING, ""));
  }

  State state() {
    return state;
  }

  void upgrade() {
    state = Protocol.reaching(state, Formats.NEWEST);
  }

  Outcome apply(Command command) {
    Request request = Request.of("test", command);
    Outcome outcome;
    if (node.isPresent()) {
      outcome = node.get().submit(request).join().reply().outcome();
      state = node.get().applied().state();
    } else {
      // A command from the log shares no objects with other commands.
      Step step =
          Protocol.apply(
              state,
              Request.of(
                  "test",
                  Codec.decode("a command", command.getClass(), Codec.encode((Record) command))),
              STAMP);
      outcome = step.reply().outcome();
      state = step.state();
    }
    assertThat(outcome.refusals()).isEmpty();
    return outcome;
  }

  long open() {
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true);
    return ((Outcome.PlanOpened) apply(new Command.OpenPlan(Optional.of(origin)))).generation();
  }

  /// Stages a plan, and returns the command that would seal it.
  Command.SealPlan stage(List<Command.Desired> names) {
    long plan = open();
    for (int at = 0; at < names.size(); at += CHUNK) {
      apply(
          new Command.StageRecordSets(
              plan, at / CHUNK, names.subList(at, Math.min(at + CHUNK, names.size()))));
    }
    PlanContents staged = StateHeap.planContents(state.plans().find(plan));
    return new Command.SealPlan(plan, staged.digest(), names.size(), staged.recordSets());
  }

  void enact(List<Command.Desired> names) {
    Command.SealPlan seal = stage(names);
    apply(seal);
    apply(Story.enact(seal.generation()));
    refresh();
  }

  /// Lets the flapping backend die and return in turns.
  void flap(int changes) {
    for (int change = 0; change < changes; change++) {
      boolean dies = answers(EDGE, FLAPPING);
      apply(report("planner", FLAPPING, dies ? "connection refused" : ""));
      refresh();
      assertThat(state.zones().find(ZONE).orElseThrow().endpoints().values())
          .filteredOn(it -> !it.live().definition().isEmpty())
          .allMatch(it -> has(it.live().contents(), FLAPPING) != dies);
    }
  }

  void refresh() {
    while (true) {
      index.moveTo(state, state.clock());
      Optional<Command.Refresh> next = index.nextRefresh();
      if (next.isEmpty()) {
        return;
      }
      apply(next.get());
    }
  }

  boolean answers(DomainName owner, Rdata address) {
    return has(state.zones().contents(owner), address);
  }

  private static boolean has(RecordSets contents, Rdata address) {
    return contents.find(RecordType.A).orElseThrow().rdata().contains(address);
  }

  /// The state as a node reads it from a snapshot.
  State reread() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StateWriter.write(state, out);
    return StateReader.read(new ByteArrayInputStream(out.toByteArray())).with(state.rules());
  }

  static Command.ReportBackends report(String planner, Rdata backend, String problem) {
    return report(planner, List.of(backend), problem);
  }

  static Command.ReportBackends report(String planner, List<Rdata> backends, String problem) {
    return new Command.ReportBackends(
        planner,
        backends.stream().map(it -> new Backend(CHECK.at(it).key(), problem, List.of())).toList(),
        false,
        true,
        List.of());
  }

  /// A name with one pool for each region, of which the first begins with the flapping backend.
  ///
  /// @param offset of the other addresses
  static Command.Desired pooled(DomainName owner, int regions, int width, int offset) {
    List<Pool> pools =
        IntStream.range(0, regions * width)
            .mapToObj(i ->
                i == 0
                    ? new Pool.Member(FLAPPING, 1, Pool.Status.OBEY)
                    : new Pool.Member(address(offset + i), 1, Pool.Status.UP))
            .gather(Gatherers.windowFixed(width))
            .map(members -> new Pool("pool", members))
            .toList();
    List<PooledSet.Rule> rules =
        IntStream.range(1, regions)
            .mapToObj(i ->
                new PooledSet.Rule(
                    new Clients(List.of(Network.of("10." + i + ".0.0/16")), List.of()),
                    List.of(pools.get(i))))
            .toList();
    PooledSet set =
        new PooledSet(
            RecordSet.of(RecordType.A, 5, address(offset + 1)),
            List.of(pools.getFirst()),
            FailurePolicy.STANDARD,
            rules,
            CHECK);
    return new Command.Desired(
        owner, RecordSets.of(set.whole()), Intent.of(new Definition(List.of(set), List.of())));
  }

  static Command.Desired alias(DomainName owner, DomainName target) {
    return new Command.Desired(
        owner,
        RecordSets.NONE,
        Intent.of(
            new Definition(
                List.of(),
                List.of(
                    new Alias(RecordType.A, 5, target), new Alias(RecordType.AAAA, 5, target)))));
  }

  static Command put(DomainName owner, int addresses) {
    return put(owner, new RecordSet(RecordType.A, 5, addresses(1, addresses)));
  }

  static Command put(DomainName owner, RecordSet set) {
    return new Command.PutRecordSets(List.of(new Command.Put(owner, set)), List.of(), List.of());
  }

  static Command drain(Rdata address) {
    return new Command.Drain(
        List.of(Network.of(Network.addressText(address) + "/32")),
        List.of(Scope.STORE),
        Optional.empty());
  }

  static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }

  static List<Rdata> addresses(int first, int count) {
    return IntStream.range(first, first + count).mapToObj(PooledStore::address).toList();
  }

  static Rdata address(int number) {
    return Rdata.of(ByteBuffer.allocate(4).putInt(0x7f010000 + number).array());
  }
}
