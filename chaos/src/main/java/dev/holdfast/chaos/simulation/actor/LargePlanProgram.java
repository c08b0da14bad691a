package dev.holdfast.chaos.simulation.actor;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.stream.IntStream;

/// A planner whose plans exceed the nodes' memory. Does nothing in runs without a small memory.
final class LargePlanProgram implements Process.Program {

  private static final int VALUES = 15;
  private static final int BYTES = 60_000;

  @Override
  public void run(Process me) {
    if (me.environment().cluster().smallestHeap().isEmpty()) {
      return;
    }
    Client client = new Client(me);
    while (true) {
      try {
        if (client.call(new Command.OpenPlan(), "").outcome() instanceof Outcome.PlanOpened plan) {
          fill(me, client, plan.generation());
        }
      } catch (UnreachableException trouble) {
        me.log(() -> "leaves its plan open: " + trouble.getMessage());
      }
      me.sleep(me.random().between(1_000_000, 10_000_000));
    }
  }

  private static void fill(Process me, Client client, long generation) {
    for (int chunk = 0; chunk < 30; chunk++) {
      DomainName owner = DomainName.of("large%d.example.".formatted(chunk));
      Command.Desired desired = new Command.Desired(owner, contents(me));
      client.callAs(me.name(), new Command.StageRecordSets(generation, chunk, List.of(desired)));
    }
  }

  private static RecordSets contents(Process me) {
    List<Rdata> values =
        IntStream.range(0, VALUES)
            .mapToObj(i -> {
              byte[] bytes = new byte[BYTES];
              bytes[0] = (byte) i;
              return Rdata.of(bytes);
            })
            .toList();
    return RecordSets.of(new RecordSet(new RecordType(65_400), 60, values));
  }
}
