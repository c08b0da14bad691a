package dev.holdfast.replica.consistency;

/// The memory of the process that is permanently in use.
///
/// @param usedOctets without garbage
/// @param maxOctets the maximum
public record MemoryUse(long usedOctets, long maxOctets) {

  /// For a JVM that does not report it.
  public static final MemoryUse UNKNOWN = new MemoryUse(0, Long.MAX_VALUE);
}
