package dev.holdfast.replica.heap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.rollout.Gate;
import dev.holdfast.rollout.GateAnswer;
import dev.holdfast.rollout.RollOutPolicy;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HeapNeedTest {

  private static final int NAMES = 100;

  private final Plans plans = new Plans();

  @Test
  void anAbortNeedsRoomForEachEndpointThatItRestores() {
    long first = plans.seal(0, NAMES);
    plans.importInto(Plans.ZONE, first);
    RecordSet text = RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));
    List<Command.Put> puts =
        Plans.chunk(first, 1, 0, NAMES).endpoints().stream()
            .map(it -> new Command.Put(it.owner(), text))
            .toList();
    plans.apply(new Command.PutRecordSets(puts, List.of(), List.of()));
    RollOutPolicy policy =
        new RollOutPolicy(List.of(100), Duration.ofMinutes(1), Gate.http("http://localhost/"));
    plans.apply(new Command.SetRollOutPolicy(Plans.ZONE, Optional.of(policy)));
    plans.importInto(Plans.ZONE, plans.seal(0, NAMES));
    long id = plans.state().zones().find(Plans.ZONE).flatMap(Zone::rollOut).orElseThrow().id();

    assertThat(written(new Command.AbortRollOut(Plans.ZONE, id))).isEqualTo(NAMES);
    assertThat(written(report(GateAnswer.Verdict.FAILED))).isEqualTo(NAMES);
    assertThat(written(report(GateAnswer.Verdict.PASSED))).isZero();
  }

  @Test
  void sealingThePlanOfASourceNeedsRoomForItsNamesInTheHead() {
    long plan = plans.open(0, NAMES);
    Digest digest = Digest.ofContent(new byte[0]);
    Command plain = new Command.SealPlan(plan, digest, NAMES, NAMES);
    Command ofSource =
        new Command.SealPlan(plan, digest, NAMES, NAMES, Optional.of(plans.offer(List.of())));

    assertThat(HeapNeed.of(ofSource, 100, plans.state()).now())
        .isGreaterThan(HeapNeed.of(plain, 100, plans.state()).now() + NAMES * HeapSizes.SLOT);
  }

  private int written(Command command) {
    return HeapNeed.of(command, 100, plans.state()).endpoints();
  }

  private Command report(GateAnswer.Verdict verdict) {
    return new Command.ReportGate(
        Plans.ZONE, plans.state().revision(), new GateAnswer(verdict, "", plans.state().clock()));
  }
}
