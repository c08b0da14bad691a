package dev.holdfast.chaos.fault.node;

import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.chaos.disk.WriteCache;
import dev.holdfast.chaos.fault.ActiveFault;
import dev.holdfast.chaos.fault.Fault;
import dev.holdfast.chaos.fault.FaultContext;
import dev.holdfast.chaos.fault.Need;
import dev.holdfast.chaos.fault.NodeFaults;
import dev.holdfast.chaos.fault.NodeSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Kills nodes and removes data that was not synced. Of the log's unsynced sectors, any may stay.
public record PowerCut(NodeSelection victims) implements Fault {

  private static final int POLL_MILLIS = 1500;

  @Override
  public String name() {
    return "power-cut-" + victims.suffix();
  }

  @Override
  public String words() {
    return "power cut at %s: unsynced data is lost".formatted(victims);
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.STRACE);
  }

  @Override
  public boolean endsNode() {
    return true;
  }

  @Override
  public Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random)
      throws Exception {
    List<NodeProcess> nodes = faultContext.reserve(victims, random);
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    List<WriteCache> caches = new ArrayList<>();
    for (NodeProcess node : nodes) {
      caches.add(WriteCache.of(node.pid(), node.dataDirectory()));
    }
    Thread.sleep(POLL_MILLIS);
    nodes.parallelStream().forEach(NodeProcess::kill);
    long lost = 0;
    for (WriteCache cache : caches) {
      lost += cache.lose(random);
    }
    return Optional.of(
        new ActiveFault(
            "%s, %d bytes".formatted(NodeFaults.names(nodes), lost),
            () -> {
              nodes.forEach(NodeProcess::start);
              faultContext.letGo(nodes);
            }));
  }
}
