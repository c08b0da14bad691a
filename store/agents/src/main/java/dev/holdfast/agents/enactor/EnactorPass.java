package dev.holdfast.agents.enactor;

import dev.holdfast.agents.retry.Interruption;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.client.OutcomeUnknownException;
import dev.holdfast.client.UnauthenticatedException;
import dev.holdfast.client.UnreachableException;
import dev.holdfast.contract.Plural;
import dev.holdfast.guard.Guards;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.v1.CleanUpResponse;
import dev.holdfast.v1.EnactPlanResponse;
import dev.holdfast.v1.PlanAtomicity;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes sealed plans live. A pass begins with the newest plan, and continues with older plans at
/// the endpoints that no newer plan names. Afterwards, every endpoint has the newest sealed plan
/// that names it, or a refusal has been logged. Finally the pass requests a cleanup if there may be
/// plans to delete.
///
/// Every enactor writes an atomic plan in one step, and leaves the plan of an import alone.
///
/// An atomic enactor writes the remaining endpoints of each plan in one step. The failover of an
/// earlier release is the exception: it is always written endpoint by endpoint, so that one refused
/// name does not keep dead backends in the answers of others.
///
/// A failure of one plan holds up neither other plans nor the cleanup. A pass that fails half-way
/// needs no repair, because the next one completes it. Several enactors can share a plan: each
/// writes the slices in a different order, and skips those that are live already.
public final class EnactorPass {

  private static final Logger log = LoggerFactory.getLogger(EnactorPass.class);

  private final SealedPlans plans;
  private final EnactorOptions options;
  private final StepHook hook;
  private final Consumer<List<List<String>>> order;
  private final LoggedRefusals logged = new LoggedRefusals();
  private final RefusedWrites refusals = new RefusedWrites();

  /// The plans that are partly written, by generation.
  private final Map<Long, SlicedPlan> begun = new HashMap<>();

  /// For each plan, the endpoints that waited for it when they were last read.
  private final Map<Long, WaitingEndpoints> waiting = new HashMap<>();

  /// The plans that have been processed completely since the last call of [#run].
  private final Set<Long> processed = new HashSet<>();

  /// The plans that any pass has processed completely.
  private final Set<Long> known = new HashSet<>();

  /// The plans of which every endpoint has been written or refused once.
  private final Set<Long> tried = new HashSet<>();

  /// The endpoints of the plans whose atomic write was refused.
  private final Map<Long, Set<String>> refusedTogether = new HashMap<>();

  /// The plans whose last processing ended with an error.
  private final Set<Long> failed = new HashSet<>();

  private boolean mayCleanUp = true;

  /// Whether a new plan has been processed since the last cleanup.
  private boolean hasWorked;

  public EnactorPass(SealedPlans plans, EnactorOptions options, StepHook hook) {
    this(plans, options, hook, _ -> {});
  }

  /// @param order puts the slices of a plan into the order in which this enactor writes them
  EnactorPass(
      SealedPlans plans,
      EnactorOptions options,
      StepHook hook,
      Consumer<List<List<String>>> order) {
    this.plans = plans;
    this.options = options;
    this.hook = hook;
    this.order = order;
  }

  /// Processes all sealed plans.
  ///
  /// @param last the newest generation that an earlier pass has processed completely
  /// @return the newest generation that is now processed, or `last` if no plan is sealed
  public long run(long last) throws InterruptedException {
    return run(last, () -> false);
  }

  /// Processes all sealed plans, but stops early for a new plan, as [#runNew] does.
  long run(long last, BooleanSupplier hasNewPlan) throws InterruptedException {
    processed.clear();
    waiting.clear();
    return runNew(last, hasNewPlan);
  }

