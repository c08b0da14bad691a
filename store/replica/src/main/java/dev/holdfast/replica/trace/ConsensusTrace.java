package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.replica.storage.LogPosition;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records the steps of consensus to a file beside the one with the commands.
///
/// Votes, elections, members and snapshots get a line each, at once. What a node does under one
/// leader is folded into a line for each [#FOLD_INTERVAL], so that load makes lines no more
/// frequent. A thread of its own writes them; a killed node loses those of the last moments.
public final class ConsensusTrace implements ConsensusRecorder {

  private static final Logger LOG = LoggerFactory.getLogger(ConsensusTrace.class);

  /// The format described at this package.
  private static final int FORMAT = 1;

  private static final Duration FOLD_INTERVAL = Duration.ofMillis(100);

  /// Lines that may wait to be written: minutes of them.
  private static final int WAITING = 16_384;

  /// How long the end of the node may wait for the disk.
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private static final byte[] END = {};

  private final String node;
  private final TraceOptions options;
  private final TraceFile file;
  private final BlockingQueue<byte[]> waiting = new ArrayBlockingQueue<>(WAITING);
  private final Thread writer;
  private volatile Supplier<Optional<LogEnds>> log = Optional::empty;
  private volatile boolean over;
  private FoldedSteps folded = FoldedSteps.begin(0, LogEnds.NONE, -1);
  private LogPosition members = LogEnds.NONE.last();

  private ConsensusTrace(String node, TraceOptions options, TraceFile file) {
    this.node = node;
    this.options = options;
    this.file = file;
    this.writer = RepeatedWork.thread("consensus-trace", () -> !over, this::write);
  }

  /// Appends the steps of `node` to the file that belongs to the options. If it cannot be written,
  /// the node runs without recording and logs the reason.
  public static ConsensusRecorder open(String node, Optional<TraceOptions> trace) {
    if (trace.isEmpty()) {
      return OFF;
    }
    TraceOptions options = trace.get().forConsensus();
    try {
      ConsensusTrace recorder = new ConsensusTrace(node, options, TraceFile.open(options));
      recorder.writer.start();
      return recorder;
    } catch (IOException problem) {
      LOG.error(
          "Recording of the consensus is off, because {} cannot be written: {}. The node continues"
              + " without it",
          options.file(),
          problem.toString());
      return OFF;
    }
  }

  @Override
  public boolean isOn() {
    return !over;
  }

  @Override
  public void observe(Supplier<Optional<LogEnds>> log) {
    this.log = log;
  }

  @Override
  public synchronized void found(Found found) {
    LogPosition last = found.log().isEmpty() ? LogEnds.NONE.last() : found.log().getLast();
    long applied = found.applied().map(LogPosition::index).orElse(-1L);
    folded =
        FoldedSteps.begin(found.vote().term(), new LogEnds(last, last.index(), applied), applied);
    add(
        "start",
        json -> {
          json.name("format").value(FORMAT);
          json.name("node").value(node);
          json.name("term").value(found.vote().term());
          json.name("vote").value(found.vote().votedFor());
          json.name("log").beginArray();
          for (LogPosition end : found.log()) {
            json.beginObject();
            position(json, end);
            json.endObject();
          }
          json.endArray();
          json.name("applied").value(applied);
          FoldedSteps.names(json.name("voters"), found.members().voters().keySet());
          FoldedSteps.names(json.name("learners"), found.members().learners().keySet());
        });
  }

  private static void position(JsonWriter json, LogPosition at) throws IOException {
    json.name("term").value(at.term());
    json.name("index").value(at.index());
  }

