package dev.holdfast.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Change.Cause;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Goal: the answers that flapping backends leave behind for watches take little memory.
class ChangeEntriesTest {
  private static final DomainName NAME = DomainName.of("example.");

  @Test
  void aLargeAnswerOfAFailOverCountsForMoreUnlessNamesShareIt() {
    RecordSets shared = answer();

    assertThat(entriesOfHundredNames(() -> shared)).isEqualTo(103);
    assertThat(entriesOfHundredNames(ChangeEntriesTest::answer)).isEqualTo(400);
  }

  private static RecordSets answer() {
    return RecordSets.of(
        new RecordSet(
            RecordType.A,
            5,
            IntStream.range(0, 32)
                .mapToObj(i -> Rdata.of(new byte[] {127, 0, 0, (byte) i}))
                .toList()));
  }

  private static long entriesOfHundredNames(Supplier<RecordSets> answers) {
    var failOver =
        new dev.holdfast.endpoint.Change(
            "holdfast", "", Instant.EPOCH, 1, 1, Optional.of(Cause.HEALTH));
    List<Change.Enacted> names =
        Stream.generate(answers)
            .limit(100)
            .map(it -> new Change.Enacted(NAME, NAME, new Live(1, it, failOver)))
            .toList();
    return new Change(1, names, List.of(), List.of(), false).entries();
  }
}