  /// Processes the plans that no pass has completed yet.
  ///
  /// @param hasNewPlan whether another plan has been sealed. The pass then stops early. The next
  ///   pass begins with that plan, and continues the others afterwards
  long runNew(long last, BooleanSupplier hasNewPlan) throws InterruptedException {
    List<Long> generations = plans.newestFirst();
    if (generations.isEmpty()) {
      return last;
    }
    retain(generations);
    boolean progressed = false;
    Optional<OutcomeUnknownException> unanswered = Optional.empty();
    for (int i = 0; i < generations.size(); i++) {
      long generation = generations.get(i);
      if (!processed.contains(generation)) {
        boolean isRetry = tried.contains(generation) || failed.contains(generation);
        if (progressed && isRetry && hasNewPlan.getAsBoolean()) {
          return last;
        }
        try {
          if (!process(generations.subList(0, i), generation, hasNewPlan)) {
            return last;
          }
          processed.add(generation);
          known.add(generation);
        } catch (OutcomeUnknownException failure) {
          // The pass fails only at its end, because the writes of other plans may be answered.
          Interruption.check();
          unanswered = Optional.of(failure);
        }
        progressed = true;
      }
    }
    long newest = generations.getFirst();
    hasWorked |= newest > last;
    if (hasWorked && !hasNewPlan.getAsBoolean()) {
      cleanUp(newest);
      hasWorked = false;
    }
    if (unanswered.isPresent()) {
      throw unanswered.get();
    }
    hook.reached(new EnactorStep.PassDone(newest));
    return Math.max(newest, last);
  }

  private void retain(List<Long> generations) {
    logged.retain(generations);
    refusals.retain(generations);
    begun.keySet().retainAll(generations);
    processed.retainAll(generations);
    known.retainAll(generations);
    tried.retainAll(generations);
    failed.retainAll(generations);
    refusedTogether.keySet().retainAll(generations);
    waiting.keySet().retainAll(generations);
  }

  /// Writes one plan, or continues it.
  ///
  /// @param newer the newer plans, whose endpoints this one must leave alone
  /// @return false if it stopped early for a new plan
  private boolean process(List<Long> newer, long generation, BooleanSupplier hasNewPlan)
      throws InterruptedException {
    if (plans.atomicity(generation) == PlanAtomicity.PLAN_ATOMICITY_IMPORT) {
      return true;
    }
    boolean failedBefore = failed.remove(generation);
    try {
      if (begun.containsKey(generation)) {
        leaveTo(newer, begun.get(generation));
        return writeSlices(newer, generation, hasNewPlan);
      }
      return (!failedBefore && hasNoWork(generation, hasNewPlan))
          || write(newer, generation, hasNewPlan);
    } catch (PlanGoneException gone) {
      log.info("Skipped plan {}: newer plans have replaced it. {}", generation, gone.getMessage());
      begun.remove(generation);
      hook.reached(new EnactorStep.Overtaken(generation));
      return true;
    } catch (UnreachableException | UnauthenticatedException | OutcomeUnknownException passing) {
      // These show no fault of the plan, so it keeps its endpoints and is tried again soon.
      throw passing;
    } catch (HoldfastException failure) {
      Interruption.check();
      if (!failedBefore) {
        log.warn("Plan {} has to wait; other plans go on. {}", generation, failure.getMessage());
      }
      begun.remove(generation);
      failed.add(generation);
      return true;
    }
  }

  /// Whether the store finds that reading and previewing the plan again would lead to no write.
  private boolean hasNoWork(long generation, BooleanSupplier hasNewPlan) {
    if (!known.contains(generation)) {
      return false;
    }
    SealedPlans.Progress progress =
        plans.progress(generation, isWrittenTogether(generation), hasNewPlan);
    // A newer plan that this enactor cannot write takes no endpoints from this one.
    return Collections.disjoint(progress.newer(), failed)
        && switch (progress.kind()) {
          case PLAN_PROGRESS_DONE -> true;
          // The first write is sent anyway, so that its refusals are logged.
          case PLAN_PROGRESS_BLOCKED -> tried.contains(generation);
          case PLAN_PROGRESS_DUE, PLAN_PROGRESS_UNSPECIFIED, UNRECOGNIZED -> false;
        };
  }

