package dev.holdfast.replica.heap;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.CheckResult;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pools;
import java.util.List;

/// Counts the bytes of heap of a state while it is read, so that a node can name the heap it needs
/// before it runs out.
public final class LoadingHeap {

  /// What a name and its value take until the table is built.
  private static final int COLLECTED = 16;

  private long bytes;

  public void owner(DomainName name) {
    bytes += HeapSizes.of(name);
  }

  /// The record sets that endpoints and plans share under one name.
  public void contents(RecordSets contents) {
    bytes += HeapSizes.of(contents);
  }

  /// An answer that no earlier name has had.
  public void answer(RecordSets contents) {
    bytes += HeapSizes.shell(contents);
    if (!contents.isPacked()) {
      contents.forEach(set -> bytes += HeapSizes.selected(set));
    }
  }

  public void endpoint(Endpoint endpoint) {
    bytes += HeapSizes.frame(endpoint) + COLLECTED;
  }

  /// Pools that no earlier name has had.
  public void pools(Pools pools) {
    bytes += HeapSizes.of(pools);
  }

  /// A definition that no earlier name has had.
  public void definition(Definition definition) {
    bytes += HeapSizes.of(definition);
  }

  /// A name in a plan.
  public void planned() {
    bytes += HeapSizes.SLOT + COLLECTED;
  }

  /// A backend in the report of a planner.
  public void result(String check, CheckResult result) {
    bytes += HeapSizes.of(check, result) + COLLECTED;
  }

  public void ballots(String check, List<Ballot> ballots) {
    bytes += HeapSizes.of(check, ballots) + COLLECTED;
  }

  public long bytes() {
    return bytes;
  }
}
