package dev.holdfast.chaos.fault.schedule;

import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.GitPlanners;
import dev.holdfast.chaos.fault.NodeSelection;
import dev.holdfast.chaos.fault.client.DuplicateEnactor;
import dev.holdfast.chaos.fault.client.HoldEnactor;
import dev.holdfast.chaos.fault.client.LatePlanner;
import dev.holdfast.chaos.fault.client.RepeatRequests;
import dev.holdfast.chaos.fault.client.SlowPlanner;
import dev.holdfast.chaos.fault.client.StarveEnactor;
import dev.holdfast.chaos.fault.network.IsolatedNodes;
import dev.holdfast.chaos.fault.network.LeaderWithClients;
import dev.holdfast.chaos.fault.network.LongCut;
import dev.holdfast.chaos.fault.network.NarrowNetwork;
import dev.holdfast.chaos.fault.network.OneWayPartition;
import dev.holdfast.chaos.fault.network.PacketLoss;
import dev.holdfast.chaos.fault.network.PartialPartition;
import dev.holdfast.chaos.fault.network.SlowNetwork;
import dev.holdfast.chaos.fault.node.BrokenDisk;
import dev.holdfast.chaos.fault.node.ClockJump;
import dev.holdfast.chaos.fault.node.DamagedLog;
import dev.holdfast.chaos.fault.node.FallBehind;
import dev.holdfast.chaos.fault.node.Kill;
import dev.holdfast.chaos.fault.node.LeadershipTransfers;
import dev.holdfast.chaos.fault.node.Pause;
import dev.holdfast.chaos.fault.node.PowerCut;
import dev.holdfast.chaos.fault.node.ReplaceNode;
import dev.holdfast.chaos.fault.node.RollingRestart;
import dev.holdfast.chaos.fault.node.SlowDisk;
import dev.holdfast.chaos.fault.outside.ProviderFault;
import java.util.List;
import java.util.Optional;

/// The list of all faults.
public final class Faults {

  private static final List<Fault> ALL =
      List.of(
          new Kill(NodeSelection.ONE),
          new Kill(NodeSelection.LEADER),
          new Kill(NodeSelection.MAJORITY),
          new Kill(NodeSelection.ALL),
          new Pause(NodeSelection.ONE),
          new Pause(NodeSelection.LEADER),
          new Pause(NodeSelection.MAJORITY),
          new RollingRestart(),
          new ReplaceNode(),
          new FallBehind(),
          new LeadershipTransfers(),
          new IsolatedNodes(NodeSelection.ONE),
          new IsolatedNodes(NodeSelection.LEADER),
          new IsolatedNodes(NodeSelection.MAJORITY),
          new LongCut(),
          new PartialPartition(),
          new OneWayPartition(),
          new LeaderWithClients(),
          new PacketLoss(),
          new SlowNetwork(),
          new NarrowNetwork(),
          new SlowDisk(),
          new BrokenDisk(BrokenDisk.Kind.FAILING),
          new BrokenDisk(BrokenDisk.Kind.FULL),
          new DamagedLog(),
          new PowerCut(NodeSelection.ONE),
          new PowerCut(NodeSelection.ALL),
          new ClockJump(true),
          new ClockJump(false),
          new HoldEnactor(false),
          new HoldEnactor(true),
          new StarveEnactor(),
          new DuplicateEnactor(),
          new SlowPlanner(),
          new LatePlanner(GitPlanners.Delay.PAUSED),
          new LatePlanner(GitPlanners.Delay.BEFORE_SEAL),
          new LatePlanner(GitPlanners.Delay.OLD_CLONE),
          new RepeatRequests(),
          new ProviderFault(ProviderFault.Kind.KILLED_ENACTOR),
          new ProviderFault(ProviderFault.Kind.DOWN),
          new ProviderFault(ProviderFault.Kind.SLOW),
          new ProviderFault(ProviderFault.Kind.EDITED),
          new ProviderFault(ProviderFault.Kind.RESTORED));

  private Faults() {}

  public static List<Fault> all() {
    return ALL;
  }

  public static Optional<Fault> named(String name) {
    return ALL.stream().filter(fault -> fault.name().equals(name)).findFirst();
  }
}
