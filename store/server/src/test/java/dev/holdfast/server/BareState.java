package dev.holdfast.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/// The state machine without a node, for tests of what is computed from its states. Each command
/// takes a second.
final class BareState {

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private State state = State.EMPTY;

  State state() {
    return state;
  }

  Instant now() {
    return state.clock().plusSeconds(1);
  }

  Outcome apply(Command command) {
    Step step = Protocol.apply(state, Request.of("root", command), now());
    state = step.state();
    return step.reply().outcome();
  }

  void createZone(String name) {
    DomainName apex = DomainName.of(name);
    apply(
        new Command.CreateZone(
            apex,
            new Soa(60, apex, apex, 1, 1, 1, 1),
            Serial.FIRST,
            plain(name, RecordType.NS, "ns.invalid.").contents()));
  }

  static Command.Desired plain(String name, RecordType type, String value) {
    return new Command.Desired(
        DomainName.of(name), RecordSets.of(RecordSet.of(type, 60, RdataText.parse(type, value))));
  }

  long seal(List<Command.Desired> names) {
    apply(
        new Command.OpenPlan(
            Optional.of(
                new PlanOrigin(PlanOrigin.Source.OTHER, "", FilesVersion.UNKNOWN, false, true))));
    long plan = state.lastGeneration();
    assertThat(apply(new Command.StageRecordSets(plan, 0, names)).refusals()).isEmpty();
    PlanContents staged = ((Plan.Open) state.plans().find(plan).orElseThrow()).contents();
    assertThat(
            apply(new Command.SealPlan(plan, staged.digest(), names.size(), staged.recordSets()))
                .refusals())
        .isEmpty();
    return plan;
  }

  void enact(List<Command.Desired> names) {
    apply(
        new Command.EnactPlan(
            seal(names), new Command.Scope.All(), Command.Mode.INDEPENDENT, List.of()));
  }

  /// The fewest bytes that `work` allocates after each of three changes. They stand for its cost,
  /// and do not depend on the machine's load.
  static long cost(IntConsumer change, Runnable work) {
    long least = Long.MAX_VALUE;
    for (int turn = 0; turn < 3; turn++) {
      change.accept(turn);
      long before = THREADS.getCurrentThreadAllocatedBytes();
      work.run();
      least = Math.min(least, THREADS.getCurrentThreadAllocatedBytes() - before);
    }
    return least;
  }
}
