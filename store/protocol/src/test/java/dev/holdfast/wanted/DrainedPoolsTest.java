package dev.holdfast.wanted;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.protocol.selection.Selection;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a pooled record set publishes under a forced drain. Each digit stands for an address: the
/// first pool has 1, 2 and 3, its fallback has 4, and the own values are 1 and 5. The first pool is
/// live.
class DrainedPoolsTest {

  private static final HealthCheck.Options TCP =
      new HealthCheck.Options(HealthCheck.Protocol.TCP, 80, "", "");

  @ParameterizedTest
  @CsvSource({
    // policy, drained, down, published
    "FAIL_OPEN, 12, '', 3",
    "FAIL_OPEN, 12, 12, 3",
    "FAIL_OPEN, 123, '', 4",
    "FAIL_OPEN, 1, 234, 23",
    "FAIL_OPEN, 1234, '', 5",
    "FAIL_OPEN, 12345, '', 123",
    "FAIL_OPEN, 12345, 3, 12",
    "FALLBACK, 1, 234, 5",
    "FALLBACK, 15, 234, 23",
    "KEEP_LAST, 1, 234, 23",
    "KEEP_LAST, 123, 4, 4",
    "KEEP_LAST, 12345, 1234, 123",
    "FAIL_CLOSED, 1, 2, 3",
    "FAIL_CLOSED, 1234, '', 5",
    "FAIL_CLOSED, 1, 234, 1",
    "FAIL_CLOSED, 1, 1234, ''",
  })
  void publishesADrainedAddressOnlyIfNoOtherWouldRemain(
      FailurePolicy.Action policy, String drained, String down, String published) {
    PooledSet set =
        new PooledSet(
            new RecordSet(RecordType.A, 60, addresses("15")),
            List.of(pool("123"), pool("4")),
            new FailurePolicy(50, policy),
            List.of(),
            TCP);
    Map<Rdata, Fact> facts = new HashMap<>();
    for (Rdata value : set.values()) {
      facts.put(
          value,
          new Fact(
              addresses(down).contains(value) ? Fact.Health.DOWN : Fact.Health.UP,
              0,
              addresses(drained).contains(value) ? Fact.Drained.FORCED : Fact.Drained.NO));
    }

    List<Rdata> answer =
        Selection.of(set, facts, Optional.of(set.whole()), _ -> true)
            .map(RecordSet::rdata)
            .orElse(List.of());

    assertThat(answer).isEqualTo(addresses(published));
  }

  private static Pool pool(String digits) {
    return new Pool(
        digits,
        addresses(digits).stream().map(it -> new Pool.Member(it, 1, Pool.Status.OBEY)).toList());
  }

  private static List<Rdata> addresses(String digits) {
    return digits
        .chars()
        .mapToObj(it -> Rdata.of(new byte[] {127, 0, 0, (byte) (it - '0')}))
        .toList();
  }
}
