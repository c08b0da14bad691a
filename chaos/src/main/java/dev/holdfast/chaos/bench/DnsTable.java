package dev.holdfast.chaos.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The figures of a [DnsComparison]: medians over the rounds, compared with the goals.
public final class DnsTable {

  private static final double TCP_GOAL = 1.0;
  private static final double START_GOAL = 0.5;
  private static final double THREADS_GOAL = 1.8;
  private static final double SIGNED_GOAL = 0.8;
  private static final double FIRST_ANSWERS_GOAL = 10_000;
  private static final double LATENCY_GOAL_MILLIS = 5;

  private final List<Figures> own = new ArrayList<>();
  private final Map<NameServer, List<Figures>> peers = new EnumMap<>(NameServer.class);
  private final List<Double> threads = new ArrayList<>();
  private final List<Double> ofUnsigned = new ArrayList<>();
  private final List<Double> firstWithOne = new ArrayList<>();
  private final List<Double> firstWithTwo = new ArrayList<>();
  private final StringBuilder further = new StringBuilder();
  private final boolean tcp;
  private boolean allMet = true;

  DnsTable(boolean tcp) {
    this.tcp = tcp;
  }

  /// @param micros processor time of a query
  record Figures(double perSecond, double micros) {}

  void add(Figures figures) {
    own.add(figures);
  }

  void add(NameServer peer, Figures figures) {
    peers.computeIfAbsent(peer, _ -> new ArrayList<>()).add(figures);
  }

  void afterStart(double perSecond) {
    double ratio = perSecond / rate(own);
    further.append(
        String.format(
            Locale.ROOT,
            "First 5 s after a start: %.0f /s, %.2f of the median (goal: %.1f, %s)%n",
            perSecond,
            ratio,
            START_GOAL,
            verdict(ratio >= START_GOAL)));
  }

  /// Adds a round in which one thread and two threads of the node had work.
  ///
  /// The client needs a processor too, so on two processors the rate shows less than the processor
  /// time of a query.
  void addThreads(double microsOfOne, double microsOfTwo) {
    threads.add(2 * microsOfOne / microsOfTwo);
  }

  void whileEnacting(QueryLoad.Result before, QueryLoad.Result result) {
    double ratio = median(threads);
    further.append(
        String.format(
            Locale.ROOT,
            "Two threads: %.2f times one, by processor time (goal: %.1f, %s)%n",
            ratio,
            THREADS_GOAL,
            verdict(ratio >= THREADS_GOAL)));
    double millis = result.nanos().getValueAtPercentile(99) / 1e6;
    further.append(
        String.format(
            Locale.ROOT,
            "While a plan is enacted: 99th percentile %.2f ms (before: %.2f ms), longest %.1f ms,"
                + " %d of %d queries lost (goal: below %.0f ms and none lost, %s)%n",
            millis,
            before.nanos().getValueAtPercentile(99) / 1e6,
            result.nanos().getMaxValue() / 1e6,
            result.lost(),
            result.answered() + result.lost(),
            LATENCY_GOAL_MILLIS,
            verdict(millis < LATENCY_GOAL_MILLIS && result.lost() == 0)));
  }

  /// The rate of the same queries without the DO bit, in the last round.
  void addUnsigned(double perSecond) {
    ofUnsigned.add(own.getLast().perSecond() / perSecond);
  }

  /// The times in which all names were answered after a plan, on one processor and on two.
  void addFirstAnswers(int names, Duration withOne, Duration withTwo) {
    firstWithOne.add(names * 1e9 / withOne.toNanos());
    firstWithTwo.add(names * 1e9 / withTwo.toNanos());
  }

  private String signed() {
    return ofUnsigned.isEmpty()
        ? ""
        : String.format(
            Locale.ROOT,
            "Signed answers: %.2f of the rate of unsigned ones (goal: %.1f, %s)%n"
                + "First answers after a plan, each with a new signature: %.0f /s on one processor,"
                + " %.0f /s on two with the client (goal: %.0f, %s)%n",
            median(ofUnsigned),
            SIGNED_GOAL,
            verdict(median(ofUnsigned) >= SIGNED_GOAL),
            median(firstWithOne),
            median(firstWithTwo),
            FIRST_ANSWERS_GOAL,
            verdict(median(firstWithTwo) >= FIRST_ANSWERS_GOAL));
  }

  private String verdict(boolean met) {
    allMet &= met;
    return met ? "reached" : "missed";
  }

  /// Whether every goal was reached; known after [#markdown].
  public boolean allMet() {
    return allMet;
  }

  /// A Markdown table and two lines.
  public String markdown() {
    StringBuilder text = new StringBuilder();
    text.append("| server | queries/s | processor time | Holdfast is | of rounds | goal | |\n");
    text.append("|---|--:|--:|--:|--:|--:|---|\n");
    text.append(
        String.format(
            Locale.ROOT, "| holdfast | %.0f | %.2f µs | | | | |%n", rate(own), micros(own)));
    peers.forEach((peer, figures) -> text.append(row(peer, figures)));
    return text.append('\n').append(further).append(signed()).toString();
  }

  private String row(NameServer peer, List<Figures> figures) {
    double goal = tcp ? TCP_GOAL : peer.goal();
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < figures.size(); round++) {
      ratios.add(own.get(round).perSecond() / figures.get(round).perSecond());
    }
    return String.format(
        Locale.ROOT,
        "| %s | %.0f | %.2f µs | %.2f times as fast | %.2f to %.2f | %.1f | %s |%n",
        peer,
        rate(figures),
        micros(figures),
        median(ratios),
        ratios.stream().min(Double::compare).orElseThrow(),
        ratios.stream().max(Double::compare).orElseThrow(),
        goal,
        verdict(median(ratios) >= goal));
  }

  private static double rate(List<Figures> figures) {
    return median(figures.stream().map(Figures::perSecond).toList());
  }

  private static double micros(List<Figures> figures) {
    return median(figures.stream().map(Figures::micros).toList());
  }

  private static double median(List<Double> figures) {
    List<Double> sorted = figures.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }
}
