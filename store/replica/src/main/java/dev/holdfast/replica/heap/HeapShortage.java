package dev.holdfast.replica.heap;

/// A request that would need more heap than some member has.
///
/// @param node the member with the smallest heap
/// @param heap its maximum
/// @param limit how much of it may be used
/// @param needed with the request, and with the plan live that it stages
/// @param isOfReports whether `limit` and `needed` are those of one caller's reports of backends
public record HeapShortage(String node, long heap, long limit, long needed, boolean isOfReports) {

  public String subject() {
    return "memory of node %s (memory-alarm)".formatted(node);
  }

  public String limitText() {
    return "%d MiB of its heap of %d MiB".formatted(limit >> 20, heap >> 20)
        + (isOfReports ? " for the health reports of one principal" : "");
  }

  /// The figure, and the next step.
  public String figureText() {
    if (isOfReports) {
      return "%d MiB with this report; run fewer planners or checks, or raise the heap with -Xmx"
          .formatted(needed >> 20);
    }
    return "%d MiB including this request, its plan once live, and the failover reservation; send fewer names, delete names, clean up old and open plans, or raise the heap with -Xmx"
        .formatted(needed >> 20);
  }

  @Override
  public String toString() {
    return "%s: the limit is %s, this is %s".formatted(subject(), limitText(), figureText());
  }
}
