package dev.holdfast.chaos.judge.watch;

import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.History;
import dev.holdfast.chaos.history.WatchExpired;
import dev.holdfast.chaos.history.WatchMessage;
import dev.holdfast.chaos.history.WatchOpened;
import dev.holdfast.chaos.judge.JudgeResult;
import dev.holdfast.chaos.judge.JudgeResultBuilder;
import dev.holdfast.chaos.judge.log.CommittedLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Compares watches with the log, by the six guarantees of etcd's watches: they are *ordered* by
/// revision; *unique*, with each change once; *reliable*, without gaps; *atomic*, with all changes
/// of a revision together; *resumable*, so that a stream continues where the last one ended; and
/// *bookmarkable*, so that a bookmark confirms all changes up to its revision.
///
/// The streams of one session are one watch. The recorder may have seen a message that the client
/// lost when its stream broke. So a stream may repeat changes of the last one, but may not skip
/// any. A client may begin anew only after a node has told it that the changes are gone.
public final class WatchJudge {

  private static final String NAME = "watches";

  /// The count of changes that were compared with the log.
  public static final String CHANGES = "changes received";

  private WatchJudge() {}

  public static JudgeResult judge(History history, CommittedLog log) {
    JudgeResultBuilder resultBuilder = new JudgeResultBuilder();
    Map<String, List<Entry>> sessions = new LinkedHashMap<>();
    for (Entry entry : history.entries()) {
      switch (entry) {
        case WatchOpened opened -> of(sessions, opened.session()).add(opened);
        case WatchMessage message -> of(sessions, message.session()).add(message);
        case WatchExpired expired -> of(sessions, expired.session()).add(expired);
        default -> {}
      }
    }
    ChangesByRevision changeIndex =
        ChangesByRevision.of(
            log,
            history.all(WatchMessage.class).stream()
                .filter(WatchMessage::current)
                .map(WatchMessage::revision)
                .collect(Collectors.toSet()));
    sessions.values().forEach(session -> judge(session, changeIndex, resultBuilder));
    resultBuilder.count("watches", sessions.size());
    return resultBuilder.judgeResult(NAME);
  }

  private static List<Entry> of(Map<String, List<Entry>> sessions, String session) {
    return sessions.computeIfAbsent(session, _ -> new ArrayList<>());
  }

  /// Messages of an ended stream may be recorded after the next one has begun.
  private static void judge(
      List<Entry> session, ChangesByRevision changeIndex, JudgeResultBuilder resultBuilder) {
    WatchedStream before = null;
    for (WatchOpened opened : kind(session, WatchOpened.class)) {
      WatchedStream stream = new WatchedStream(opened, changeIndex, resultBuilder);
      stream.follows(before);
      kind(session, WatchMessage.class).stream()
          .filter(message -> message.stream() == opened.stream())
          .forEach(stream::add);
      if (kind(session, WatchExpired.class).stream()
          .anyMatch(it -> it.stream() == opened.stream())) {
        stream.expire();
      }
      before = stream;
      resultBuilder.count("streams");
    }
  }

  private static <E extends Entry> List<E> kind(List<Entry> entries, Class<E> kind) {
    return entries.stream().filter(kind::isInstance).map(kind::cast).toList();
  }
}