  private boolean write(List<Long> newer, long generation, BooleanSupplier hasNewPlan)
      throws InterruptedException {
    // An endpoint that was refused is only sent again if a preview shows that it would pass.
    boolean isRetry = tried.contains(generation);
    WaitingEndpoints read = waiting.get(generation);
    if (read == null || read.isComplete()) {
      read = new WaitingEndpoints(plans, generation);
      waiting.put(generation, read);
    }
    if (!read.read(hasNewPlan)) {
      return false;
    }
    List<String> endpoints = List.copyOf(read.names());
    if (options.atomic()) {
      retryPlansThatShare(endpoints, generation);
    }
    Set<String> ofNewerPlans = endpoints.isEmpty() ? Set.of() : waiting(newer);
    List<String> own =
        endpoints.stream().filter(endpoint -> !ofNewerPlans.contains(endpoint)).toList();
    if (own.isEmpty()) {
      return true;
    }
    if (isWrittenTogether(generation)) {
      return writeTogether(generation, own, isRetry) || write(newer, generation, hasNewPlan);
    }
    long newest = newer.isEmpty() ? generation : newer.getFirst();
    SlicedPlan plan =
        new SlicedPlan(own, read.apexes(), options.sliceSize(), newest, isRetry, order);
    hook.reached(new EnactorStep.TookPlan(generation, plan.endpoints()));
    begun.put(generation, plan);
    return writeSlices(newer, generation, hasNewPlan);
  }

  private boolean isWrittenTogether(long generation) {
    return plans.atomicity(generation) == PlanAtomicity.PLAN_ATOMICITY_PENDING
        || (options.atomic() && !plans.isFailOver(generation));
  }

  /// An older plan that was refused as a whole may pass without the endpoints of a newer one.
  private void retryPlansThatShare(List<String> endpoints, long newer) {
    refusedTogether.forEach((older, names) -> {
      if (older < newer && endpoints.stream().anyMatch(names::contains)) {
        processed.remove(older);
      }
    });
  }

  /// Removes the endpoints of plans that were sealed after this one was interrupted.
  private void leaveTo(List<Long> newer, SlicedPlan plan) {
    List<Long> since = newer.stream().filter(generation -> generation > plan.newest()).toList();
    if (!since.isEmpty()) {
      plan.leave(waiting(since), since.getFirst());
    }
  }

