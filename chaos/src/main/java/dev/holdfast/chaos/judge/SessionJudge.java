package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Checks each session on its own: a linearizable read is never older than what the session has
/// received before, and a read with a minimum revision is never older than that.
public final class SessionJudge {

  private static final String NAME = "sessions";

  static final String MONOTONE = "reads of a session are monotone";
  static final String MIN_REVISION = "a read is of the revision it asks for, or later";

  /// The count of reads that were checked.
  public static final String READS = "reads";

  private SessionJudge() {}

  /// An operation that showed a revision to a session.
  private record Saw(Entry entry, Span span, long revision) {}

  public static JudgeResult judge(History history) {
    JudgeResultBuilder resultBuilder = new JudgeResultBuilder();
    Map<String, List<Saw>> sessions = new LinkedHashMap<>();
    for (Entry entry : history.entries()) {
      switch (entry) {
        case Read read when read.result() instanceof Read.View view ->
            add(sessions, read.session(), new Saw(read, read.span(), view.revision()));
        case Change change when change.outcome() instanceof Outcome.Acknowledged reported ->
            add(sessions, change.session(), new Saw(change, change.span(), reported.revision()));
        default -> {}
      }
    }
    sessions.values().forEach(session -> judge(session, resultBuilder));
    resultBuilder.count("sessions", sessions.size());
    return resultBuilder.judgeResult(NAME);
  }

  private static void add(Map<String, List<Saw>> sessions, String session, Saw saw) {
    sessions.computeIfAbsent(session, _ -> new ArrayList<>()).add(saw);
  }

  private static void judge(List<Saw> session, JudgeResultBuilder resultBuilder) {
    List<Saw> over = new ArrayList<>(session);
    over.sort(Comparator.comparing(saw -> saw.span().returned()));
    session.sort(Comparator.comparing(saw -> saw.span().invoked()));
    int next = 0;
    Saw newest = null;
    for (Saw now : session) {
      for (; next < over.size() && over.get(next).span().isBefore(now.span()); next++) {
        Saw earlier = over.get(next);
        newest = newest == null || earlier.revision() > newest.revision() ? earlier : newest;
      }
      if (now.entry() instanceof Read read) {
        judge(read, now.revision(), newest, resultBuilder);
      }
    }
  }

  private static void judge(
      Read read, long revision, Saw newest, JudgeResultBuilder resultBuilder) {
    resultBuilder.count(READS);
    if (revision < read.minRevision()) {
      resultBuilder.found(
          MIN_REVISION, "%d instead of %d".formatted(revision, read.minRevision()), read);
    }
    if (read.consistency() == Read.Consistency.LINEARIZABLE
        && newest != null
        && revision < newest.revision()) {
      resultBuilder.found(
          MONOTONE,
          "it had received revision %d, and reads %d".formatted(newest.revision(), revision),
          newest.entry(),
          read);
    }
  }
}
