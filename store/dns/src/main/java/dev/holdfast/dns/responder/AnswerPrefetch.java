package dev.holdfast.dns.responder;

import dev.holdfast.dns.responder.AnswerCache.AnswerTable;

/// Loads the compiled answers for a batch of requests into the CPU's cache, before they are needed.
///
/// The way to an answer leads from a slot of the table to a [CompiledAnswer], and from there to its
/// message. With thousands of names, each step misses the CPU's cache, and a responder waits for
/// one miss after the other. In a short loop over a whole batch, the CPU overlaps the misses of
/// many requests.
///
/// This is only a hint, and no response depends on it. Each thread has its own instance.
public final class AnswerPrefetch {

  private final int[] hashes;
  private int count;

  /// Java has no instruction for a prefetch, and the compiler removes reads whose result is unused.
  private int sumOfReads;

  /// @param capacity the most requests that are added before a [#load]
  public AnswerPrefetch(int capacity) {
    hashes = new int[capacity];
  }

  /// Notes the question in the first `length` octets of `request`, which may be malformed.
  public void add(byte[] request, int length) {
    hashes[count++] = FastPathQuery.peekHash(request, length);
  }

  /// Reads the answers that `responder` has for the noted questions, and forgets the questions.
  public void load(CachedResponder responder) {
    AnswerTable table = responder.cache().lastTable();
    int sum = sumOfReads;
    for (int i = 0; i < count; i++) {
      CompiledAnswer answer = table.likelyAnswer(hashes[i]);
      if (answer != null) {
        byte[] message = answer.message();
        sum += answer.hash() + answer.rotation().count() + message[message.length - 1];
      }
    }
    sumOfReads = sum;
    count = 0;
  }
}
