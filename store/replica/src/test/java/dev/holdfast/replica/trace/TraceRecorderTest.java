package dev.holdfast.replica.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.replica.Story;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceRecorderTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir private Path directory;

  private State state = State.EMPTY;

  private void record(TraceOptions options, int commands) {
    try (Recorder recorder = TraceRecorder.open("n1", options)) {
      recorder.begin(0, state);
      for (int i = 0; i < commands; i++) {
        Request request = Request.of("planner", new Command.OpenPlan());
        Step step = Protocol.apply(state, request, NOW);
        recorder.record(i + 1, request, state, step);
        state = step.state();
      }
    }
  }

  @Test
  void writesOneLineForEachCommand() throws Exception {
    Path file = directory.resolve("made/trace.jsonl");
    record(new TraceOptions(file, TraceOptions.MIN_BYTES), 3);

    List<String> lines = Files.readAllLines(file);
    assertThat(lines).hasSize(5);
    assertThat(lines.getFirst()).startsWith("{\"record\":\"start\",\"format\":1,\"node\":\"n1\"");
    assertThat(lines.subList(1, 4)).allMatch(line -> line.contains("\"action\":\"OpenPlan\""));
    assertThat(lines.getLast())
        .isEqualTo("{\"record\":\"end\",\"reason\":\"closed\",\"events\":3}");
  }

  @Test
  void aFullFileStaysWithinItsLimitAndEndsWithTheReason() throws Exception {
    Path file = directory.resolve("trace.jsonl");
    for (int run = 0; run < 3; run++) {
      state = State.EMPTY;
      record(new TraceOptions(file, TraceOptions.MIN_BYTES), 1_000);
    }

    assertThat(Files.size(file)).isBetween(TraceOptions.MIN_BYTES / 2, TraceOptions.MIN_BYTES);
    assertThat(Files.readAllLines(file).getLast()).contains("\"reason\":\"full\"");
  }

  @Test
  void removesAHalfWrittenLineAtTheNextStart() throws Exception {
    Path file = directory.resolve("trace.jsonl");
    TraceOptions options = new TraceOptions(file, TraceOptions.MIN_BYTES);
    record(options, 2);
    Files.writeString(file, "{\"record\":\"eve", StandardOpenOption.APPEND);
    record(options, 1);

    assertThat(Files.readAllLines(file))
        .hasSize(7)
        .allMatch(line -> line.startsWith("{\"record\":") && line.endsWith("}"));
  }

  @Test
  void aNodeRunsWithoutATraceItCannotWrite() {
    try (Recorder recorder =
        TraceRecorder.open("n1", new TraceOptions(directory, TraceOptions.MIN_BYTES))) {
      assertThat(recorder).isSameAs(Recorder.OFF);
    }
  }

  @Test
  void aFullDiskEndsOnlyTheTrace() {
    record(new TraceOptions(Path.of("/dev/full"), TraceOptions.MIN_BYTES), 50);

    assertThat(state.lastGeneration()).isEqualTo(50);
  }

  @Test
  void theStartRecordHoldsTheWholeState() throws Exception {
    Path file = directory.resolve("trace.jsonl");
    state = Story.withSomeOfEverything();
    record(new TraceOptions(file, TraceOptions.MIN_BYTES), 0);

    assertThat(Files.readAllLines(file).getFirst())
        .contains("\"zones\":[{", "\"plans\":[{", "\"overrides\":[{", "\"targets\":[{")
        .contains("\"store\":true", "\"min_addresses\":", "\"history\":[{", "\"held\":[{");
  }
}
