package dev.holdfast.agents.enactor;

import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.HoldfastException;
import dev.holdfast.client.RefusedException;
import dev.holdfast.contract.Plural;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.Excerpt;
import dev.holdfast.v1.GateAnswer;
import dev.holdfast.v1.GateKind;
import dev.holdfast.v1.GateVerdict;
import dev.holdfast.v1.ListRollOutsRequest;
import dev.holdfast.v1.ReportGateRequest;
import dev.holdfast.v1.RequestHeader;
import dev.holdfast.v1.RollOut;
import dev.holdfast.v1.RollOutPhase;
import dev.holdfast.v1.RollOutPolicy;
import dev.holdfast.v1.RollOutResult;
import dev.holdfast.v1.ZoneRollOut;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Polls the gates of running rollouts, and reports their answers to the store, which decides what
/// follows from them.
///
/// It has its own thread, so an abort waits for no pass, and each gate is asked in a thread of its
/// own, so a slow one holds up no other zone. Several enactors may poll the same gate: the store
/// refuses every result but the first.
final class GatePoller implements AutoCloseable {

  static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final Logger log = LoggerFactory.getLogger(GatePoller.class);

  /// The last report about a zone. The same result is not reported again unless it can move the
  /// rollout, because each report is an entry in the audit log.
  private record Report(long rollOut, int stage, RollOutPolicy policy, GateVerdict verdict) {}

  private record Trial(RollOutPolicy policy, GateVerdict verdict, long atNanos) {}

  private final HoldfastClient client;
  private final Duration recheck;
  private final Map<String, Path> tokens;
  private final Map<String, Trial> trials = new ConcurrentHashMap<>();
  private final Semaphore wakeups = new Semaphore(0);
  private final ExecutorService asking = Executors.newVirtualThreadPerTaskExecutor();
  private final Set<String> beingAsked = ConcurrentHashMap.newKeySet();
  private final Map<String, Report> reported = new ConcurrentHashMap<>();
  private final Set<String> failingToReport = ConcurrentHashMap.newKeySet();
  private final Thread thread;
  private volatile boolean isOpen = true;

  /// Made for the first gate, because an HTTP client has threads, and most stores have no gate.
  private Optional<GateProbe> probe = Optional.empty();

  private boolean failsToList;

  /// @param recheck how often to look for a policy while no zone has one
  GatePoller(HoldfastClient client, Duration recheck, Map<String, Path> tokens) {
    this.tokens = tokens;
    this.client = client;
    this.recheck = recheck;
    this.thread = RepeatedWork.thread("The polling of gates", () -> isOpen, this::turn);
  }

  void start() {
    thread.start();
  }

  /// Makes the poller read the rollouts at once, because a zone may have got a policy.
  void wake() {
    wakeups.release();
  }

  private void turn() throws InterruptedException {
    Duration pause = poll() ? INTERVAL : recheck;
    if (wakeups.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
      wakeups.drainPermits();
    }
  }

  /// @return whether a rollout may begin or go on without a change of rules
  private boolean poll() {
    List<ZoneRollOut> zones;
    try {
      zones = list();
      failsToList = false;
    } catch (HoldfastException failure) {
      if (failure instanceof BrokenException broken && broken.code() == Status.Code.UNIMPLEMENTED) {
        // Nodes of earlier releases have no rollouts.
        return false;
      }
      if (!failsToList && isOpen) {
        log.warn("Cannot read the rollouts, so no gate is polled. {}", failure.getMessage());
      }
      failsToList = true;
      return true;
    }
    List<ZoneRollOut> running = zones.stream().filter(GatePoller::isRunning).toList();
    reported
        .keySet()
        .retainAll(running.stream().map(ZoneRollOut::getZone).collect(Collectors.toSet()));
    running.forEach(this::startAsking);
    List<ZoneRollOut> untried = zones.stream().filter(ZoneRollOut::getTakesTrial).toList();
    trials
        .keySet()
        .retainAll(untried.stream().map(ZoneRollOut::getZone).collect(Collectors.toSet()));
    untried.stream().filter(this::isTrialDue).forEach(this::startAsking);
    return !zones.isEmpty();
  }

  /// The leader confirms the read, because a node that is cut off would hide a rollout.
  private List<ZoneRollOut> list() {
    return client
        .rollOuts()
        .list(ListRollOutsRequest.getDefaultInstance())
        .filter(zone -> zone.getPolicy().getGate() != GateKind.GATE_KIND_APPROVAL)
        .toList();
  }

  private static boolean isRunning(ZoneRollOut zone) {
    return zone.getRollout().getPhase() == RollOutPhase.ROLL_OUT_PHASE_RUNNING;
  }