  @Override
  public void voted(long term, String candidate) {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      enter(ends, term, "");
      add(
          "vote",
          json -> {
            json.name("term").value(term);
            json.name("vote").value(candidate);
          });
    }
  }

  @Override
  public void leads(long term) {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      enter(ends, term, node);
      add("leader", json -> json.name("term").value(term));
    }
  }

  @Override
  public void follows(long term, String leader) {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      if (term == folded.term() && !leader.equals(folded.leader())) {
        enter(Optional.empty(), term, leader);
      }
      ends.ifPresent(folded::reach);
    }
  }

  @Override
  public synchronized void refused(long term, String leader) {
    folded.refused(term, leader);
  }

  @Override
  public void committed(long index, Set<String> holders) {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      ends.ifPresent(folded::reach);
      folded.committed(index, holders);
    }
  }

  @Override
  public synchronized void logged(LoggedMembers logged) {
    if (logged.at().equals(members)) {
      return;
    }
    members = logged.at();
    add(
        "members",
        json -> {
          position(json, logged.at());
          FoldedSteps.names(json.name("voters"), logged.voters());
          FoldedSteps.names(json.name("old_voters"), logged.old());
          FoldedSteps.names(json.name("learners"), logged.learners());
          json.name("promoting").value(logged.promoting().orElse(""));
        });
  }

  @Override
  public synchronized void read(long term, long index, long missing, Set<String> answered) {
    if (term == folded.term()) {
      folded.read(index, missing, answered);
    } else {
      add(
          "read",
          json -> {
            json.name("term").value(term);
            json.name("index").value(index);
            json.name("missing").value(missing);
            FoldedSteps.names(json.name("confirmed_by"), answered);
          });
    }
  }

  @Override
  public void installed(LogPosition at) {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      enter(Optional.empty(), folded.term(), folded.leader());
      add("snapshot", json -> position(json, at));
      folded.reach(new LogEnds(at, at.index(), at.index()));
      ends.ifPresent(folded::reach);
      folded = folded.next(folded.term(), folded.leader());
    }
  }

  @Override
  public synchronized void durable(long index) {
    folded.durable(index);
  }

  /// Ends the stretch under way and begins the next.
  private void enter(Optional<LogEnds> ends, long term, String leader) {
    ends.ifPresent(folded::reach);
    if (!folded.isEmpty()) {
      add("progress", folded::write);
    }
    folded = folded.next(term, leader);
  }

  private void add(String record, JsonLine.Members members) {
    if (over) {
      return;
    }
    byte[] line =
        JsonLine.of(
            record,
            json -> {
              json.name("at").value(Instant.now().toString());
              members.write(json);
            });
    if (!waiting.offer(line)) {
      end("the disk cannot keep up");
    }
  }

  private void end(String why) {
    over = true;
    LOG.warn(
        "Recording of the consensus to {} has ended: {}. The node continues", options.file(), why);
  }

  private void write() {
    try (file) {
      long next = System.nanoTime() + FOLD_INTERVAL.toNanos();
      while (!over) {
        byte[] line = waiting.poll(next - System.nanoTime(), TimeUnit.NANOSECONDS);
        if (line == END) {
          file.write(JsonLine.of("end", json -> json.name("reason").value("closed")));
          over = true;
        } else if (line != null) {
          write(line);
        } else {
          fold();
          next = System.nanoTime() + FOLD_INTERVAL.toNanos();
        }
      }
    } catch (IOException problem) {
      end(problem.getMessage());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error broken) {
      LOG.error("Recording of the consensus has ended; the node continues", broken);
    } finally {
      over = true;
      waiting.clear();
    }
  }

  private void write(byte[] line) throws IOException {
    if (file.hasRoomFor(line.length)) {
      file.write(line);
    } else {
      file.writeEnd(JsonLine.of("end", json -> json.name("reason").value("full")));
      end("it may hold %d bytes; move it away to record again".formatted(options.maxOctets()));
    }
  }

  private void fold() {
    Optional<LogEnds> ends = log.get();
    synchronized (this) {
      enter(ends, folded.term(), folded.leader());
    }
  }

  /// Writes what still waits and closes the file.
  @Override
  public void close() {
    fold();
    try {
      if (waiting.offer(END, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS) && !writer.join(TIMEOUT)) {
        LOG.warn("Recording to {} has not ended; the disk does not answer", options.file());
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
