package dev.holdfast.server.explain;

import dev.holdfast.record.DomainName;
import dev.holdfast.server.explain.FactCollector.Kind;
import dev.holdfast.server.translation.Phrases;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.ChangeCause;
import dev.holdfast.v1.DownBackend;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.LastEdit;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;

/// The last edit and the last failover of one record set before an earlier time, from the journal.
record PastFacts(PastRecords records, Route.Hop hop, FactCollector findings) {

  void add() {
    DomainName owner = hop.owner().owner();
    if (hop.owner().definition().has(hop.type())) {
      records.lastChange(owner, _ -> true, this::addGap).ifPresent(this::addHealth);
    }
    records.lastChange(owner, this::isEdit, this::addGap).ifPresent(this::addEdit);
    if (hop.visit().isOfWildcard()) {
      records
          .lastChange(hop.visit().name(), _ -> true, this::addGap)
          .map(PastRecords.Found::entry)
          .ifPresent(it ->
              findings.fact(
                  Kind.WILDCARD,
                  "Its own records were deleted by %s at %s"
                      .formatted(it.getCaller(), Phrases.time(it.getAt()))));
    }
  }

  private boolean isEdit(PastRecords.Found found) {
    return !isFailOver(found.change())
        && (found.after().isEmpty() || !found.after().isSameAt(hop.type(), found.before()));
  }

  private static boolean isFailOver(JournalChange change) {
    return change.getCause() != ChangeCause.CHANGE_CAUSE_UNSPECIFIED
        && change.getCause() != ChangeCause.CHANGE_CAUSE_UNDO;
  }

  private void addGap(JournalGap gap) {
    findings.fact(Kind.LAST_EDIT, Phrases.gap(gap) + ", so an earlier change may be missing here");
  }

  private void addHealth(PastRecords.Found last) {
    String time = Phrases.time(last.entry().getAt());
    if (isFailOver(last.change())) {
      findings.fact(
          Kind.FAIL_OVER,
          "The name's answer last changed at %s: %s".formatted(time, last.change().getReason()));
    }
    last.change().getDownList().stream()
        .collect(
            Collectors.groupingBy(
                DownBackend::getProblem,
                LinkedHashMap::new,
                Collectors.mapping(DownBackend::getValue, Collectors.toList())))
        .forEach((problem, values) ->
            findings.trouble(
                Kind.CHECK,
                "%s %s down at %s: %s"
                    .formatted(
                        Phrases.list(values), values.size() == 1 ? "was" : "were", time, problem)));
  }

  private void addEdit(PastRecords.Found found) {
    AuditEntry entry = found.entry();
    boolean isOfPlan = entry.getEnactedPlan() > 0;
    GitCommit commit = entry.getCommit();
    LastEdit edit =
        LastEdit.newBuilder()
            .setAt(entry.getAt())
            .setPlan(entry.getEnactedPlan())
            .setCaller(isOfPlan ? entry.getPlanAuthor() : entry.getCaller())
            .setReason(
                isOfPlan && !entry.getPlanReason().isEmpty()
                    ? entry.getPlanReason()
                    : entry.getReason())
            .setCommit(commit.getId())
            .setAuthor(commit.getAuthor())
            .build();
    String origin =
        entry.hasCommit()
            ? Checkout.of(
                    new Commit(
                        commit.getId(), Instant.EPOCH, commit.getAuthor(), commit.getSubject()))
                .on(entry.getBranch())
                .text(false)
            : edit.getReason();
    EditFacts.describe(
        edit, found.change().getCause() == ChangeCause.CHANGE_CAUSE_UNDO, origin, hop, findings);
  }
}
