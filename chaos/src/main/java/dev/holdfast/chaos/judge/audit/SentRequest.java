package dev.holdfast.chaos.judge.audit;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Refusal;
import dev.holdfast.chaos.history.SentChange;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.v1.AuditEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// All attempts of one change, with the best knowledge that any of their clients has of it.
///
/// @param sent each attempt. Several clients may send one request id
/// @param decided an attempt that got the store's result
/// @param mayHaveHappened false if every attempt is known to have ended before the Raft log
record SentRequest(List<SentChange> sent, Optional<Change> decided, boolean mayHaveHappened) {

  /// The calls that have an entry whenever the store accepts them.
  private static final Set<String> AUDITED =
      Set.of(
          "CreateZone",
          "ImportZone",
          "DeleteZone",
          "OpenPlan",
          "SealPlan",
          "AbandonPlan",
          "CleanUp");

  /// The calls that have an entry even if the store refuses them.
  private static final Set<String> ALWAYS_AUDITED =
      Set.of("PutRecordSets", "DeleteRecordSets", "Transact", "RollBack");

  /// The refusals that say nothing about the first request with their id.
  private static final Set<String> OF_REQUEST_IDS =
      Set.of(Rule.REQUEST_ID_REUSED, Rule.REQUEST_FORGOTTEN);

  static List<SentRequest> allIn(History history) {
    Map<String, List<Change>> results =
        history.all(Change.class).stream().collect(Collectors.groupingBy(Change::request));
    Map<String, List<SentChange>> byId = new LinkedHashMap<>();
    List<SentRequest> requests = new ArrayList<>();
    for (SentChange sent : history.all(SentChange.class)) {
      if (sent.request().isEmpty()) {
        requests.add(new SentRequest(List.of(sent), Optional.empty(), true));
      } else {
        byId.computeIfAbsent(sent.request(), _ -> new ArrayList<>()).add(sent);
      }
    }
    byId.forEach((id, sent) -> {
      List<Change> ended = results.getOrDefault(id, List.of());
      requests.add(
          new SentRequest(
              sent,
              ended.stream().filter(SentRequest::isDecided).findFirst(),
              ended.size() < sent.size()
                  || !ended.stream().allMatch(it -> it.outcome() instanceof Outcome.TurnedAway)));
    });
    return requests;
  }

  private static boolean isDecided(Change change) {
    return switch (change.outcome()) {
      case Outcome.Acknowledged it -> it.at().isKnown() || it.repeat();
      case Outcome.Refused it ->
          (it.at().isKnown() || it.repeat())
              && it.refusals().stream().map(Refusal::rule).noneMatch(OF_REQUEST_IDS::contains);
      case Outcome.Unknown _, Outcome.TurnedAway _ -> false;
    };
  }

  /// The name of its command in the audit log.
  String command() {
    String call = sent.getFirst().call();
    return call.equals("UpdateBackends") ? "ReportBackends" : call;
  }

  /// The store's revision after a decided request.
  long revision() {
    Outcome outcome = decided.orElseThrow().outcome();
    return outcome instanceof Outcome.Acknowledged it
        ? it.revision()
        : ((Outcome.Refused) outcome).revision();
  }

  boolean isAccepted() {
    return decided.orElseThrow().outcome() instanceof Outcome.Acknowledged;
  }

  /// The routine of planners and enactors has no entry, unless it changes a name.
  boolean needsEntry() {
    return ALWAYS_AUDITED.contains(command())
        || (decided.orElseThrow().outcome() instanceof Outcome.Acknowledged it
            && (AUDITED.contains(command()) || it.figures().containsKey("enacted_count")));
  }

  /// Whether the entry names the principal and the reason of an attempt. The store adds the commit
  /// to the reason of an enactment.
  boolean isAuthorOf(AuditEntry entry) {
    return sent.stream()
        .anyMatch(it ->
            it.principal().equals(entry.getCaller())
                && (entry.getEnactedPlan() == 0
                    ? entry.getReason().equals(it.reason())
                    : entry.getReason().contains(it.reason())));
  }

  @Override
  public String toString() {
    return "%s, with the reason '%s'"
        .formatted(decided.map(Object::toString).orElse(command()), sent.getFirst().reason());
  }
}
