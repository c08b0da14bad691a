package dev.holdfast.chaos.simulation.fault;

/// One fault of a schedule.
///
/// @param where the number of the node, or of the process
/// @param forMicros how long it lasts
/// @param strength its meaning depends on the kind
public record Fault(long atMicros, Kind kind, int where, long forMicros, long strength) {

  /// The same fault at another node or process.
  Fault at(int networkId) {
    return new Fault(atMicros, kind, networkId, forMicros, strength);
  }

  /// Whether it affects a process, and not a node or the network.
  public boolean isOfProcess() {
    return kind.isOfProcess();
  }

  /// @param name of the affected node or process
  public String words(String name) {
    return kind.words(name, time(forMicros), strength);
  }

  private static String time(long micros) {
    return micros < 1_000_000 ? "%d ms".formatted(micros / 1000) : "%.1f s".formatted(micros / 1e6);
  }
}