  private synchronized void startAsking(ZoneRollOut zone) {
    if (!isOpen || !beingAsked.add(zone.getZone())) {
      return;
    }
    GateProbe used = probe.orElseGet(() -> new GateProbe(GateProbe.TIMEOUT, tokens));
    probe = Optional.of(used);
    asking.execute(() -> {
      try {
        GateAnswer answer = used.ask(zone.getPolicy());
        if (isRunning(zone)) {
          report(zone, answer);
        } else {
          reportTrial(zone, answer);
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        beingAsked.remove(zone.getZone());
      }
    });
  }

  private boolean isTrialDue(ZoneRollOut zone) {
    Trial last = trials.get(zone.getZone());
    return last == null
        || !last.policy().equals(zone.getPolicy())
        || System.nanoTime() - last.atNanos() >= recheck.toNanos();
  }

  private void reportTrial(ZoneRollOut zone, GateAnswer answer) {
    Trial last =
        trials.put(
            zone.getZone(), new Trial(zone.getPolicy(), answer.getVerdict(), System.nanoTime()));
    if (!isOpen
        || last != null
            && last.policy().equals(zone.getPolicy())
            && zone.getTrial().getVerdict() == answer.getVerdict()) {
      return;
    }
    try {
      client
          .rollOuts()
          .reportGate(
              ReportGateRequest.newBuilder()
                  .setZone(zone.getZone())
                  .setAnswer(answer.toBuilder().setAskedAt(zone.getReadAt()))
                  .build());
    } catch (RefusedException _) {
      log.debug("A rollout of {} has begun while its gate was tried.", zone.getZone());
    } catch (HoldfastException failure) {
      if (isOpen && failingToReport.add(zone.getZone())) {
        log.warn(
            "Cannot report the trial of the gate of {}. {}", zone.getZone(), failure.getMessage());
      }
    }
  }

  private void report(ZoneRollOut zone, GateAnswer answer) {
    RollOut rollOut = zone.getRollout();
    GateVerdict verdict = answer.getVerdict();
    Report report = new Report(rollOut.getId(), rollOut.getStage(), zone.getPolicy(), verdict);
    boolean isDue =
        !TimeMessages.instant(zone.getReadAt()).isBefore(TimeMessages.instant(rollOut.getDueAt()));
    boolean decides =
        verdict == GateVerdict.GATE_VERDICT_FAILED
            || verdict == GateVerdict.GATE_VERDICT_PASSED && isDue;
    if (!isOpen || !decides && report.equals(reported.get(zone.getZone()))) {
      return;
    }
    ReportGateRequest request =
        ReportGateRequest.newBuilder()
            .setHeader(RequestHeader.newBuilder().setReason(reason(answer)))
            .setZone(zone.getZone())
            .setStep(rollOut.getStep())
            .setAnswer(answer.toBuilder().setAskedAt(zone.getReadAt()))
            .build();
    try {
      log(zone, answer, client.rollOuts().reportGate(request).getResult());
      reported.put(zone.getZone(), report);
      failingToReport.remove(zone.getZone());
    } catch (HoldfastException failure) {
      if (failure instanceof RefusedException refused
          && (refused.names(Rule.STALE_VERDICT) || refused.names(Rule.NO_SUCH_ROLLOUT))) {
        log.debug("The rollout of {} has moved on while its gate was polled.", zone.getZone());
      } else if (isOpen && failingToReport.add(zone.getZone())) {
        log.warn("Cannot report the gate of {}. {}", zone.getZone(), failure.getMessage());
      }
    }
  }

  private static String reason(GateAnswer answer) {
    String verdict =
        switch (answer.getVerdict()) {
          case GATE_VERDICT_PASSED -> "the gate passes: ";
          case GATE_VERDICT_FAILED -> "the gate fails: ";
          case GATE_VERDICT_UNCLEAR, GATE_VERDICT_UNSPECIFIED, UNRECOGNIZED ->
              "the gate is unclear: ";
        };
    return verdict + Excerpt.of(answer.getText());
  }

  private static void log(ZoneRollOut zone, GateAnswer answer, RollOutResult result) {
    String name = "Rollout %d of %s".formatted(result.getId(), zone.getZone());
    int stage = zone.getRollout().getStage();
    if (result.getPhase() == RollOutPhase.ROLL_OUT_PHASE_ABORTED) {
      log.warn(
          "{} is aborted in stage {}; restored: {}, not restored: {}. The gate failed: {}",
          name,
          stage,
          Plural.format("%d {name|names}", result.getEndpointCount()),
          result.getNotRestoredCount(),
          answer.getText());
    } else if (result.getPhase() == RollOutPhase.ROLL_OUT_PHASE_DONE) {
      log.info(
          "{} is done, and has changed {}.",
          name,
          Plural.format("%d {name|names}", result.getEndpointCount()));
    } else if (result.getPassed()) {
      log.info("{} has passed stage {}.", name, stage);
    } else if (answer.getVerdict() == GateVerdict.GATE_VERDICT_UNCLEAR) {
      log.warn("{} stays in stage {}. The gate is unclear: {}", name, stage, answer.getText());
    }
  }

  @Override
  public synchronized void close() {
    isOpen = false;
    thread.interrupt();
    asking.shutdownNow();
    probe.ifPresent(GateProbe::close);
  }
}
