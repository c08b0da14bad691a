package dev.holdfast.agents.enactor;

import dev.holdfast.agents.retry.Backoff;
import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HistoryGoneException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.Watch;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.v1.WatchPlansRequest;
import dev.holdfast.v1.WatchPlansResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a pass whenever a plan has been sealed, after an unfreeze, a change of guards or a new
/// override for enactors, and at intervals: an endpoint may have become due because its zone was
/// created or an alarm has ended.
///
/// An event only triggers a pass, which reads the state itself. A lost event therefore causes delay
/// and nothing else.
public final class Enactor {

  private static final Logger log = LoggerFactory.getLogger(Enactor.class);

  private static final int FEW_SLICES = 5;

  private final HoldfastClient client;
  private final EnactorOptions options;
  private final StoredPlans plans;
  private final EnactorPass pass;
  private final Backoff backoff = new Backoff();
  private long walked;
  private long completedNanos;

  public Enactor(HoldfastClient client, EnactorOptions options, StepHook pace) {
    this.client = client;
    this.options = options;
    this.plans = new StoredPlans(client);
    this.pass = new EnactorPass(plans, options, pace, Enactor::shuffle);
  }

  /// Fewer slices are written as fast by one enactor.
  private static void shuffle(List<List<String>> slices) {
    if (slices.size() > FEW_SLICES) {
      Collections.shuffle(slices);
    }
  }

  /// Works until its thread is interrupted.
  public void run() throws InterruptedException {
    new RepeatedWork("The enactor", this::follow).runUntilInterrupted();
  }

  private void follow() throws InterruptedException {
    try (Watch<WatchPlansResponse> watch =
        client
            .plans()
            .watch(
                WatchPlansRequest.newBuilder()
                    .setCurrentFirst(true)
                    .setWithRuleChanges(true)
                    .build())) {
      work(new PlanNews(watch));
    } catch (HistoryGoneException _) {
      // What was missed shows in the plans that are sealed now.
    } catch (HoldfastException trouble) {
      backOff(trouble);
    }
  }

  private void work(PlanNews news) throws InterruptedException {
    boolean done = tryPass(news, true);
    while (!news.isOver()) {
      Duration longest = done ? untilRecheck() : backoff.next();
      boolean isNew = news.await(longest);
      done =
          tryPass(news, news.takeRulesChanged() || !done || !isNew || untilRecheck().isNegative());
    }
  }

  private Duration untilRecheck() {
    return options.recheck().minusNanos(System.nanoTime() - completedNanos);
  }

  /// @param complete whether to look at all plans, and not only at new ones
  private boolean tryPass(PlanNews news, boolean complete) throws InterruptedException {
    try {
      if (complete) {
        plans.readConfirmed();
        walked = pass.run(walked, news::hasArrived);
        completedNanos = System.nanoTime();
      } else {
        plans.readFrom(news.revision());
        walked = pass.runNew(walked, news::hasArrived);
      }
      backoff.reset();
      return true;
    } catch (HoldfastException trouble) {
      Interruption.check();
      log.warn("The pass failed; the next one continues it. {}", trouble.getMessage());
      return false;
    }
  }

  private void backOff(HoldfastException trouble) throws InterruptedException {
    Interruption.check();
    Duration pause = backoff.next(trouble.retryAfter());
    log.warn("Cannot watch plans; next try in {} ms. {}", pause.toMillis(), trouble.getMessage());
    Thread.sleep(pause);
  }
}
