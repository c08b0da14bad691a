package dev.holdfast.replica;

import dev.holdfast.replica.heap.HeapShortage;

/// A request was refused because some member's heap is too small for it. Nothing was done, except
/// that a report of backends has stored the results of its known checks.
public final class HeapShortageException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient HeapShortage shortage;

  public HeapShortageException(HeapShortage shortage) {
    super(shortage.toString());
    this.shortage = shortage;
  }

  public HeapShortage shortage() {
    return shortage;
  }
}
