package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Position;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.judge.log.CommittedLog;
import dev.holdfast.chaos.judge.log.Replay;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Replays the committed log on the protocol and compares each response with the result at its
/// position in the log. Time is linear in the history and the log, apart from sorting.
///
/// A change whose outcome is unknown to its client was applied if its request id is in the log. The
/// response to a repeat has no position, and is compared with the first result of its id.
public final class LogJudge implements Replay.Audience {

  private static final String NAME = "log witness";

  static final String RESPONSE = "responses are the protocol's";
  static final String DURABLE = "acknowledged changes are in the log";
  static final String NOT_DONE = "rejected changes are not in the log";
  static final String READ = "reads match the revision they name";
  static final String MIN_REVISION = "reads are not older than their minimum revision";

  private static final String ACKNOWLEDGED = "changes acknowledged";
  private static final String LINEARIZABLE_READS = "linearizable reads";
  private static final String COMMANDS = "commands in the log";

  /// The counts of what was compared with the log.
  public static final List<String> COMPARED = List.of(ACKNOWLEDGED, LINEARIZABLE_READS, COMMANDS);

  private final JudgeResultBuilder resultBuilder = new JudgeResultBuilder();
  private final Map<Position, List<Change>> answered = new HashMap<>();
  private final Map<String, List<Change>> repeats = new HashMap<>();
  private final Map<Long, List<Read>> reads = new HashMap<>();
  private final Map<String, Position> positions = new HashMap<>();

  private LogJudge() {}

  public static JudgeResult judge(History history, CommittedLog log) {
    return new LogJudge().judgeResult(history, log);
  }

  private JudgeResult judgeResult(History history, CommittedLog log) {
    log.disagreements()
        .forEach(it -> resultBuilder.found(it.rule(), it.what(), it.window().toArray()));
    List<Change> changes = history.all(Change.class);
    List<Read> allReads = history.all(Read.class);
    changes.forEach(this::expect);
    allReads.forEach(this::expect);
    Replay.of(log, this);
    answered.values().forEach(left -> left.forEach(this::notInTheLog));
    repeats.values().forEach(left -> left.forEach(this::notInTheLog));
    reads.values().forEach(left -> left.forEach(this::notInTheLog));
    settle(changes);
    RealTimeOrder.judge(changes, allReads, positions, resultBuilder);
    resultBuilder.count("log entries", log.entries().size());
    return resultBuilder.judgeResult(NAME);
  }

  private void expect(Change change) {
    switch (change.outcome()) {
      case Outcome.Acknowledged reported -> {
        resultBuilder.count(ACKNOWLEDGED);
        expect(change, reported.at(), reported.repeat(), "acknowledged without the log");
      }
      case Outcome.Refused reported -> {
        resultBuilder.count("changes refused");
        expect(change, reported.at(), reported.repeat(), "refused without the log");
      }
      case Outcome.Unknown _ -> resultBuilder.count("changes of unknown outcome");
      case Outcome.TurnedAway _ -> resultBuilder.count("changes turned away");
    }
  }

  private void expect(Change change, Position at, boolean isRepeat, String countWithoutLog) {
    if (at.isKnown()) {
      answered.computeIfAbsent(at, _ -> new ArrayList<>()).add(change);
    } else if (isRepeat) {
      resultBuilder.count("repeats answered without a log entry");
      repeats.computeIfAbsent(change.request(), _ -> new ArrayList<>()).add(change);
    } else {
      resultBuilder.count(countWithoutLog);
    }
  }

  private void expect(Read read) {
    if (read.result() instanceof Read.View view) {
      resultBuilder.count(
          read.consistency() == Read.Consistency.LOCAL ? "local reads" : LINEARIZABLE_READS);
      reads.computeIfAbsent(view.index(), _ -> new ArrayList<>()).add(read);
      if (view.revision() < read.minRevision()) {
        resultBuilder.found(
            MIN_REVISION,
            "revision %d was asked for and %d was read"
                .formatted(read.minRevision(), view.revision()),
            read);
      }
    } else {
      resultBuilder.count("reads without an answer");
    }
  }

  @Override
  public void carriedOut(Position at, Request request, State before, Step step) {
    resultBuilder.count(COMMANDS);
    request.key().ifPresent(key -> positions.putIfAbsent(key.id(), at));
    List<Change> reported = answered.remove(at);
    if (reported != null) {
      reported.forEach(change -> compare(change, at, request, step.reply()));
    }
    request.key().map(key -> repeats.remove(key.id())).stream()
        .flatMap(List::stream)
        .forEach(change -> compare(change, at, request, step.reply().repeated()));
  }

  private void compare(Change change, Position at, Request request, Reply reply) {
    Response expectedResponse = Response.of(request, reply);
    Response given = Response.of(change);
    expectedResponse
        .differenceTo(given)
        .ifPresent(difference ->
            resultBuilder.found(
                RESPONSE,
                "at log position %s the protocol says %s".formatted(at, difference),
                change,
                "log position %s: %s of %s %s -> %s"
                    .formatted(
                        at,
                        expectedResponse.call(),
                        request.caller(),
                        expectedResponse.request(),
                        reply.outcome())));
  }

  @Override
  public void reached(long index, State state) {
    List<Read> here = reads.remove(index);
    if (here != null) {
      here.forEach(read -> compare(read, (Read.View) read.result(), state));
    }
  }

  private void compare(Read read, Read.View view, State state) {
    if (view.revision() != state.revision()) {
      resultBuilder.found(
          READ,
          "after log index %d the revision is %d, and the read says %d"
              .formatted(view.index(), state.revision(), view.revision()),
          read);
      return;
    }
    for (Endpoint reported : view.endpoints()) {
      Endpoint expectedResponse = HistoryText.read(state, reported.name());
      if (!expectedResponse.equals(reported)) {
        resultBuilder.found(
            READ, "revision %d holds %s".formatted(state.revision(), expectedResponse), read);
        return;
      }
    }
  }

  private void notInTheLog(Change change) {
    resultBuilder.found(
        DURABLE, "the log of the majority has no command where this was decided", change);
  }

  private void notInTheLog(Read read) {
    resultBuilder.found(
        DURABLE, "the log of the majority does not reach where this was read", read);
  }

  /// Finds the result of changes without an answer.
  private void settle(List<Change> changes) {
    Set<String> mayBeThere = new HashSet<>();
    for (Change change : changes) {
      if (!(change.outcome() instanceof Outcome.TurnedAway)) {
        mayBeThere.add(change.request());
      }
      if (change.outcome() instanceof Outcome.Unknown) {
        resultBuilder.count(
            positions.containsKey(change.request())
                ? "unknown outcomes that happened"
                : "unknown outcomes that did not happen");
      }
    }
    for (Change change : changes) {
      Position at = positions.get(change.request());
      if (at != null && !mayBeThere.contains(change.request())) {
        resultBuilder.found(NOT_DONE, "it is in the log at %s".formatted(at), change);
      }
    }
  }
}
