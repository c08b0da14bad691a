package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.Strace;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NodeFaults;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Delays every sync of one node's disk.
public record SlowDisk() implements Fault {

  private static final int DELAY_MILLIS = 200;

  @Override
  public String name() {
    return "slow-disk";
  }

  @Override
  public String words() {
    return "every fdatasync of one node delayed by %d ms".formatted(DELAY_MILLIS);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.STRACE);
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    return NodeFaults.one(faultContext, random, SlowDisk::slowDown);
  }

  private static Optional<ActiveFault> slowDown(NodeProcess node) throws Exception {
    Strace strace =
        Strace.attach(
            node.pid(),
            Path.of("/dev/null"),
            List.of(
                "-e",
                "trace=fdatasync",
                "-e",
                "inject=fdatasync:delay_enter=%d".formatted(1000 * DELAY_MILLIS)));
    return Optional.of(new ActiveFault(node.id(), strace::close));
  }
}
