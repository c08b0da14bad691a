package dev.holdfast.agents.enactor;

import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OverLimitException;
import dev.holdfast.client.ThrottledException;
import dev.holdfast.v1.CleanUpResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes sealed plans live: the newest first, then older ones at endpoints that no newer plan names
/// and where they are not live yet. Afterwards every endpoint has the newest sealed plan that names
/// it, or a refusal has been logged. Then it requests a clean-up if there may be something to
/// clean.
///
/// An atomic enactor writes what is left of each plan in one step. It writes a fail-over endpoint
/// by endpoint all the same, so that one refused name does not keep dead backends at others.
///
/// A plan that the enactor may not read or that the store has no room for holds up no other plan. A
/// pass that fails half-way needs no repair; the next one completes it. Enactors share a plan: each
/// writes its slices in another order, and leaves out those that are live by then.
public final class EnactorPass {

  private static final Logger log = LoggerFactory.getLogger(EnactorPass.class);

  private final SealedPlans plans;
  private final EnactorOptions options;
  private final StepHook pace;
  private final Consumer<List<List<String>>> order;
  private final LoggedRefusals logged = new LoggedRefusals();
  private final RefusedWrites refusals = new RefusedWrites();

  /// The plans that are partly written, by generation.
  private final Map<Long, SlicedPlan> begun = new HashMap<>();

  /// What waited for each plan.
  private final Map<Long, WaitingEndpoints> waiting = new HashMap<>();

  /// The plans that have been walked in full since all were looked at.
  private final Set<Long> walked = new HashSet<>();

  /// The plans of which every endpoint has been written or refused once.
  private final Set<Long> tried = new HashSet<>();

  /// The endpoints of the plans whose atomic write was refused.
  private final Map<Long, Set<String>> refusedTogether = new HashMap<>();

  /// The plans whose last walk ended with an error.
  private final Set<Long> failed = new HashSet<>();

  private boolean mayCleanUp = true;

  /// Whether plans have been walked since the last clean-up.
  private boolean hasWorked;

  public EnactorPass(SealedPlans plans, EnactorOptions options, StepHook pace) {
    this(plans, options, pace, _ -> {});
  }

  /// @param order puts the slices of a plan into the order in which this enactor writes them
  EnactorPass(
      SealedPlans plans,
      EnactorOptions options,
      StepHook pace,
      Consumer<List<List<String>>> order) {
    this.plans = plans;
    this.options = options;
    this.pace = pace;
    this.order = order;
  }

  /// Looks at all plans.
  ///
  /// @param last the newest plan that an earlier pass has walked in full
  /// @return the newest plan walked, or `last` if none is sealed
  public long run(long last) throws InterruptedException {
    return run(last, () -> false);
  }

  /// Looks at all plans, but ends early for another plan as [#runNew] does, which then continues.
  long run(long last, BooleanSupplier news) throws InterruptedException {
    walked.clear();
    waiting.clear();
    return runNew(last, news);
  }

  /// Looks at the plans that no pass has walked yet.
  ///
  /// @param news whether another plan has been sealed. The pass then ends early; the next one
  ///   begins with that plan, and continues the others afterwards
  long runNew(long last, BooleanSupplier news) throws InterruptedException {
    List<Long> generations = plans.newestFirst();
    if (generations.isEmpty()) {
      return last;
    }
    retain(generations);
    boolean progressed = false;
    for (int i = 0; i < generations.size(); i++) {
      long generation = generations.get(i);
      if (!walked.contains(generation)) {
        boolean isRetry = tried.contains(generation) || failed.contains(generation);
        if (progressed && isRetry && news.getAsBoolean()) {
          return last;
        }
        if (!bringForward(generations.subList(0, i), generation, news)) {
          return last;
        }
        walked.add(generation);
        progressed = true;
      }
    }
    long newest = generations.getFirst();
    hasWorked |= newest > last;
    if (hasWorked && !news.getAsBoolean()) {
      cleanUp(newest);
      hasWorked = false;
    }
    pace.reached(new EnactorStep.PassDone(newest));
    return Math.max(newest, last);
  }

