package dev.holdfast.chaos.judge.audit;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Read;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.chaos.judge.HistoryText;
import dev.holdfast.chaos.judge.JudgeResult;
import dev.holdfast.chaos.judge.JudgeResultBuilder;
import dev.holdfast.protocol.state.State;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.zone.Zone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Judges the promise "Traceable": the audit log shows who changed what and why, and marks any gap.
///
/// A client knows the revision at which the store decided its request. So the judge looks for an
/// entry of that revision with the client's principal, command, reason and result. Any other entry
/// of a recorded client must belong to a request whose result is unknown. Finally the judge plays
/// the changes of all entries in their order, and compares the records that this gives with those
/// that clients have put and read.
///
/// A marked gap excuses what may have happened within its revisions, and nothing else.
public final class AuditJudge {

  public static final String COMPLETE = "every change has its entry";
  public static final String GENUINE = "every entry has its request";
  public static final String GAPS = "missing entries are marked as a gap";
  public static final String RECORDS = "entries show the records that clients wrote and read";

  private static final String REQUESTS = "requests found in the audit log";
  private static final String WITH_REASON = "reasons compared";
  private static final String SEEN = "records compared";

  /// The counts that show that the judge had something to judge.
  public static final List<String> COMPARED = List.of(REQUESTS, WITH_REASON, SEEN);

  private record Decision(long revision, String command, boolean isAccepted) {}

  private record Revisions(long first, long last) {}

  private final JudgeResultBuilder result;
  private final ServedLog log;

  /// The revisions that the requests in a marked gap may have.
  private final List<Revisions> inGaps = new ArrayList<>();

  /// The revisions at which any name may have changed, in a gap or in an entry without its changes.
  private final NavigableSet<Long> unknownChanges = new TreeSet<>();

  /// The record sets of each name from each revision on, according to the audit log.
  private final Map<String, NavigableMap<Long, Map<String, String>>> records = new HashMap<>();

  private AuditJudge(JudgeResultBuilder result, ServedLog log) {
    this.result = result;
    this.log = log;
  }

  /// @param logs read after all clients have stopped
  public static JudgeResult judge(History history, List<ServedLog> logs) {
    return judge(history, logs, State.EMPTY);
  }

  /// @param logs the entries that follow those of `start`
  /// @param start the state before the first operation of the history
  public static JudgeResult judge(History history, List<ServedLog> logs, State start) {
    JudgeResultBuilder result = new JudgeResultBuilder();
    List<SentRequest> requests = SentRequest.allIn(history);
    for (ServedLog log : logs) {
      AuditJudge judge = new AuditJudge(result, log);
      judge.play(start);
      judge.match(requests);
      history.all(Read.class).forEach(judge::compare);
    }
    return result.judgeResult("audit log");
  }

  private void play(State start) {
    long sequence = start.audit().last();
    long revision = start.revision();
    for (Zone zone : start.zones().all()) {
      zone.endpoints()
          .forEach((owner, endpoint) ->
              records
                  .computeIfAbsent(owner.toString(), _ -> new TreeMap<>())
                  .put(start.revision(), HistoryText.endpoint(owner, endpoint.live()).sets()));
    }
    for (AuditEntry entry : log.entries()) {
      skip(sequence, entry.getSequence(), new Revisions(revision, entry.getRevision()));
      apply(entry);
      sequence = entry.getSequence();
      revision = entry.getRevision();
    }
    skip(sequence, log.newest() + 1, new Revisions(revision, Long.MAX_VALUE));
    result.count("entries", log.entries().size());
  }

  /// Judges the entries that are missing between two sequences.
  private void skip(long last, long next, Revisions revisions) {
    if (next == last + 1) {
      return;
    }
    long marked = last;
    for (JournalGap gap : log.gaps()) {
      if (gap.getFirstSequence() == marked + 1) {
        marked = gap.getLastSequence();
      }
    }
    if (next <= last || marked + 1 != next) {
      result.found(GAPS, "at node %s, entry %d follows entry %d".formatted(log.node(), next, last));
      return;
    }
    result.count("entries in marked gaps", next - last - 1);
    inGaps.add(revisions);
    unknownChanges.add(revisions.first() + 1);
    unknownChanges.add(revisions.last());
  }

