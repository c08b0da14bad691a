package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.YamlEntries.IrregularException;
import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.layout.OctodnsConfiguration;
import dev.holdfast.agents.planfile.record.YamlEntryReader;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlReader;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Parses batches of the entries of one YAML plan file in parallel, and returns their results in
/// the order of the file.
///
/// Each file has threads of its own, so that a slow file delays no other zone. A file that is
/// smaller than a batch starts none.
final class YamlBatches implements AutoCloseable {

  /// More threads would wait for the one that reads the file and takes the results.
  private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());

  /// Keeps the threads busy, and limits the text in memory.
  private static final int MAX_BEGUN = 4 * THREADS;

  /// @param hashes of the text of each entry
  record Batch(String text, int firstLine, List<Long> hashes) {}

  sealed interface Result {
    String name();
  }

  record Valid(String name, long hash, PlannedEntry entry) implements Result {}

  record Invalid(String name, YamlProblem problem) implements Result {}

  private final YamlEntryReader reader;
  private final Queue<Future<List<Result>>> begun = new ArrayDeque<>();
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          THREADS, Thread.ofPlatform().daemon().name("plan file parser ", 1).factory());

  YamlBatches(YamlEntryReader reader) {
    this.reader = reader;
  }

  void begin(Batch batch) {
    begun.add(threads.submit(() -> parse(batch)));
  }

  boolean isFull() {
    return begun.size() >= MAX_BEGUN;
  }

  boolean hasNext() {
    return !begun.isEmpty();
  }

  /// Waits for the oldest batch that has begun, and throws what its parser has thrown.
  List<Result> next() throws IOException, IrregularException {
    try {
      return begun.remove().get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("reading the file was interrupted");
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case IrregularException irregular -> throw irregular;
        case IOException unreadable -> throw unreadable;
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        default -> throw new IllegalStateException(failed);
      }
    }
  }

  /// Parses a batch on the calling thread.
  List<Result> parse(Batch batch) throws IOException, IrregularException {
    if (!(document(batch) instanceof YamlTree.Mapping mapping)
        || mapping.entries().size() != batch.hashes().size()
        || OctodnsConfiguration.is(mapping)) {
      throw new IrregularException(Optional.empty());
    }
    YamlEntryReader own = reader.copy();
    List<Result> results = new ArrayList<>();
    mapping
        .entries()
        .forEach((name, tree) -> {
          try {
            results.add(new Valid(name, batch.hashes().get(results.size()), own.read(name, tree)));
          } catch (YamlProblem problem) {
            results.add(new Invalid(name, problem));
          }
        });
    return results;
  }

  private static YamlTree document(Batch batch) throws IOException, IrregularException {
    try {
      return YamlReader.readEntries(batch.text(), batch.firstLine() - 1)
          .orElseThrow(() -> new IrregularException(Optional.empty()));
    } catch (YamlProblem problem) {
      throw new IrregularException(Optional.of(problem));
    } catch (YamlReader.NeedsWholeFileException _) {
      throw new IrregularException(Optional.empty());
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
