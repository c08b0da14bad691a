package dev.holdfast.agents.enactor;

import dev.holdfast.agents.retry.Backoff;
import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.v1.PlanEvent;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a pass whenever a plan is sealed, an endpoint is unfrozen, a guard changes, a stage of a
/// rollout opens, a new check has a result, or an override for enactors is granted. It also runs
/// one at intervals, because an endpoint may become writable without such an event, for example
/// when its zone is created or an alarm ends.
///
/// While plans wait for backends, it also polls those names; see [BackendWaits].
///
/// An event only triggers a pass, which reads the state itself. A lost event therefore causes delay
/// and nothing else. Alongside the passes, a [GatePoller] polls the gates of rollouts.
public final class Enactor {

  private static final Logger log = LoggerFactory.getLogger(Enactor.class);

  private static final int FEW_SLICES = 5;

  private final HoldfastClient client;
  private final EnactorOptions options;
  private final StoredPlans plans;
  private final EnactorPass pass;
  private final Backoff backoff = new Backoff();
  private long newestProcessed;
  private long completedNanos;
  private long polledNanos = System.nanoTime();

  public Enactor(HoldfastClient client, EnactorOptions options, StepHook hook) {
    this.client = client;
    this.options = options;
    this.plans = new StoredPlans(client);
    this.pass = new EnactorPass(plans, options, hook, Enactor::shuffle);
  }

  /// Gives each enactor its own order of slices, so that several enactors share the work on a large
  /// plan. A plan with few slices is written just as fast by one enactor.
  private static void shuffle(List<List<String>> slices) {
    if (slices.size() > FEW_SLICES) {
      Collections.shuffle(slices);
    }
  }

  /// Works until its thread is interrupted.
  public void run() throws InterruptedException {
    try (GatePoller gates = new GatePoller(client, options.recheck(), options.gateTokens())) {
      gates.start();
      new RepeatedWork("The enactor", () -> follow(gates)).runUntilInterrupted();
    }
  }

  private void follow(GatePoller gates) throws InterruptedException {
    try (Watch<WatchPlansResponse> watch =
        client
            .plans()
            .watch(
                WatchPlansRequest.newBuilder()
                    .setCurrentFirst(true)
                    .setWithRuleChanges(true)
                    .build())) {
      // A policy may have been set while there was no watch.
      gates.wake();
      work(new PlanEvents(watch, gates::wake));
    } catch (HistoryGoneException _) {
      // The next watch begins with all sealed plans, so no missed event matters.
    } catch (HoldfastException failure) {
      backOff(failure);
    }
  }

  private void work(PlanEvents events) throws InterruptedException {
    boolean done = tryPass(events, true);
    while (!events.isClosed()) {
      Duration longest = done ? untilRecheck() : backoff.next();
      boolean isPolling = done && plans.waitsForBackends() && untilPoll().compareTo(longest) < 0;
      boolean isNew = events.await(isPolling ? untilPoll() : longest);
      boolean complete =
          events.takeRulesChanged()
              || !done
              || untilRecheck().isNegative()
              || (isPolling ? hasWaitEnded() : !isNew);
      if (complete || isNew) {
        done = tryPass(events, complete);
      }
    }
  }

  private Duration untilPoll() {
    return BackendWaits.PAUSE.minusNanos(System.nanoTime() - polledNanos);
  }

  private boolean hasWaitEnded() {
    if (untilPoll().isPositive()) {
      return false;
    }
    try {
      return plans.hasWaitEnded();
    } catch (HoldfastException failure) {
      // The pass makes the same calls, and deals with their failure.
      log.debug("The waiting names could not be previewed.", failure);
      return true;
    } finally {
      polledNanos = System.nanoTime();
    }
  }

  private Duration untilRecheck() {
    return options.recheck().minusNanos(System.nanoTime() - completedNanos);
  }

  /// Runs one pass, and returns false if it failed.
  ///
  /// @param complete whether to examine all plans, and not only new ones
  private boolean tryPass(PlanEvents events, boolean complete) throws InterruptedException {
    try {
      if (complete) {
        plans.startOver();
        newestProcessed = pass.run(newestProcessed, events::hasNewPlan);
        completedNanos = System.nanoTime();
      } else {
        plans.readFrom(events.revision());
        newestProcessed = pass.runNew(newestProcessed, events::hasNewPlan);
      }
      backoff.reset();
      return true;
    } catch (HoldfastException failure) {
      Interruption.check();
      log.warn("The pass failed; the next one continues it. {}", failure.getMessage());
      return false;
    }
  }

  private void backOff(HoldfastException failure) throws InterruptedException {
    Interruption.check();
    Duration pause = backoff.next(failure.retryAfter());
    log.warn("Cannot watch plans; next try in {} ms. {}", pause.toMillis(), failure.getMessage());
    Thread.sleep(pause);
  }

  /// Reads the watch of plans, and remembers whether a plan has been sealed or a rule has changed
  /// since the last [#await].
  private static final class PlanEvents {

    private static final Duration MOMENT = Duration.ofMillis(1);

    private final Watch<WatchPlansResponse> watch;
    private final Runnable onRulesChanged;
    private boolean planSealed;
    private boolean rulesChanged;
    private long revision;

    PlanEvents(Watch<WatchPlansResponse> watch, Runnable onRulesChanged) {
      this.onRulesChanged = onRulesChanged;
      this.watch = watch;
    }

    /// The revision of the last event that was read.
    long revision() {
      return revision;
    }

    boolean isClosed() {
      return watch.isClosed();
    }

    /// Whether a plan has been sealed. The result stays true until the next [#await].
    boolean hasNewPlan() {
      try {
        takeAll();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      return planSealed;
    }

    /// Waits until a plan is sealed or a rule changes, but at most for `longest`, and returns
    /// whether a plan was sealed. Plans that were sealed during a pass are reported together.
    boolean await(Duration longest) throws InterruptedException {
      long until = System.nanoTime() + longest.toNanos();
      while (!planSealed && !rulesChanged && !watch.isClosed() && System.nanoTime() < until) {
        take(watch.next(Duration.ofNanos(Math.max(1, until - System.nanoTime()))));
      }
      takeAll();
      boolean result = planSealed;
      planSealed = false;
      return result;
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
      if (event.filter(WatchPlansResponse::getRulesChanged).isPresent()) {
        rulesChanged = true;
        onRulesChanged.run();
      }
      planSealed |=
          event.stream()
              .flatMap(response -> response.getEventsList().stream())
              .anyMatch(PlanEvents::isSealed);
      return event.isPresent();
    }

    private static boolean isSealed(PlanEvent event) {
      return event.getKind() == PlanEvent.Kind.KIND_SEALED
          || event.getKind() == PlanEvent.Kind.KIND_CURRENT;
    }
  }
}
