package dev.holdfast.replica.trace;

import java.nio.file.Path;

/// The file for the record of applied commands, and its size limit.
///
/// @param maxOctets the limit for all runs of the node together
public record TraceOptions(Path file, long maxOctets) {

  /// Room for a first record and the end.
  public static final long MIN_BYTES = 64L << 10;

  public TraceOptions {
    if (maxOctets < MIN_BYTES) {
      throw new IllegalArgumentException(
          "a trace of at most %d bytes holds nothing; allow %d or more"
              .formatted(maxOctets, MIN_BYTES));
    }
  }

  /// The file for the steps of the consensus: `trace.jsonl` has `trace.consensus.jsonl` beside it.
  TraceOptions forConsensus() {
    String name = file.getFileName().toString();
    int dot = name.lastIndexOf('.');
    int end = dot > 0 ? dot : name.length();
    return new TraceOptions(
        file.resolveSibling(name.substring(0, end) + ".consensus" + name.substring(end)),
        maxOctets);
  }
}
