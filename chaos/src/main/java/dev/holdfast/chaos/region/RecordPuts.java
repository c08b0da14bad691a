package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.PlanAddresses;
import dev.holdfast.chaos.answer.Question.Family;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RequestHeader;
import java.time.Duration;
import java.util.UUID;

/// Puts single record sets. A put is repeated under its id until its outcome is known, so that the
/// versions of a name are written in order.
final class RecordPuts implements RegionLoad.Part {

  static final int PER_SECOND = 10;

  private static final Duration PAUSE = Duration.ofSeconds(1).dividedBy(PER_SECOND);

  private final HoldfastClient client;
  private long version = 1;

  /// @param client for puts alone, as `holdfast records put` shares no connection with a deployment
  RecordPuts(HoldfastClient client) {
    this.client = client;
  }

  @Override
  public void run(LoadContext load) throws InterruptedException {
    while (load.isGoing()) {
      version++;
      long began = System.nanoTime();
      retryUntilDone(load, put(version));
      load.times().add(Measured.PUT, Duration.ofNanos(System.nanoTime() - began));
      Thread.sleep(PAUSE);
    }
  }

  private static PutRecordSetsRequest put(long version) {
    return PutRecordSetsRequest.newBuilder()
        .setHeader(RequestHeader.newBuilder().setRequestId(UUID.randomUUID().toString()))
        .addRecordSets(
            RegionNames.addresses(PlanAddresses.of(version, Family.A))
                .setName(RegionNames.written(version).name()))
        .build();
  }

  private void retryUntilDone(LoadContext load, PutRecordSetsRequest put)
      throws InterruptedException {
    while (true) {
      try {
        client.recordSets().put(put);
        return;
      } catch (HoldfastException failed) {
        if (!load.isGoing()) {
          return;
        }
        Thread.sleep(PAUSE);
      }
    }
  }
}
