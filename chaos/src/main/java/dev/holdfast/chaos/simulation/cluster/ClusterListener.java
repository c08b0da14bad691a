package dev.holdfast.chaos.simulation.cluster;

import dev.holdfast.chaos.simulation.disk.LogRecord;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Observes a cluster and checks it. Each method is called at the moment of the event, and throws
/// if the event breaks a promise.
public interface ClusterListener {

  /// A leader has counted this entry on the disks of a majority.
  void committed(Member leader, LogRecord record);

  /// A node has applied an entry.
  ///
  /// @param steps one for each of the entry's requests
  void applied(Member node, LogRecord record, State before, State after, List<Step> steps);

  /// A node has restarted from its disk.
  ///
  /// @param wiped whether it had lost its disk
  void restarted(Member node, boolean wiped);

  /// The error of a node's clock has changed.
  void clockSet(Member node, Duration wrongBy);

  /// A leader has stamped a log entry.
  ///
  /// @param now the right time
  void stamped(Member leader, Instant stamp, Instant now);

  /// A node now answers DNS from a newer state.
  void answersAnew(Member node);

  /// A node has replaced its state with a snapshot of the leader.
  void installed(Member node);
}
