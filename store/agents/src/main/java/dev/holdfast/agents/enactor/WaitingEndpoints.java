package dev.holdfast.agents.enactor;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The endpoints that waited for a plan when they were read. Later they can only be fewer.
final class WaitingEndpoints {

  private final SealedPlans plans;
  private final long generation;
  private final List<String> names = new ArrayList<>();
  private String next = "";
  private boolean complete;

  WaitingEndpoints(SealedPlans plans, long generation) {
    this.plans = plans;
    this.generation = generation;
  }

  boolean isComplete() {
    return complete;
  }

  /// Reads on, at least one page. A large plan has hundreds of them, and a small one must not wait
  /// for that.
  ///
  /// @param news ends the reading early; the next call continues it
  /// @return whether all have been read
  boolean read(BooleanSupplier news) {
    while (!complete) {
      SealedPlans.Waiting page = plans.waiting(generation, next);
      names.addAll(page.endpoints());
      next = page.next();
      complete = next.isEmpty();
      if (!complete && news.getAsBoolean()) {
        return false;
      }
    }
    return true;
  }

  /// In canonical order.
  List<String> names() {
    return names;
  }
}
