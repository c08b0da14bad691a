package dev.holdfast.chaos.judge;

import static dev.holdfast.chaos.judge.Entries.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.WatchExpired;
import dev.holdfast.chaos.history.WatchMessage;
import dev.holdfast.chaos.history.WatchOpened;
import dev.holdfast.chaos.judge.watch.WatchedStream;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Watches of a store whose revisions 2, 3 and 4 change one name, two names and one name.
class WatchJudgeTest {

  private static final String OTHER = "n1." + ModelStore.ZONE;
  private static final ModelStore STORE = new ModelStore();
  private static final Endpoint FIRST = endpoint(NAME, 2, "192.0.2.1");
  private static final Endpoint SECOND = endpoint(NAME, 3, "192.0.2.2");
  private static final Endpoint BESIDE = endpoint(OTHER, 3, "192.0.2.2");
  private static final Endpoint THIRD = endpoint(NAME, 4, "192.0.2.3");

  @BeforeAll
  static void fill() {
    put("p1", "192.0.2.1", NAME);
    put("p2", "192.0.2.2", NAME, OTHER);
    put("p3", "192.0.2.3", NAME);
  }

  private static void put(String id, String address, String... names) {
    STORE.apply(
        ModelStore.request(
            id,
            new Command.PutRecordSets(
                Stream.of(names)
                    .map(name -> new Command.Put(DomainName.of(name), ModelStore.set("A", address)))
                    .toList(),
                List.of(),
                List.of())));
  }

  /// Generations equal revisions in this store.
  private static Endpoint endpoint(String name, long revision, String address) {
    return new Endpoint(name, revision, revision, new TreeMap<>(Map.of("A", "60 " + address)));
  }

  private static WatchOpened opened(int stream, long after) {
    return new WatchOpened("w", stream, Duration.ofMillis(1), after, false, "", "", false);
  }

  private static WatchMessage message(int stream, long revision, Endpoint... endpoints) {
    return new WatchMessage(
        "w", stream, Duration.ofMillis(1), revision, false, false, false, List.of(endpoints));
  }

  private static WatchMessage more(int stream, long revision, Endpoint... endpoints) {
    return new WatchMessage(
        "w", stream, Duration.ofMillis(1), revision, false, true, false, List.of(endpoints));
  }

  private static List<String> found(Entry... entries) {
    return new Run(List.of(entries), STORE.logs())
        .watches().violations().stream().map(RuleViolation::rule).toList();
  }

  @Test
  void acceptsACompleteWatch() {
    assertThat(
            found(
                opened(1, 1),
                message(1, 1),
                message(1, 2, FIRST),
                more(1, 3, SECOND),
                message(1, 3, BESIDE),
                message(1, 3),
                message(1, 4, THIRD)))
        .isEmpty();
  }

  @Test
  void aWatchOfOneNameReceivesOnlyItsChanges() {
    WatchOpened one =
        new WatchOpened("w", 1, Duration.ZERO, 1, false, ModelStore.ZONE, OTHER, false);

    assertThat(found(one, message(1, 3, BESIDE), message(1, 4))).isEmpty();
    assertThat(found(one, message(1, 4))).containsExactly(WatchedStream.BOOKMARK);
    assertThat(found(one, message(1, 3, SECOND, BESIDE))).containsExactly(WatchedStream.CONTENTS);
  }

  @Test
  void aWatchOfEditsMustNotSkipAnEdit() {
    WatchOpened edits = new WatchOpened("w", 1, Duration.ZERO, 2, false, "", "", true);

    assertThat(found(edits, message(1, 3, SECOND, BESIDE))).isEmpty();
    assertThat(found(edits, message(1, 3))).containsExactly(WatchedStream.BOOKMARK);
  }

  @Test
  void aMessageWithoutContentsMustHaveTheRightNames() {
    assertThat(found(opened(1, 2), names(3, SECOND, BESIDE))).isEmpty();
    assertThat(found(opened(1, 2), names(3, SECOND))).containsExactly(WatchedStream.ATOMIC);
    assertThat(found(opened(1, 1), names(2, FIRST, BESIDE)))
        .containsExactly(WatchedStream.CONTENTS);
  }

