package dev.holdfast.client;

import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.v1.StageRecordSetsRequest;
import java.util.Iterator;
import java.util.NoSuchElementException;

/// Cuts a plan's endpoints into the chunks of a StageRecordSets stream, and counts them. The same
/// endpoints in the same order are always cut at the same places, so a broken stream can be resumed
/// at any chunk.
final class Chunks implements Iterator<StageRecordSetsRequest> {

  /// The target size of a chunk in bytes. It is an eighth of the largest request, so that a node
  /// can read one chunk while it writes the previous ones, and has capacity left for other calls. A
  /// larger endpoint gets a chunk of its own.
  static final int OCTETS = 128 << 10;

  private final long generation;
  private final Iterator<PlannedEndpoint> endpoints;
  private final int octets;
  private int nextIndex;
  private long endpointCount;
  private long recordSetCount;
  private StageRecordSetsRequest.Builder filling = StageRecordSetsRequest.newBuilder();
  private int filled;

  Chunks(long generation, Iterable<PlannedEndpoint> endpoints, int octets) {
    this.generation = generation;
    this.endpoints = endpoints.iterator();
    this.octets = octets;
  }

  @Override
  public boolean hasNext() {
    return filled > 0 || endpoints.hasNext();
  }

  @Override
  public StageRecordSetsRequest next() {
    if (!hasNext()) {
      throw new NoSuchElementException("the plan has no more chunks");
    }
    while (endpoints.hasNext()) {
      PlannedEndpoint endpoint = endpoints.next();
      endpointCount++;
      recordSetCount += endpoint.getRecordSetsCount();
      // Protobuf puts a tag and a length of up to three bytes before each endpoint.
      int size = endpoint.getSerializedSize() + 4;
      if (filled > 0 && filled + size > octets) {
        StageRecordSetsRequest full = finish();
        add(endpoint, size);
        return full;
      }
      add(endpoint, size);
    }
    return finish();
  }

  private void add(PlannedEndpoint endpoint, int size) {
    filling.addEndpoints(endpoint);
    filled += size;
  }

  private StageRecordSetsRequest finish() {
    StageRecordSetsRequest chunk =
        filling.setGeneration(generation).setChunkIndex(nextIndex++).build();
    filling = StageRecordSetsRequest.newBuilder();
    filled = 0;
    return chunk;
  }

  /// How many endpoints the chunks have consumed so far. After the last chunk, this and
  /// [#recordSetCount] are the counts of the whole plan.
  long endpointCount() {
    return endpointCount;
  }

  long recordSetCount() {
    return recordSetCount;
  }
}