  private void retain(List<Long> generations) {
    logged.retain(generations);
    refusals.retain(generations);
    begun.keySet().retainAll(generations);
    walked.retainAll(generations);
    tried.retainAll(generations);
    failed.retainAll(generations);
    refusedTogether.keySet().retainAll(generations);
    waiting.keySet().retainAll(generations);
  }

  /// @param newer the plans newer than this one; what they name is theirs
  /// @return whether it has walked the whole plan
  private boolean bringForward(List<Long> newer, long generation, BooleanSupplier news)
      throws InterruptedException {
    boolean failedBefore = failed.remove(generation);
    try {
      if (begun.containsKey(generation)) {
        leaveTo(newer, begun.get(generation));
        return writeSlices(newer, generation, news);
      }
      return write(newer, generation, news);
    } catch (PlanGoneException gone) {
      log.info("Skipped plan {}: newer plans have replaced it. {}", generation, gone.getMessage());
      begun.remove(generation);
      pace.reached(new EnactorStep.Overtaken(generation));
      return true;
    } catch (NotPermittedException | OverLimitException | ThrottledException refused) {
      if (!failedBefore) {
        log.warn("Plan {} has to wait; other plans go on. {}", generation, refused.getMessage());
      }
      begun.remove(generation);
      failed.add(generation);
      return true;
    }
  }

  private boolean write(List<Long> newer, long generation, BooleanSupplier news)
      throws InterruptedException {
    // What was refused is only tried again if the store would take it by now.
    boolean again = tried.contains(generation);
    WaitingEndpoints read = waiting.get(generation);
    if (read == null || read.isComplete()) {
      read = new WaitingEndpoints(plans, generation);
      waiting.put(generation, read);
    }
    if (!read.read(news)) {
      return false;
    }
    List<String> endpoints = List.copyOf(read.names());
    if (options.atomic()) {
      retryPlansThatShare(endpoints, generation);
    }
    Set<String> theirs = endpoints.isEmpty() ? Set.of() : waiting(newer);
    List<String> own = endpoints.stream().filter(endpoint -> !theirs.contains(endpoint)).toList();
    if (own.isEmpty()) {
      return true;
    }
    if (options.atomic() && !plans.isFailOver(generation)) {
      return writeTogether(generation, own, again) || write(newer, generation, news);
    }
    long newest = newer.isEmpty() ? generation : newer.getFirst();
    SlicedPlan plan = new SlicedPlan(own, options.sliceSize(), newest, again, order);
    pace.reached(new EnactorStep.TookPlan(generation, plan.endpoints()));
    begun.put(generation, plan);
    return writeSlices(newer, generation, news);
  }

  /// An older plan that was refused as a whole may pass without the endpoints of a newer one.
  private void retryPlansThatShare(List<String> endpoints, long newer) {
    refusedTogether.forEach((older, names) -> {
      if (older < newer && endpoints.stream().anyMatch(names::contains)) {
        walked.remove(older);
      }
    });
  }

  /// Leaves out what plans name that were sealed since this one was interrupted.
  private void leaveTo(List<Long> newer, SlicedPlan plan) {
    List<Long> since = newer.stream().filter(generation -> generation > plan.newest()).toList();
    if (!since.isEmpty()) {
      plan.leave(waiting(since), since.getFirst());
    }
  }

  /// The endpoints of newer plans, which older plans leave alone. Live ones are left out, because
  /// the fence protects them. So are those of plans that this enactor cannot read or write.
  private Set<String> waiting(List<Long> generations) {
    Set<String> endpoints = new HashSet<>();
    for (long generation : generations) {
      if (failed.contains(generation)) {
        continue;
      }
      WaitingEndpoints newer =
          waiting.computeIfAbsent(generation, _ -> new WaitingEndpoints(plans, generation));
      try {
        newer.read(() -> false);
        endpoints.addAll(newer.names());
      } catch (PlanGoneException | NotPermittedException unreadable) {
        log.debug("Plan {} takes no endpoints from older ones.", generation, unreadable);
      }
    }
    return endpoints;
  }

