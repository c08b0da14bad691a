package dev.holdfast.dns.responder;

import dev.holdfast.dns.subnet.VariantSelector;

/// The compiled answers to one question whose answer depends on the client: one for each variant,
/// compiled when the first client needs it. The client's subnet is not stored anywhere, so no
/// number of clients can make this grow.
///
/// Threads read the answers without a lock, and add them under the lock of the [AnswerCache].
final class CompiledVariants {
  private final VariantSelector selector;
  private final CompiledAnswer[] answers;
  private int heapBytes;

  CompiledVariants(VariantSelector selector) {
    this.selector = selector;
    this.answers = new CompiledAnswer[selector.set().variants().size() + 1];
    this.heapBytes =
        selector.heapBytes() + CompiledAnswer.OVERHEAD_BYTES + Integer.BYTES * answers.length;
  }

  VariantSelector selector() {
    return selector;
  }

  /// Returns null if this variant has not been compiled.
  CompiledAnswer find(int variant) {
    return answers[variant];
  }

  void put(int variant, CompiledAnswer answer) {
    answers[variant] = answer;
    heapBytes += answer.heapBytes();
  }

  /// How many bytes of heap the selector and the answers take.
  int heapBytes() {
    return heapBytes;
  }
}
