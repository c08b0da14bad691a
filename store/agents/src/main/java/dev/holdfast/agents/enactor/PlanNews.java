package dev.holdfast.agents.enactor;

import dev.holdfast.client.Watch;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.WatchPlansResponse;
import java.time.Duration;
import java.util.Optional;

/// Whether a plan has been sealed, or a rule has changed that may have refused one, since somebody
/// last waited for that.
final class PlanNews {

  private static final Duration MOMENT = Duration.ofMillis(1);

  private final Watch<WatchPlansResponse> watch;
  private boolean arrived;
  private boolean rulesChanged;
  private long revision;

  PlanNews(Watch<WatchPlansResponse> watch) {
    this.watch = watch;
  }

  /// The revision up to which events have been taken.
  long revision() {
    return revision;
  }

  boolean isOver() {
    return watch.isClosed();
  }

  /// Whether there is news, which stays so until [#await].
  boolean hasArrived() {
    try {
      takeAll();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return arrived;
  }

  /// Returns whether there is news as soon as there is any, or else after `longest`. Plans sealed
  /// while a pass was under way are reported together.
  boolean await(Duration longest) throws InterruptedException {
    long until = System.nanoTime() + longest.toNanos();
    while (!arrived && !rulesChanged && !watch.isClosed() && System.nanoTime() < until) {
      take(watch.next(Duration.ofNanos(Math.max(1, until - System.nanoTime()))));
    }
    takeAll();
    boolean news = arrived;
    arrived = false;
    return news;
  }

  /// Whether freezes, guards or overrides have changed since this was last called.
  boolean takeRulesChanged() {
    boolean changed = rulesChanged;
    rulesChanged = false;
    return changed;
  }

  private void takeAll() throws InterruptedException {
    while (take(watch.next(MOMENT))) {}
  }

  private boolean take(Optional<WatchPlansResponse> event) {
    event.ifPresent(response -> revision = response.getRevision());
    rulesChanged |= event.filter(WatchPlansResponse::getRulesChanged).isPresent();
    arrived |=
        event.stream()
            .flatMap(response -> response.getEventsList().stream())
            .anyMatch(PlanNews::isSealed);
    return event.isPresent();
  }

  private static boolean isSealed(PlanEvent event) {
    return event.getKind() == PlanEvent.Kind.KIND_SEALED
        || event.getKind() == PlanEvent.Kind.KIND_CURRENT;
  }
}