  private boolean writeSlices(List<Long> newer, long generation, BooleanSupplier news)
      throws InterruptedException {
    SlicedPlan plan = begun.get(generation);
    EnactmentLog verdicts = new EnactmentLog(generation, logged);
    while (!plan.isDone()) {
      if (plan.slices() > 1 && plans.isLive(generation, plan.next().getLast())) {
        plan.skip();
      } else {
        writeSlice(generation, plan, verdicts);
      }
      if (!plan.isDone() && news.getAsBoolean()) {
        verdicts.sum();
        return false;
      }
    }
    begun.remove(generation);
    tried.add(generation);
    verdicts.sum();
    // An enactor with slices of another size may have written only a part of those left to it.
    return !plan.hasSkipped() || write(newer, generation, news);
  }

  private void writeSlice(long generation, SlicedPlan plan, EnactmentLog verdicts)
      throws InterruptedException {
    List<String> names = plan.next();
    if (plan.isAgain()) {
      SealedPlans.Due due = plans.due(generation, names);
      names = due.endpoints();
      if (names.isEmpty() || refusals.stands(generation, names, due.revision())) {
        plan.finish();
        return;
      }
    }
    pace.reached(new EnactorStep.BeforeWrite(generation, plan.slice(), plan.slices()));
    EnactmentOutcome verdict = plans.enact(generation, names);
    if (plan.separate(names, verdict.crowdedZones())) {
      return;
    }
    if (options.split() && verdict.isForNumber() && names.size() > 1) {
      plan.split();
    } else {
      conclude(generation, plan.slice(), names, verdict, verdicts);
      plan.finish();
    }
  }

  /// @return false if one of the endpoints was replaced after it was read, so that the plan has to
  ///   be read again
  private boolean writeTogether(long generation, List<String> endpoints, boolean again)
      throws InterruptedException {
    if (again) {
      SealedPlans.Due due = plans.due(generation, endpoints);
      if (due.endpoints().isEmpty() || refusals.stands(generation, endpoints, due.revision())) {
        return true;
      }
    }
    pace.reached(new EnactorStep.TookPlan(generation, endpoints.size()));
    pace.reached(new EnactorStep.BeforeWrite(generation, 1, 1));
    EnactmentOutcome verdict = plans.enactTogether(generation, endpoints);
    EnactmentLog verdicts = new EnactmentLog(generation, logged);
    conclude(generation, 1, endpoints, verdict, verdicts);
    verdicts.sum();
    if (verdict instanceof EnactmentOutcome.Live) {
      refusedTogether.remove(generation);
    } else {
      Set<String> names = Set.copyOf(endpoints);
      boolean isRepeat = names.equals(refusedTogether.put(generation, names));
      if (verdict.isOvertaken() && !isRepeat) {
        return false;
      }
    }
    tried.add(generation);
    return true;
  }

  private void conclude(
      long generation,
      int slice,
      List<String> endpoints,
      EnactmentOutcome verdict,
      EnactmentLog verdicts)
      throws InterruptedException {
    switch (verdict) {
      case EnactmentOutcome.Live live -> {
        verdicts.add(live.response());
        pace.reached(new EnactorStep.Wrote(generation, slice, live.response()));
      }
      case EnactmentOutcome.Refused refused -> {
        verdicts.add(refused, endpoints.size());
        refusals.note(generation, endpoints, refused.revision());
      }
    }
  }

  private void cleanUp(long newest) throws InterruptedException {
    if (!mayCleanUp || !plans.mayNeedCleanUp(options.keepPlans())) {
      return;
    }
    pace.reached(new EnactorStep.BeforeCleanUp(newest));
    try {
      CleanUpResponse response = plans.cleanUp(options.keepPlans());
      if (response.getCleanedGenerationsCount() > 0) {
        log.info("Clean-up deleted plans {}.", response.getCleanedGenerationsList());
      }
    } catch (NotPermittedException refused) {
      mayCleanUp = false;
      log.info(
          "This enactor leaves clean-up to others and to the store's limits until it is restarted. {}",
          refused.getMessage());
    }
  }
}
