package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.Story;
import dev.holdfast.replica.heap.StateHeap;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Snapshots, checksums and the heap estimate of a planner's report of backends.
class ReportInPartsTest {

  private final Story story = new Story();

  @Test
  void everyWayBetweenWholeReportsAndPartsKeepsSumHeapAndSnapshotRight() throws IOException {
    State before = State.EMPTY;
    StateSum sum = StateSum.ZERO;
    StateHeap heap = new StateHeap();
    for (Command command :
        List.of(
            whole(0, 3),
            part(2, 5, "timeout", "check 0"),
            part(0, 0, ""),
            new Command.ReportBackends("planner", List.of(), true),
            whole(4, 6),
            part(0, 1, ""),
            part(0, 0, "", "check 0", "check 4", "check 5"))) {
      State after = story.apply(command).state();
      sum = sum.plus(StateSum.difference(before, after));
      ByteArrayOutputStream written = new ByteArrayOutputStream();
      StateWriter.write(after, written);
      State read = StateReader.read(new ByteArrayInputStream(written.toByteArray()));

      assertThat(read.backends()).as("%s", command).isEqualTo(after.backends());
      assertThat(sum).as("%s", command).isEqualTo(StateSum.of(read));
      assertThat(heap.moveTo(after)).as("%s", command).isEqualTo(StateHeap.of(read));
      before = after;
    }
  }

  @Test
  void aPartChangesOnlyTheEntriesOfItsBackendsAndTheHead() {
    State before = story.apply(part(0, 5_000, "")).state();
    State after = story.apply(part(7, 8, "timeout")).state();

    // The ballots of the backend and the voter change too.
    List<ItemCodec.Item> all = new ArrayList<>();
    StateParts.differences(before, after, (item, _, _) -> all.add(item));
    assertThat(all).hasSize(4);
    assertThat(entries(before, after))
        .hasSize(2)
        .first()
        .isEqualTo(new StateRecord.Backends("planner", after.clock(), List.of()));
  }

  /// Members of a release without parts compute the same sum.
  @Test
  void aWholeReportIsOneEntry() {
    assertThat(entries(State.EMPTY, story.apply(whole(0, 3)).state())).hasSize(1);
  }

  @Test
  void theHeapEstimateCountsTheTexts() {
    long up = StateHeap.of(story.apply(part(0, 1_000, "")).state());
    long down = StateHeap.of(story.apply(part(0, 1_000, "x".repeat(200))).state());

    // The result has the text, and so has the verdict, which outlasts it.
    assertThat(down - up).isBetween(400_000L, 600_000L);
  }

  private static List<StateRecord> entries(State before, State after) {
    List<StateRecord> entries = new ArrayList<>();
    StateParts.differences(
        before,
        after,
        (item, _, is) -> {
          if (item == ItemCodec.Item.PLANNER_REPORT) {
            entries.add(is.orElseThrow());
          }
        });
    return entries;
  }

  private static Command whole(int from, int to) {
    return new Command.ReportBackends("planner", backends(from, to, ""));
  }

  private static Command part(int from, int to, String problem, String... removed) {
    return new Command.ReportBackends(
        "planner", backends(from, to, problem), false, true, List.of(removed));
  }

  private static List<Backend> backends(int from, int to, String problem) {
    return IntStream.range(from, to)
        .mapToObj(i -> new Backend("check " + i, problem, i, List.of("www.example. A main")))
        .toList();
  }
}
