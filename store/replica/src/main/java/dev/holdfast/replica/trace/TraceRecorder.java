package dev.holdfast.replica.trace;

import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records to a file, on a thread of its own.
///
/// The apply thread only hands over references to immutable values. If the disk cannot keep up, the
/// section ends and a new one begins later with the whole state; if the file is full or cannot be
/// written, recording ends with a log message. Applying goes on in each case.
public final class TraceRecorder implements Recorder {

  private static final Logger LOG = LoggerFactory.getLogger(TraceRecorder.class);

  /// Commands that may wait to be written.
  private static final int WAITING = 16_384;

  /// How long the end of the node may wait for the disk.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// The least that a record of an endpoint takes: a state that is too large for the file is found
  /// by this before it is written.
  private static final int ENDPOINT_OCTETS = 120;

  private sealed interface Item {
    record Begin(long index, State state) implements Item {}

    record Applied(long index, Request request, State before, Step step) implements Item {}

    record Gap() implements Item {}

    record Close() implements Item {}
  }

  private final String node;
  private final TraceOptions options;
  private final TraceFile file;
  private final BlockingQueue<Item> waiting = new ArrayBlockingQueue<>(WAITING);
  private final Thread writer;
  private volatile boolean over;

  /// Used by the apply thread: items were dropped, so the whole state must be written before
  /// further ones.
  private boolean behind;

  /// Of the writer: events of this section.
  private long events;

  private TraceRecorder(String node, TraceOptions options, TraceFile file) {
    this.node = node;
    this.options = options;
    this.file = file;
    this.writer = Thread.ofPlatform().daemon().name("trace").unstarted(this::write);
  }

  /// As below; records nothing without options.
  public static Recorder open(String node, Optional<TraceOptions> options) {
    return options.map(given -> open(node, given)).orElse(OFF);
  }

  /// Appends the commands that `node` applies from here on to the file. If the file cannot be
  /// written, the node runs without recording and logs the reason.
  public static Recorder open(String node, TraceOptions options) {
    try {
      TraceRecorder recorder = new TraceRecorder(node, options, TraceFile.open(options));
      recorder.writer.start();
      return recorder;
    } catch (IOException problem) {
      LOG.error(
          "Recording is off, because {} cannot be written: {}. The node continues without it",
          options.file(),
          problem.toString());
      return OFF;
    }
  }

  @Override
  public void begin(long index, State state) {
    add(new Item.Begin(index, state));
  }

  @Override
  public void record(long index, Request request, State before, Step step) {
    if (behind && waiting.isEmpty()) {
      behind = false;
      add(new Item.Gap());
      add(new Item.Begin(index, before));
    }
    add(new Item.Applied(index, request, before, step));
  }

  private void add(Item item) {
    if (!over && !behind && !waiting.offer(item)) {
      behind = true;
    }
  }

  private void write() {
    try (file) {
      while (!over) {
        write(waiting.take());
      }
    } catch (IOException problem) {
      LOG.error(
          "Recording to {} has ended: {}. The file is valid up to there; the node continues",
          options.file(),
          problem.getMessage());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error broken) {
      LOG.error("Recording to {} has ended; the node continues", options.file(), broken);
    } finally {
      over = true;
      waiting.clear();
    }
  }

  private void write(Item item) throws IOException {
    switch (item) {
      case Item.Begin(long index, State state) -> writeState(index, state);
      case Item.Applied(long index, Request request, State before, Step step) ->
          writeEvent(EventJson.line(events + 1, index, request, before, step));
      case Item.Gap() -> {
        LOG.warn("Recording to {} fell behind; it continues with the whole state", options.file());
        file.write(JsonLine.end("fell-behind", events));
      }
      case Item.Close() -> {
        file.write(JsonLine.end("closed", events));
        over = true;
      }
    }
  }

  private void writeState(long index, State state) throws IOException {
    events = 0;
    if (!file.hasRoomFor(endpoints(state) * ENDPOINT_OCTETS)) {
      full();
      return;
    }
    byte[] line =
        JsonLine.of(
            "start",
            json -> {
              json.name("format").value(JsonLine.FORMAT);
              json.name("node").value(node);
              json.name("index").value(index);
              StateJson.write(json, state);
            });
    if (file.hasRoomFor(line.length)) {
      file.write(line);
    } else {
      full();
    }
  }

  private static long endpoints(State state) {
    return state.zones().all().stream().mapToLong(zone -> zone.endpoints().size()).sum();
  }

  private void writeEvent(byte[] line) throws IOException {
    if (file.hasRoomFor(line.length)) {
      file.write(line);
      events++;
    } else {
      full();
    }
  }

  private void full() throws IOException {
    file.writeEnd(JsonLine.end("full", events));
    over = true;
    LOG.warn(
        "Recording to {} has ended: it may hold {} bytes. Move the file away to record again after"
            + " the next start",
        options.file(),
        options.maxOctets());
  }

  /// Writes what still waits and closes the file.
  @Override
  public void close() {
    try {
      if (waiting.offer(new Item.Close(), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          && !writer.join(TIMEOUT)) {
        LOG.warn("Recording to {} has not ended; the disk does not answer", options.file());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
