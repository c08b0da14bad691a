package dev.holdfast.chaos.region;

import dev.holdfast.chaos.answer.Answer;
import dev.holdfast.chaos.answer.AnswerJudge;
import dev.holdfast.chaos.answer.Observation;
import dev.holdfast.chaos.answer.Question;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks the answers of all nodes when they arrive, and keeps those that must not be.
///
/// Health checks may find a working backend down, for instance on a busy machine. The addresses of
/// its pool then resemble another state, so such pools are excluded from the result.
final class AnswerChecks {

  /// What a node answers until it is up to date; resolvers ask another one then.
  private static final Answer NOT_YET = new Answer.Unexpected("SERVFAIL");

  private static final int MAX_FAULTS = 100_000;

  private record QueryKey(String node, Question question) {}

  private record Fault(Observation before, Observation seen) {}

  /// @param answers that arrived, right or wrong
  /// @param empty without an address
  /// @param backward with an older version than the same node gave before
  /// @param unexpected of no version, or of several
  /// @param faults the wrong ones as text
  record Result(long answers, long empty, long backward, long unexpected, List<String> faults) {}

  private final AnswerJudge judge = new AnswerJudge();
  private final Map<QueryKey, Observation> latest = new HashMap<>();
  private final List<Fault> faults = new ArrayList<>();

  synchronized void add(Observation seen) {
    if (seen.answer().equals(NOT_YET)) {
      return;
    }
    QueryKey queryKey = new QueryKey(seen.node(), seen.question());
    if (!judge.weigh(seen) && faults.size() < MAX_FAULTS) {
      faults.add(new Fault(latest.getOrDefault(queryKey, seen), seen));
    }
    if (!(seen.answer() instanceof Answer.Silence)) {
      latest.put(queryKey, seen);
    }
  }

  /// Whether every node has answered.
  synchronized boolean haveAllAnswered() {
    return judge.tally().fewestOfANode() > 0;
  }

  /// The names with addresses of no version, or of several.
  synchronized Set<String> unexpected() {
    return faults.stream()
        .filter(fault -> kind(fault) == Kind.UNEXPECTED)
        .map(fault -> name(fault.seen()))
        .collect(Collectors.toSet());
  }

  /// @param disturbed names whose answers may be in any order, but not empty
  synchronized Result result(Set<String> disturbed) {
    List<Fault> wrong =
        faults.stream()
            .filter(fault -> kind(fault) == Kind.EMPTY || !disturbed.contains(name(fault.seen())))
            .toList();
    return new Result(
        judge.tally().answers(),
        count(wrong, Kind.EMPTY),
        count(wrong, Kind.BACKWARD),
        count(wrong, Kind.UNEXPECTED),
        wrong.stream()
            .map(fault -> "%s, after %s".formatted(text(fault.seen()), text(fault.before())))
            .toList());
  }

  private static long count(List<Fault> wrong, Kind kind) {
    return wrong.stream().filter(fault -> kind(fault) == kind).count();
  }

  private enum Kind {
    EMPTY,
    BACKWARD,
    UNEXPECTED
  }

  private static Kind kind(Fault fault) {
    return switch (fault.seen().answer()) {
      case Answer.Empty _, Answer.NoSuchName _ -> Kind.EMPTY;
      case Answer.Addresses _ -> Kind.BACKWARD;
      case Answer.Unexpected _, Answer.Silence _ -> Kind.UNEXPECTED;
    };
  }

  private static String name(Observation seen) {
    return seen.question().name();
  }

  private static String text(Observation seen) {
    String answer =
        switch (seen.answer()) {
          case Answer.Addresses(long version) -> "version " + version;
          case Answer.Empty() -> "no address";
          case Answer.NoSuchName() -> "NXDOMAIN";
          case Answer.Unexpected(String what) -> what;
          case Answer.Silence() -> "no answer";
        };
    return String.format(
        Locale.ROOT,
        "%s at node %s: %s (%.3f s)",
        name(seen),
        seen.node(),
        answer,
        seen.at().toNanos() / 1e9);
  }
}
