package dev.holdfast.chaos.judge.watch;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.WatchMessage;
import dev.holdfast.chaos.history.WatchOpened;
import dev.holdfast.chaos.judge.JudgeResultBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks one stream of a watch, message by message.
public final class WatchedStream {

  public static final String ORDERED = "watches are ordered";
  public static final String UNIQUE = "watches send each change once";
  public static final String RELIABLE = "watches skip no change";
  public static final String ATOMIC = "watches send a revision's changes together";
  public static final String RESUMABLE = "watches resume where they ended";
  public static final String BOOKMARK = "a bookmark comes after all changes up to it";
  public static final String CONTENTS = "watches send what the log holds";

  private final WatchOpened opened;
  private final ChangesByRevision changeIndex;
  private final JudgeResultBuilder resultBuilder;

  /// All changes up to this revision have arrived; unknown during the initial state.
  private long complete;

  private boolean begun;

  /// Whether a node has said that the next changes are gone, and none has sent a message after
  /// that. The client asks each other node once, which may be down, before it reports the error.
  private boolean hasExpired;

  private final List<Endpoint> partly = new ArrayList<>();
  private final List<Endpoint> current = new ArrayList<>();
  private long partlyOf = -1;

  WatchedStream(
      WatchOpened opened, ChangesByRevision changeIndex, JudgeResultBuilder resultBuilder) {
    this.opened = opened;
    this.changeIndex = changeIndex;
    this.resultBuilder = resultBuilder;
    this.begun = opened.afterRevision() >= 0;
    this.complete = opened.afterRevision();
  }

  /// Checks that it continues where `before` ended.
  void follows(WatchedStream before) {
    if (before == null || !before.begun) {
      return;
    }
    hasExpired = begun && before.hasExpired;
    if (opened.afterRevision() > before.complete) {
      requireNothingBetween(before.complete, opened.afterRevision(), RESUMABLE, before.opened);
    } else if (!begun && before.hasExpired) {
      resultBuilder.count("watches begun anew after an error");
    } else if (!begun && !opened.currentFirst()) {
      resultBuilder.found(RESUMABLE, "it starts again without the changes in between", opened);
    } else {
      resultBuilder.count("streams resumed");
    }
  }

  /// Notes that a node has ended it, because the next changes were gone.
  void expire() {
    hasExpired = true;
  }

  void add(WatchMessage message) {
    resultBuilder.count("messages");
    hasExpired = false;
    if (message.current()) {
      current.addAll(message.endpoints());
    } else if (!begun) {
      begin(message);
    } else if (message.isBookmark()) {
      bookmark(message);
    } else {
      change(message);
    }
  }

  /// The first bookmark gives the revision at which a watch without an initial state begins.
  private void begin(WatchMessage message) {
    begun = true;
    if (!message.isBookmark()) {
      resultBuilder.found(BOOKMARK, "a watch from now on begins with a bookmark", opened, message);
    }
    if (opened.currentFirst()) {
      compare(current, changeIndex.stateAt(message.revision()), CONTENTS, message);
    }
    complete = message.revision();
  }

  private void bookmark(WatchMessage message) {
    if (message.revision() < complete) {
      resultBuilder.found(
          ORDERED, "everything up to revision %d had been sent".formatted(complete), message);
      return;
    }
    requireNothingBetween(complete, message.revision(), BOOKMARK, message);
    complete = message.revision();
  }

  private void change(WatchMessage message) {
    resultBuilder.count(WatchJudge.CHANGES, message.endpoints().size());
    if (message.revision() <= complete) {
      resultBuilder.found(
          message.revision() < complete ? ORDERED : UNIQUE,
          "everything up to revision %d had been sent".formatted(complete),
          message);
      return;
    }
    if (partlyOf >= 0 && partlyOf != message.revision()) {
      resultBuilder.found(
          ATOMIC, "the rest of revision %d has to come first".formatted(partlyOf), opened, message);
      partly.clear();
    }
    requireNothingBetween(complete, message.revision() - 1, RELIABLE, message);
    partly.addAll(message.endpoints());
    partlyOf = message.more() ? message.revision() : -1;
    if (!message.more()) {
      compare(partly, changeIndex.at(message.revision()), ATOMIC, message);
      partly.clear();
      complete = message.revision();
    }
  }

  private void requireNothingBetween(long after, long upTo, String rule, Entry seen) {
    for (var left : changeIndex.between(after, upTo).entrySet()) {
      List<Endpoint> expectedChanges = selected(left.getValue());
      if (!expectedChanges.isEmpty()) {
        resultBuilder.found(
            rule,
            "revision %d was left out: %s".formatted(left.getKey(), expectedChanges),
            seen,
            opened);
        return;
      }
    }
  }

  private void compare(
      List<Endpoint> received,
      List<ChangesByRevision.Entry> log,
      String rule,
      WatchMessage message) {
    Set<Endpoint> expectedChanges = new HashSet<>(selected(log));
    Set<String> names = new HashSet<>();
    for (Endpoint endpoint : received) {
      if (!names.add(endpoint.name())) {
        resultBuilder.found(UNIQUE, "%s is sent twice".formatted(endpoint.name()), message);
      } else if (!(message.namesOnly()
          ? expectedChanges.removeIf(it -> it.name().equals(endpoint.name()))
          : expectedChanges.remove(endpoint))) {
        resultBuilder.found(
            CONTENTS,
            "the log has something else at revision %d, or nothing: %s"
                .formatted(message.revision(), expectedChanges),
            message);
      }
    }
    expectedChanges.removeIf(endpoint -> names.contains(endpoint.name()));
    if (!expectedChanges.isEmpty()) {
      resultBuilder.found(
          rule,
          "of revision %d is missing %s".formatted(message.revision(), expectedChanges),
          message);
    }
  }

  private List<Endpoint> selected(List<ChangesByRevision.Entry> entries) {
    return entries.stream()
        .filter(entry -> opened.zone().isEmpty() || opened.zone().equals(entry.zone()))
        .filter(entry -> !opened.editsOnly() || !entry.isRefresh())
        .map(ChangesByRevision.Entry::endpoint)
        .filter(endpoint -> isUnder(endpoint.name()))
        .toList();
  }

  private boolean isUnder(String name) {
    return opened.under().isEmpty()
        || name.equals(opened.under())
        || name.endsWith("." + opened.under());
  }
}
