package dev.holdfast.replica.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.VoteFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsensusTraceTest {

  private static final String NODE = "n1";

  @TempDir private Path directory;

  private final AtomicReference<LogEnds> log = new AtomicReference<>(LogEnds.NONE);

  private ConsensusRecorder open(long maxOctets) {
    ConsensusRecorder recorder =
        ConsensusTrace.open(
            NODE, Optional.of(new TraceOptions(directory.resolve("trace.jsonl"), maxOctets)));
    recorder.observe(() -> Optional.of(log.get()));
    recorder.found(
        new ConsensusRecorder.Found(
            new VoteFile.Vote(3, "n2"),
            List.of(new LogPosition(1, 4), new LogPosition(3, 9)),
            Optional.of(new LogPosition(3, 8)),
            Configuration.of(new TreeMap<>())));
    return recorder;
  }

  private void reach(long term, long index) {
    log.set(new LogEnds(new LogPosition(term, index), index, index - 1));
  }

  private List<String> lines() throws IOException {
    return Files.readAllLines(directory.resolve("trace.consensus.jsonl"));
  }

  @Test
  void foldsStepsUnderOneLeader() throws Exception {
    try (ConsensusRecorder recorder = open(1 << 20)) {
      recorder.voted(4, NODE);
      recorder.leads(4);
      for (int index = 10; index < 5_000; index++) {
        reach(4, index);
        recorder.committed(index, Set.of(NODE, index % 2 == 0 ? "n2" : "n3"));
        recorder.read(4, index, 0, Set.of("n2"));
      }
    }

    assertThat(lines()).hasSizeBetween(5, 100);
    assertThat(lines().getFirst())
        .contains("\"record\":\"start\"", "\"term\":3,\"vote\":\"n2\"", "\"applied\":8")
        .contains("\"log\":[{\"term\":1,\"index\":4},{\"term\":3,\"index\":9}]");
    assertThat(lines().get(1)).contains("\"record\":\"vote\"", "\"term\":4,\"vote\":\"n1\"");
    assertThat(lines().get(2)).contains("\"record\":\"leader\"");
    assertThat(lines())
        .anyMatch(line ->
            line.contains("\"last\":4999,\"synced\":4999,\"committed\":4998")
                && line.contains("\"confirmed_by\":[\"n2\"]"));
    assertThat(lines().getLast()).contains("\"reason\":\"closed\"");
  }

  @Test
  void keepsEachStepThatAFaultCouldMakeInvalid() throws Exception {
    try (ConsensusRecorder recorder = open(1 << 20)) {
      recorder.leads(3);
      recorder.committed(7, Set.of(NODE, "n2"));
      recorder.committed(8, Set.of(NODE));
      recorder.committed(9, Set.of(NODE, "n2"));
      recorder.read(3, 9, 0, Set.of("n2"));
      recorder.read(3, 7, 2, Set.of("n2"));
      recorder.read(3, 9, 0, Set.of());
      recorder.refused(2, "n3");
    }

    assertThat(String.join("\n", lines()))
        .contains("{\"index\":8,\"held_by\":[\"n1\"]}", "{\"index\":9,\"held_by\":[\"n1\",\"n2\"]}")
        .contains("{\"index\":7,\"missing\":2,\"confirmed_by\":[\"n2\"]}")
        .contains("{\"index\":9,\"missing\":0,\"confirmed_by\":[]}")
        .contains("\"refused\":[{\"leader\":\"n3\",\"term\":2}]");
  }

  @Test
  void recordsTheLogBeforeAVoteAndNotAnOlderViewOfItAfterwards() throws Exception {
    try (ConsensusRecorder recorder = open(1 << 20)) {
      recorder.follows(3, "n2");
      reach(3, 12);
      recorder.voted(5, "n3");
      reach(3, 11);
      recorder.follows(5, "n3");
    }

    List<String> progress = lines().stream().filter(line -> line.contains("progress")).toList();
    assertThat(progress).hasSize(1);
    assertThat(progress.getFirst()).contains("\"term\":3,\"leader\":\"n2\"", "\"last\":12");
  }

  @Test
  void aFullFileStaysWithinItsLimitAndEndsWithTheReason() throws Exception {
    try (ConsensusRecorder recorder = open(TraceOptions.MIN_BYTES)) {
      for (int term = 4; term < 2_000; term++) {
        recorder.voted(term, "n2");
      }
    }

    assertThat(Files.size(directory.resolve("trace.consensus.jsonl")))
        .isBetween(TraceOptions.MIN_BYTES / 2, TraceOptions.MIN_BYTES);
    assertThat(lines().getLast()).contains("\"reason\":\"full\"");
  }

  @Test
  void aNodeRunsWithoutAFileItCannotWrite() throws Exception {
    Files.createDirectory(directory.resolve("trace.consensus.jsonl"));

    try (ConsensusRecorder recorder =
        ConsensusTrace.open(
            NODE,
            Optional.of(
                new TraceOptions(directory.resolve("trace.jsonl"), TraceOptions.MIN_BYTES)))) {
      assertThat(recorder.isOn()).isFalse();
    }
  }
}
