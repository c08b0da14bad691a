package dev.holdfast.chaos.bench.apply;

import dev.holdfast.chaos.measure.Table;
import dev.holdfast.dns.lookup.Lookup;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.codec.StateWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Creates and deletes short-lived names beside 1 000 live ones, and measures the size of the store
/// and the time of an uncached query. No cleanup runs.
///
/// ```
/// ./mvnw -q -Pbenchmark -pl chaos -am process-test-classes -Dbenchmark=apply.Deletions
/// ```
public final class Deletions {

  private static final int BATCH = 1_000;
  private static final int ROWS = 10;
  private static final RecordSet TEXT =
      RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, 'x'}));

  /// The slowest query: it has to pass all deleted names to find that their parent does not exist.
  private static final DomainName PARENT = LoadedStore.below("jobs");

  /// The greatest values since the last row.
  record Row(int deletions, long bytes, long queryNanos) {}

  private Deletions() {}

  public static void main(String[] args) throws IOException {
    System.out.print(Table.heading("after deletions", "largest size", "slowest query"));
    for (Row row : measure(args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000)) {
      System.out.print(
          Table.row(
              "" + row.deletions(), row.bytes() / 1024 + " KiB", row.queryNanos() / 1_000 + " µs"));
    }
  }

  static List<Row> measure(int deletions) throws IOException {
    LoadedStore store = LoadedStore.of(1_000);
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    long nanos = 0;
    for (int done = BATCH; done <= deletions; done += BATCH) {
      createAndDelete(store, done);
      // The store is at its largest just before it forgets names, at each multiple of 10 000.
      if (done / BATCH % 10 == 9) {
        bytes = Math.max(bytes, size(store.state()));
        nanos = Math.max(nanos, queryNanos(store.state()));
      }
      if (done % (deletions / ROWS) == 0) {
        rows.add(new Row(done, bytes, nanos));
        bytes = 0;
        nanos = 0;
      }
    }
    return rows;
  }

  private static void createAndDelete(LoadedStore store, int from) {
    List<DomainName> names =
        IntStream.range(from, from + BATCH)
            .mapToObj(i -> LoadedStore.below("job-%07d.jobs".formatted(i)))
            .toList();
    store.apply(
        new Command.PutRecordSets(
            names.stream().map(name -> new Command.Put(name, TEXT)).toList(),
            List.of(),
            List.of()));
    store.apply(
        new Command.DeleteRecordSets(
            names.stream().map(name -> new Command.Deletion(name, Optional.empty())).toList(),
            List.of(),
            List.of()));
  }

  /// Without the audit log, which grows with every command until it has [AuditLog#KEPT] entries.
  private static long size(State state) throws IOException {
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    StateWriter.write(state.with(AuditLog.EMPTY), snapshot);
    return snapshot.size();
  }

  /// The fastest of several runs, which leaves out pauses of the machine.
  private static long queryNanos(State state) {
    long least = Long.MAX_VALUE;
    for (int run = 0; run < 20; run++) {
      long start = System.nanoTime();
      Reference.reachabilityFence(Lookup.answer(state.zones(), PARENT, RecordType.A));
      least = Math.min(least, System.nanoTime() - start);
    }
    return least;
  }
}
