package dev.holdfast.replica.status;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.record.Digest;
import dev.holdfast.replica.Members;
import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.codec.StateSum;
import dev.holdfast.replica.codec.VitalsFormat.Vitals;
import dev.holdfast.replica.consistency.Alarm;
import dev.holdfast.replica.consistency.AlarmGate;
import dev.holdfast.replica.consistency.Comparison;
import dev.holdfast.replica.consistency.ConsistencyCheck;
import dev.holdfast.replica.consistency.LocalAlarms;
import dev.holdfast.replica.consistency.MemoryUse;
import dev.holdfast.replica.consistency.StateSums;
import dev.holdfast.replica.heap.HeapBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Regularly compares the replicas of all members, and checks this node's headroom.
///
/// The members are asked for their checksum at the index that this node had reached in the round
/// before, so that they have reached it too. A checksum depends on every entry up to its index, so
/// a later round still finds a difference. Before an outvoted node takes itself out of service, it
/// and the others compute their full checksums once more, so that the states themselves are
/// compared.
public final class ConsistencyCheckRounds implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(ConsistencyCheckRounds.class);

  /// How long another node's alarms count after its last answer.
  private static final Duration ALARMS_COUNT = Duration.ofSeconds(10);

  /// How many rounds a node has known a leader for when it counts its state for the first time.
  /// Until then it leaves the CPUs to nodes that started with it and do not answer yet.
  private static final int FIRST_COUNT = 10;

  /// How much longer the pause between rounds is while all copies are equal and nothing changes.
  private static final int QUIET_FACTOR = 3;

  /// @param index at which sums were compared
  private record LastStatus(Vitals memberStatus, long index, long nanos) {}

  private final ReplicaConfig config;
  private final StateSums sums;
  private final LocalAlarms alarms;
  private final HeapBudget heap;
  private final Supplier<MemoryUse> memory;
  private final Supplier<Members> members;
  private final BooleanSupplier led;
  private final Consumer<String> outOfService;
  private final MemberStatusClient caller;
  private final AlarmGate gate = new AlarmGate();
  private final SilenceLog silenceLog = new SilenceLog();
  private final LongSupplier freeOctets;
  private final Map<String, LastStatus> lastStatuses = new HashMap<>();
  private final ScheduledExecutorService rounds;
  private final RepeatedWork round = new RepeatedWork("checking consistency", this::round);
  private Optional<Long> disputed = Optional.empty();
  private int ledRounds;
  private boolean heapWarned;
  private long recountAt;
  private long probe;
  private long comparedIndex = -1;
  private SortedSet<String> differing = Collections.emptySortedSet();
  private volatile ConsistencyCheck last;

  /// The members of the cluster now.
  ///
  /// @param others id and address of all members but this one
  /// @param voters ids of those that have a vote, this one included if it has
  public record Members(Map<String, String> others, SortedSet<String> voters) {}

  /// @param caller requests the others' status
  /// @param freeOctets free space on the disk of the data directory
  /// @param led whether this node has a leader
  /// @param outOfService takes this node out of service for good, because its copy differs from the
  ///   cluster's
  public ConsistencyCheckRounds(
      ReplicaConfig config,
      StateSums sums,
      LocalAlarms alarms,
      HeapBudget heap,
      MemberStatusClient caller,
      LongSupplier freeOctets,
      Supplier<MemoryUse> memory,
      Supplier<Members> members,
      BooleanSupplier led,
      Consumer<String> outOfService) {
    this.config = config;
    this.sums = sums;
    this.alarms = alarms;
    this.heap = heap;
    this.memory = memory;
    this.members = members;
    this.led = led;
    this.outOfService = outOfService;
    this.caller = caller;
    this.freeOctets = freeOctets;
    this.probe = sums.last();
    this.recountAt = System.nanoTime();
    this.last = new ConsistencyCheck(probe, Optional.empty(), -1, differing, 0, 0, List.of());
    checkLocalResources();
    rounds =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("checkup-" + config.node()).factory());
    scheduleNext();
  }

  private void scheduleNext() {
    Duration pause = config.safeguards().compareEvery().multipliedBy(isQuiet() ? QUIET_FACTOR : 1);
    rounds.schedule(
        () -> {
          round.run();
          scheduleNext();
        },
        pause.toNanos(),
        TimeUnit.NANOSECONDS);
  }

  private boolean isQuiet() {
    return ledRounds == FIRST_COUNT
        && comparedIndex == sums.last()
        && sums.isCurrent()
        && disputed.isEmpty();
  }

  public ConsistencyCheck last() {
    return last;
  }

  public AlarmGate gate() {
    return gate;
  }

  /// Has the next round begin now.
  public void askNow() {
    rounds.execute(round);
  }

  private void round() {
    checkLocalResources();
    Members now = members.get();
    long index = probe;
    Map<String, Vitals> answers = caller.ask(now.others(), index);
    silenceLog.update(now.others().keySet(), answers.keySet(), System.nanoTime());
    answers.forEach((node, memberStatus) ->
        lastStatuses.put(node, new LastStatus(memberStatus, index, System.nanoTime())));
    lastStatuses.keySet().retainAll(now.others().keySet());
    compareHeaps(now.voters());
    compare(index, answers, now.voters());
    probe = sums.last();
    recountWhenDue();
    ConsistencyCheck next = currentResult();
    gate.update(next.alarms(), now.voters(), next.stateBytes());
    last = next;
  }

  /// The last report of a silent member still counts: it will have to apply what is decided without
  /// it. The heap of a learner limits nothing until it is promoted.
  private void compareHeaps(SortedSet<String> voters) {
    Map<String, Long> maxHeaps = new TreeMap<>();
    maxHeaps.put(config.node(), memory.get().maxOctets());
    lastStatuses.forEach((node, last) -> {
      if (voters.contains(node) && last.memberStatus().getMaxHeap() > 0) {
        maxHeaps.put(node, last.memberStatus().getMaxHeap());
      }
    });
    heap.members(maxHeaps);
    heap.refresh(led.getAsBoolean());
    Optional<String> warning = heap.warning(config.node());
    if (warning.isPresent() && !heapWarned) {
      LOG.warn("Memory of this node: {}", warning.get());
    }
    heapWarned = warning.isPresent();
  }

  private void checkLocalResources() {
    boolean collect =
        alarms.update(
            freeOctets.getAsLong(),
            memory.get(),
            sums.at(sums.last()).map(StateSum::octets).orElse(0L));
    if (collect) {
      LOG.info("Memory looks full; running a garbage collection to measure what is in use");
      System.gc();
    }
  }

  private void recountWhenDue() {
    if (ledRounds < FIRST_COUNT) {
      ledRounds = led.getAsBoolean() ? ledRounds + 1 : 0;
    } else if (System.nanoTime() - recountAt >= 0) {
      recountAt = System.nanoTime() + config.safeguards().recountEvery().toNanos();
      sums.recount();
    }
  }

  private void compare(long index, Map<String, Vitals> answers, SortedSet<String> voters) {
    Optional<Digest> mine = sums.digestAt(index);
    if (mine.isEmpty()) {
      return;
    }
    Map<String, Digest> reported = new TreeMap<>();
    reported.put(config.node(), mine.get());
    answers.forEach((node, memberStatus) -> {
      if (memberStatus.getSumVersion() == StateSum.VERSION && !memberStatus.getSum().isEmpty()) {
        reported.put(node, Digest.of(memberStatus.getSum().toByteArray()));
      }
    });
    switch (Comparison.of(config.node(), reported, voters)) {
      case Comparison.Agreed agreed -> agreed(index, agreed, voters);
      case Comparison.OthersDiffer others -> othersDiffer(index, others);
      case Comparison.Outvoted outvoted -> outvoted(index, outvoted, answers);
      case Comparison.Undecided undecided -> undecided(index, undecided);
    }
  }

  private void agreed(long index, Comparison.Agreed agreed, SortedSet<String> voters) {
    if (agreed.nodes().stream().filter(voters::contains).count() > voters.size() / 2) {
      comparedIndex = index;
      settled(Collections.emptySortedSet());
    }
  }

  private void othersDiffer(long index, Comparison.OthersDiffer others) {
    comparedIndex = index;
    if (!differing.containsAll(others.others())) {
      LOG.error(
          "The replica of {} has diverged from the majority at log index {}; that node should take itself"
              + " out of service",
          others.others(),
          index);
    }
    dispute(index);
    settled(others.others());
  }

  private void settled(SortedSet<String> others) {
    differing = others;
    alarms.undecided(Optional.empty());
    if (others.isEmpty()) {
      disputed = Optional.empty();
    }
  }

  private void outvoted(long index, Comparison.Outvoted outvoted, Map<String, Vitals> answers) {
    dispute(index);
    long since = disputed.orElseThrow();
    boolean allCounted =
        sums.recounted() >= since
            && outvoted.majority().stream()
                .allMatch(node -> answers.get(node).getRecounted() >= since);
    if (allCounted) {
      outOfService.accept(
          "its copy of the store differs from that of %s at log index %d (the last index at which they were equal is %s)"
              .formatted(
                  String.join(" and ", outvoted.majority()),
                  index,
                  comparedIndex < 0 ? "not known" : Long.toString(comparedIndex)));
    }
  }

  private void undecided(long index, Comparison.Undecided undecided) {
    dispute(index);
    differing = undecided.nodes();
    alarms.undecided(
        Optional.of(
            new Alarm(config.node(), Alarm.Kind.STATE_DIFFERS, index, undecided.nodes().size())));
  }

  /// Has the whole state counted, once for each dispute; a later index than the one that began it
  /// will do.
  private void dispute(long index) {
    if (disputed.isEmpty()) {
      disputed = Optional.of(index);
      LOG.error("Replicas have diverged at log index {}; the checksum is computed again", index);
      sums.recount();
    }
  }

  private ConsistencyCheck currentResult() {
    List<Alarm> all = new ArrayList<>(alarms.now());
    lastStatuses.forEach((_, last) -> {
      if (System.nanoTime() - last.nanos() < ALARMS_COUNT.toNanos()) {
        all.addAll(MemberStatusService.alarms(last.memberStatus()));
      }
    });
    long index = sums.last();
    return new ConsistencyCheck(
        index,
        sums.at(index),
        comparedIndex,
        new TreeSet<>(differing),
        sums.miscounts(),
        freeOctets.getAsLong(),
        all);
  }

  @Override
  public void close() {
    rounds.shutdownNow();
  }
}