  private static WatchMessage names(long revision, Endpoint... endpoints) {
    List<Endpoint> names =
        Stream.of(endpoints).map(it -> new Endpoint(it.name(), 0, 0, new TreeMap<>())).toList();
    return new WatchMessage("w", 1, Duration.ofMillis(1), revision, false, false, true, names);
  }

  @Test
  void reportsMessagesOutOfOrder() {
    assertThat(found(opened(1, 1), message(1, 3, SECOND, BESIDE), message(1, 2, FIRST)))
        .containsExactly(WatchedStream.RELIABLE, WatchedStream.ORDERED);
  }

  @Test
  void reportsARepeatedChange() {
    assertThat(found(opened(1, 1), message(1, 2, FIRST), message(1, 2, FIRST)))
        .containsExactly(WatchedStream.UNIQUE);
    assertThat(found(opened(1, 1), message(1, 2, FIRST, FIRST)))
        .containsExactly(WatchedStream.UNIQUE);
  }

  @Test
  void reportsAMissingChange() {
    assertThat(found(opened(1, 1), message(1, 2, FIRST), message(1, 4, THIRD)))
        .containsExactly(WatchedStream.RELIABLE);
  }

  @Test
  void reportsAnIncompleteRevision() {
    assertThat(found(opened(1, 2), message(1, 3, BESIDE))).containsExactly(WatchedStream.ATOMIC);
    assertThat(found(opened(1, 2), more(1, 3, BESIDE), message(1, 4, THIRD)))
        .contains(WatchedStream.ATOMIC);
  }

  @Test
  void reportsAStreamThatResumesAtTheWrongRevision() {
    assertThat(
            found(opened(1, 1), message(1, 2, FIRST), opened(2, 2), message(2, 3, SECOND, BESIDE)))
        .isEmpty();
    assertThat(found(opened(1, 1), message(1, 2, FIRST), opened(2, 3), message(2, 4, THIRD)))
        .containsExactly(WatchedStream.RESUMABLE);
    assertThat(found(opened(1, 1), message(1, 2, FIRST), opened(2, -1), message(2, 4)))
        .containsExactly(WatchedStream.RESUMABLE);
  }

  @Test
  void acceptsANewWatchOnlyAfterTheErrorThatChangesAreGone() {
    WatchExpired gone = new WatchExpired("w", 1, Duration.ofMillis(1));

    assertThat(found(opened(1, 1), gone, opened(2, -1), message(2, 4))).isEmpty();
    assertThat(found(opened(1, 1), gone, opened(2, 3), message(2, 4, THIRD)))
        .containsExactly(WatchedStream.RESUMABLE);
  }

  @Test
  void acceptsANewWatchAfterThatErrorOnlyIfNoOtherNodeHasContinuedTheWatch() {
    WatchExpired gone = new WatchExpired("w", 1, Duration.ofMillis(1));

    assertThat(found(opened(1, 1), gone, opened(2, 1), opened(3, 1), opened(4, -1), message(4, 4)))
        .isEmpty();
    assertThat(found(opened(1, 1), gone, opened(2, 1), message(2, 1), opened(3, -1), message(3, 4)))
        .containsExactly(WatchedStream.RESUMABLE);
    assertThat(found(opened(1, 1), opened(2, 1), opened(3, -1), message(3, 4)))
        .containsExactly(WatchedStream.RESUMABLE);
  }

  @Test
  void reportsABookmarkSentBeforeItsChanges() {
    assertThat(found(opened(1, 1), message(1, 2))).containsExactly(WatchedStream.BOOKMARK);
  }

  @Test
  void reportsWrongContents() {
    assertThat(found(opened(1, 3), message(1, 4, endpoint(NAME, 4, "192.0.2.9"))))
        .containsExactly(WatchedStream.CONTENTS);
  }

  @Test
  void reportsAnIncompleteInitialState() {
    WatchOpened current = new WatchOpened("w", 1, Duration.ZERO, -1, true, "", OTHER, false);
    WatchMessage all =
        new WatchMessage("w", 1, Duration.ZERO, 3, true, false, false, List.of(BESIDE));
    WatchMessage none = new WatchMessage("w", 1, Duration.ZERO, 3, true, false, false, List.of());

    assertThat(found(current, all, message(1, 3))).isEmpty();
    assertThat(found(current, none, message(1, 3))).containsExactly(WatchedStream.CONTENTS);
  }
}