  private void apply(AuditEntry entry) {
    if (entry.getChangesUnknown() || entry.getNamesLeftOut()) {
      result.count("entries without their changes");
      unknownChanges.add(entry.getRevision());
      return;
    }
    for (JournalChange change : entry.getChangesList()) {
      for (String name : change.getNamesList()) {
        Map<String, String> before = Endpoint.sets(change.getBefore().getRecordSetsList());
        expect(name, entry.getRevision() - 1, before::equals, text(entry) + ", before: " + before);
        records
            .computeIfAbsent(name, _ -> new TreeMap<>())
            .put(entry.getRevision(), Endpoint.sets(change.getAfter().getRecordSetsList()));
      }
    }
  }

  private void match(List<SentRequest> requests) {
    // The nodes, and some helpers of a run, send commands that nobody records.
    Set<String> principals = new HashSet<>();
    Set<String> commands = new HashSet<>();
    Map<Decision, List<SentRequest>> decided = new LinkedHashMap<>();
    List<SentRequest> undecided = new ArrayList<>();
    for (SentRequest request : requests) {
      request.sent().forEach(it -> principals.add(it.principal()));
      commands.add(request.command());
      if (request.decided().isPresent()) {
        Decision key = new Decision(request.revision(), request.command(), request.isAccepted());
        // An entry goes first to a request that must have one.
        List<SentRequest> alike = decided.computeIfAbsent(key, _ -> new ArrayList<>());
        alike.add(request.needsEntry() ? 0 : alike.size(), request);
      } else if (request.mayHaveHappened()) {
        undecided.add(request);
      }
    }
    for (AuditEntry entry : log.entries()) {
      Decision key = new Decision(entry.getRevision(), entry.getCommand(), entry.getAccepted());
      Optional<SentRequest> request = take(decided.getOrDefault(key, new ArrayList<>()), entry);
      if (request.isPresent()) {
        compare(request.get(), entry);
      } else if (take(undecided, entry).isPresent()) {
        result.count("entries of requests without a recorded result");
      } else if (principals.contains(entry.getCaller()) && commands.contains(entry.getCommand())) {
        result.found(
            GENUINE,
            "node %s has an entry that no request fits".formatted(log.node()),
            text(entry));
      }
    }
    decided.values().stream()
        .flatMap(List::stream)
        .filter(it -> it.needsEntry() && !isInGap(it.revision()))
        .forEach(it ->
            result.found(
                COMPLETE,
                "node %s has no entry with the principal, reason and result of a request"
                    .formatted(log.node()),
                it));
  }

  private static Optional<SentRequest> take(List<SentRequest> requests, AuditEntry entry) {
    for (int i = 0; i < requests.size(); i++) {
      SentRequest request = requests.get(i);
      if (request.command().equals(entry.getCommand()) && request.isAuthorOf(entry)) {
        return Optional.of(requests.remove(i));
      }
    }
    return Optional.empty();
  }

  private boolean isInGap(long revision) {
    return inGaps.stream().anyMatch(it -> it.first() <= revision && revision <= it.last());
  }

  private void compare(SentRequest request, AuditEntry entry) {
    result.count(REQUESTS);
    if (!request.sent().getFirst().reason().isEmpty()) {
      result.count(WITH_REASON);
    }
    for (RequestedChange change : request.decided().orElseThrow().requestedChanges()) {
      if (request.isAccepted() && change instanceof RequestedChange.Put put) {
        expect(
            put.name(),
            entry.getRevision(),
            sets -> put.set().equals(sets.get(put.type())),
            request);
      }
    }
  }

  private void compare(Read read) {
    if (read.result() instanceof Read.View view) {
      view.endpoints().forEach(it -> expect(it.name(), view.revision(), it.sets()::equals, read));
    }
  }

  /// @param witness the operation that has seen the records
  private void expect(
      String name, long revision, Predicate<Map<String, String>> fits, Object witness) {
    Map.Entry<Long, Map<String, String>> last =
        Optional.ofNullable(records.get(name))
            .map(changes -> changes.floorEntry(revision))
            .orElse(Map.entry(0L, Map.of()));
    if (!unknownChanges.subSet(last.getKey(), false, revision, true).isEmpty()) {
      return;
    }
    result.count(SEEN);
    if (!fits.test(last.getValue())) {
      result.found(
          RECORDS,
          "by the audit log of node %s, %s has %s at revision %d"
              .formatted(log.node(), name, last.getValue(), revision),
          witness);
    }
  }

  private static String text(AuditEntry entry) {
    return "entry %d at revision %d: %s by %s with the reason '%s', %s"
        .formatted(
            entry.getSequence(),
            entry.getRevision(),
            entry.getCommand(),
            entry.getCaller(),
            entry.getReason(),
            entry.getResult());
  }
}
