package dev.holdfast.chaos.simulation.engine;

/// Counts what happens in one run.
@FunctionalInterface
public interface Counter<C extends Counted> {

  void count(C what);

  /// Returns `applies`, and counts the exemption if it does. A judge calls this after it has found
  /// a violation, so that only the exemptions are counted without which the run would have failed.
  default boolean exempts(C exemption, boolean applies) {
    if (applies) {
      count(exemption);
    }
    return applies;
  }
}
