package dev.holdfast.chaos.fault;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A kind of fault.
public interface Fault {

  /// The name on the command line and in reports: `kill-leader`.
  String name();

  /// A short description for reports.
  String words();

  /// What the machine must provide.
  default Set<Need> needs() {
    return Set.of();
  }

  /// How long it lasts, if that is part of it. Such a fault occurs only alone.
  default Optional<Duration> time() {
    return Optional.empty();
  }

  /// Whether it ends the process of a node, and with it any leak in that process.
  default boolean endsNode() {
    return false;
  }

  /// Whether it keeps a node down until the others have committed something. Two such faults at a
  /// time would leave no quorum, and wait for each other.
  default boolean waitsForCommits() {
    return false;
  }

  /// Injects the fault.
  ///
  /// @param random decides what the schedule leaves open
  /// @return empty if no node is left that it can affect
  Optional<ActiveFault> inject(FaultContext faultContext, RandomGenerator random) throws Exception;
}
