package dev.holdfast.server.parts;

import dev.holdfast.replica.Replica;
import dev.holdfast.server.drift.DriftMonitor;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.metrics.ConditionMeter;
import dev.holdfast.server.metrics.DriftMeter;
import dev.holdfast.server.refresh.Refresher;
import dev.holdfast.server.refresh.Retirer;

/// The background loops that compare the state with the desired state. They run on every node, and
/// propose their changes only on the leader.
public record Controllers(Refresher refresher, WaitingNames waiting, DriftMonitor drift) {

  public static Controllers open(NodeContext node, Replica replica) {
    Closer closing = node.closing();
    String id = node.config().node();
    Refresher refresher = closing.add(new Refresher(id, replica));
    closing.add(replica.listen(refresher::notice));
    closing.add(new Retirer(id, replica));
    WaitingNames waiting = new WaitingNames();
    DriftMonitor drift = closing.add(DriftMonitor.of(id, replica, waiting, refresher));
    DriftMeter.bind(drift, node.metrics());
    ConditionMeter.bind(replica, refresher, node.metrics());
    return new Controllers(refresher, waiting, drift);
  }
}
