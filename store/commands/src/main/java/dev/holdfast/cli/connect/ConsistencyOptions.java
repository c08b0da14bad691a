package dev.holdfast.cli.connect;

import dev.holdfast.v1.Consistency;
import dev.holdfast.v1.ReadOptions;
import picocli.CommandLine.Option;

/// How fresh what is read has to be.
public final class ConsistencyOptions {

  static final String LOCAL = "--local";

  @Option(
      names = LOCAL,
      description =
          "Read the node's own replica, without confirming with a quorum that it is current (a"
              + " stale read instead of a linearizable one). This works when the cluster has no"
              + " leader, but the result may be out of date.")
  private boolean local;

  @Option(
      names = "--min-revision",
      paramLabel = "N",
      description =
          "Wait until the called node has applied this revision of the store. The revision"
              + " counts accepted changes; --output json shows it in the header of each change's"
              + " response.")
  private long minRevision;

  public ReadOptions message() {

    return ReadOptions.newBuilder()
        .setMinRevision(minRevision)
        .setConsistency(
            local ? Consistency.CONSISTENCY_LOCAL : Consistency.CONSISTENCY_LINEARIZABLE)
        .build();
  }
}