  /// The endpoints that wait for these newer plans, and that older plans must leave alone.
  /// Endpoints at which a newer plan is live need not be listed, because the fence protects them.
  /// Plans that this enactor cannot read or write are ignored.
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
        log.debug("Plan {} is ignored while older plans are enacted.", generation, unreadable);
      }
    }
    return endpoints;
  }

  private boolean writeSlices(List<Long> newer, long generation, BooleanSupplier hasNewPlan)
      throws InterruptedException {
    SlicedPlan plan = begun.get(generation);
    EnactmentLog planLog = new EnactmentLog(generation, logged);
    while (!plan.isDone()) {
      if (plan.slices() > 1 && plans.isLive(generation, plan.next().getLast())) {
        plan.skip();
      } else {
        writeSlice(generation, plan, planLog);
      }
      if (!plan.isDone() && hasNewPlan.getAsBoolean()) {
        planLog.logSummary();
        return false;
      }
    }
    begun.remove(generation);
    tried.add(generation);
    planLog.logSummary();
    // A skipped slice may be incomplete, because the other enactor may use another slice size.
    return !plan.hasSkipped() || write(newer, generation, hasNewPlan);
  }

  private void writeSlice(long generation, SlicedPlan plan, EnactmentLog planLog)
      throws InterruptedException {
    List<String> names = plan.next();
    if (plan.isRetry()) {
      SealedPlans.Due due = plans.due(generation, names);
      names = due.endpoints();
      if (names.isEmpty() || refusals.isStillRefused(generation, names, due.revision())) {
        plan.finish();
        return;
      }
    }
    hook.reached(new EnactorStep.BeforeWrite(generation, plan.slice(), plan.slices()));
    EnactmentOutcome outcome = plans.enact(generation, names);
    conclude(generation, plan.slice(), names, outcome, planLog);
    if (outcome.hasToWait()) {
      // Most other slices would be refused too, and each refusal would take space in the store.
      plan.previewRest();
    }
    plan.finish();
  }

  /// @return false if one of the endpoints was replaced after it was read, so that the plan has to
  ///   be read again
  private boolean writeTogether(long generation, List<String> endpoints, boolean isRetry)
      throws InterruptedException {
    if (isRetry) {
      SealedPlans.Due due = plans.due(generation, endpoints);
      if (due.endpoints().isEmpty()
          || due.waitsForChecks()
          || refusals.isStillRefused(generation, endpoints, due.revision())) {
        return true;
      }
    }
    hook.reached(new EnactorStep.TookPlan(generation, endpoints.size()));
    hook.reached(new EnactorStep.BeforeWrite(generation, 1, 1));
    EnactmentOutcome outcome = plans.enactTogether(generation, endpoints);
    EnactmentLog planLog = new EnactmentLog(generation, logged);
    conclude(generation, 1, endpoints, outcome, planLog);
    planLog.logSummary();
    if (outcome instanceof EnactmentOutcome.Live) {
      refusedTogether.remove(generation);
    } else {
      Set<String> names = Set.copyOf(endpoints);
      boolean isRepeat = names.equals(refusedTogether.put(generation, names));
      if (outcome.isOvertaken() && !isRepeat) {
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
      EnactmentOutcome outcome,
      EnactmentLog planLog)
      throws InterruptedException {
    switch (outcome) {
      case EnactmentOutcome.Live live -> {
        planLog.add(live.response());
        hook.reached(new EnactorStep.Wrote(generation, slice, live.response()));
      }
      case EnactmentOutcome.Refused refused -> {
        planLog.add(refused, endpoints.size());
        if (!refused.endsWithTime()) {
          refusals.note(generation, endpoints, refused.revision());
        }
      }
    }
  }

  private void cleanUp(long newest) throws InterruptedException {
    if (!mayCleanUp || !plans.mayNeedCleanUp(options.keepPlans())) {
      return;
    }
    hook.reached(new EnactorStep.BeforeCleanUp(newest));
    try {
      CleanUpResponse response = plans.cleanUp(options.keepPlans());
      if (response.getCleanedGenerationsCount() > 0) {
        log.info("Cleanup deleted plans {}.", response.getCleanedGenerationsList());
      }
    } catch (NotPermittedException refused) {
      mayCleanUp = false;
      log.info(
          "This enactor leaves cleanup to others and to the store's limits until it is restarted. {}",
          refused.getMessage());
    }
  }

  /// Logs the result of enacting one plan: a line for each new refusal, and a summary.
  private static final class EnactmentLog {

    private static final Logger log = LoggerFactory.getLogger(EnactmentLog.class);

    private final long generation;
    private final LoggedRefusals logged;
    private final Set<String> rulesBefore;
    private final Map<String, Integer> refusalsByRule = new HashMap<>();
    private boolean hasNewRefusals;
    private long enacted;
    private long alreadyLive;
    private long refused;

    EnactmentLog(long generation, LoggedRefusals logged) {
      this.generation = generation;
      this.logged = logged;
      this.rulesBefore = logged.rules(generation);
    }

    void add(EnactPlanResponse response) {
      enacted += response.getEnactedCount();
      alreadyLive += response.getAlreadyLiveCount();
      refused += response.getRefusedCount();
      response.getVerdictsList().stream()
          .map(Verdict::getRefusalsList)
          .forEach(refusals -> refusals.forEach(this::log));
    }

    /// @param endpoints how many endpoints the refusal leaves unchanged
    void add(EnactmentOutcome.Refused outcome, int endpoints) {
      refused += endpoints;
      outcome.refusals().forEach(this::log);
    }

    private void log(Refusal refusal) {
      refusalsByRule.merge(refusal.getRule(), 1, Integer::sum);
      if (logged.isNew(generation, refusal)) {
        hasNewRefusals = true;
        if (refusal.getCause().equals("stage-full")
            || refusal.getRule().equals(Rule.UNCHECKED)
            || refusal.getRule().equals(Rule.NAME_ORDER)) {
          log.info("Plan {} waits: {}.", generation, refusal.getMessage());
        } else if (refusal.getRule().equals(Guards.DEAD_ANSWER)) {
          log.warn("Plan {} waits: {}.", generation, refusal.getMessage());
        } else {
          log.warn("Plan {} was refused: {}.", generation, refusal.getMessage());
        }
      }
    }

    void logSummary() {
      refusalsByRule.forEach((rule, count) -> {
        if (count > LoggedRefusals.LINES_PER_RULE
            && !rulesBefore.contains(rule)
            && !rule.equals(Rule.UNCHECKED)
            && !rule.equals(Rule.NAME_ORDER)
            && !Guards.OF_ZONES.contains(rule)) {
          log.warn(
              "Plan {}: {} by {}.",
              generation,
              Plural.format("%d more {refusal|refusals}", count - LoggedRefusals.LINES_PER_RULE),
              rule);
        }
      });
      if (hasNewRefusals || enacted > 0 || refused == 0 && alreadyLive > 0) {
        log.info(
            "Plan {} by names: {} made live, {} already live, {} refused.",
            generation,
            enacted,
            alreadyLive,
            refused);
      }
    }
  }

  /// Remembers which refusals have been logged. Every pass meets the same freeze or guard again,
  /// but logs it only once.
  private static final class LoggedRefusals {

    /// How many refusals are logged for one rule and one plan, so that a plan that is stale at 10
    /// 000 endpoints does not fill the log.
    static final int LINES_PER_RULE = 100;

    private final Map<Long, Map<String, Set<String>>> subjects = new HashMap<>();

    /// The rules with a logged refusal of this plan.
    Set<String> rules(long generation) {
      return Set.copyOf(subjects.getOrDefault(generation, Map.of()).keySet());
    }

    /// Whether to log this refusal: it is new, and its rule is below the limit of lines. Counts it
    /// as logged.
    boolean isNew(long generation, Refusal refusal) {
      Set<String> logged =
          subjects
              .computeIfAbsent(generation, _ -> new HashMap<>())
              .computeIfAbsent(refusal.getRule(), _ -> new HashSet<>());
      return logged.size() < LINES_PER_RULE && logged.add(logKey(refusal));
    }

    /// The limit of a zone refuses all its names for one reason, which needs only one line. So does
    /// the wait for new health checks.
    private static String logKey(Refusal refusal) {
      if (refusal.getRule().equals(Rule.UNCHECKED)) {
        return "";
      }
      return Guards.OF_ZONES.contains(refusal.getRule())
          ? refusal.getFieldsOrDefault("name", refusal.getSubject())
          : refusal.getSubject();
    }

    /// Forgets all plans but these.
    void retain(Collection<Long> generations) {
      subjects.keySet().retainAll(generations);
    }
  }

  /// Remembers the writes that were refused as a whole. They would be refused again while the
  /// store's revision is the same, and every attempt would add an entry to the audit log.
  private static final class RefusedWrites {

    private record Write(long generation, List<String> endpoints) {}

    private final Map<Write, Long> revisions = new HashMap<>();

    /// @param revision the store's revision at the refusal, or 0 if it is not known
    void note(long generation, List<String> endpoints, long revision) {
      if (revision > 0) {
        revisions.put(new Write(generation, List.copyOf(endpoints)), revision);
      }
    }

    /// Whether this write was refused at this revision.
    boolean isStillRefused(long generation, List<String> endpoints, long revision) {
      return revisions.getOrDefault(new Write(generation, endpoints), -1L) == revision;
    }

    /// Forgets all plans but these.
    void retain(Collection<Long> generations) {
      revisions.keySet().removeIf(write -> !generations.contains(write.generation()));
    }
  }

  /// The endpoints of one plan that the enactor still has to write, in slices. It is kept between
  /// passes, so a plan that a newer one has interrupted is continued without being read again.
  private static final class SlicedPlan {

    private final Deque<List<String>> remaining = new ArrayDeque<>();
    private boolean isRetry;
    private int slice = 1;
    private boolean skipped;

    /// The newest plan whose endpoints have been left out.
    private long newest;

    /// @param isRetry whether some endpoints may have been refused before
    /// @param order puts the slices into the order in which they are written
    SlicedPlan(
        List<String> endpoints,
        Set<String> apexes,
        int size,
        long newest,
        boolean isRetry,
        Consumer<List<List<String>>> order) {
      this.isRetry = isRetry;
      this.newest = newest;
      // An apex must not be the first name of a rollout. The store sees to that within one slice.
      // Across slices, the apexes go last, the outermost at the end.
      List<String> first = new ArrayList<>();
      List<String> last = new ArrayList<>();
      for (String name : endpoints) {
        (apexes.contains(name) && endpoints.size() > size ? last : first).add(name);
      }
      List<List<String>> slices = sliced(first, size);
      order.accept(slices);
      remaining.addAll(slices);
      remaining.addAll(sliced(last, size).reversed());
    }

    private static List<List<String>> sliced(List<String> names, int size) {
      List<List<String>> slices = new ArrayList<>();
      for (int from = 0; from < names.size(); from += size) {
        slices.add(names.subList(from, Math.min(names.size(), from + size)));
      }
      return slices;
    }

    boolean isRetry() {
      return isRetry;
    }

    void previewRest() {
      isRetry = true;
    }

    boolean isDone() {
      return remaining.isEmpty();
    }

    int endpoints() {
      return remaining.stream().mapToInt(List::size).sum();
    }

    /// The slice to write next. It stays the next one until [#finish] is called.
    List<String> next() {
      return remaining.getFirst();
    }

    /// The number of that slice, counted from 1.
    int slice() {
      return slice;
    }

    int slices() {
      return slice - 1 + remaining.size();
    }

    void finish() {
      remaining.removeFirst();
      slice++;
    }

    /// Skips the next slice, because another enactor has written it.
    void skip() {
      finish();
      skipped = true;
    }

    /// Whether some slices were left to other enactors.
    boolean hasSkipped() {
      return skipped;
    }

    long newest() {
      return newest;
    }

    /// Leaves `endpoints` to newer plans, of which `last` is the newest.
    void leave(Set<String> endpoints, long last) {
      List<List<String>> all = List.copyOf(remaining);
      remaining.clear();
      for (List<String> names : all) {
        List<String> others = names.stream().filter(name -> !endpoints.contains(name)).toList();
        if (!others.isEmpty()) {
          remaining.add(others.size() == names.size() ? names : others);
        }
      }
      newest = last;
    }
  }

  /// The endpoints that waited for a plan when they were read. Their number can only shrink later.
  private static final class WaitingEndpoints {

    private final SealedPlans plans;
    private final long generation;
    private final List<String> names = new ArrayList<>();
    private final Set<String> apexes = new HashSet<>();
    private String next = "";
    private boolean complete;

    WaitingEndpoints(SealedPlans plans, long generation) {
      this.plans = plans;
      this.generation = generation;
    }

    boolean isComplete() {
      return complete;
    }

    /// Continues reading, for at least one page. A large plan has hundreds of pages, and a small
    /// new plan must not wait for all of them.
    ///
    /// @param hasNewPlan stops the reading early; the next call continues it
    /// @return whether all have been read
    boolean read(BooleanSupplier hasNewPlan) {
      while (!complete) {
        SealedPlans.Waiting page = plans.waiting(generation, next);
        names.addAll(page.endpoints());
        apexes.addAll(page.apexes());
        next = page.next();
        complete = next.isEmpty();
        if (!complete && hasNewPlan.getAsBoolean()) {
          return false;
        }
      }
      return true;
    }

    Set<String> apexes() {
      return apexes;
    }

    /// The names that have been read, in canonical order.
    List<String> names() {
      return names;
    }
  }
}
