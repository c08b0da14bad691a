package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.FailurePolicy.Action;
import dev.holdfast.wanted.HealthCheck.Options;
import dev.holdfast.wanted.HealthCheck.Protocol;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.Pool.Member;
import dev.holdfast.wanted.Pool.Status;
import dev.holdfast.wanted.PooledSet;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FailurePoliciesTest {

  private static final Options TCP = new Options(Protocol.TCP, 80, "", "");

  private final Pool main = new Pool("main", List.of(member(1, 1), member(2, 1), member(3, 1)));
  private final Pool spare = new Pool("spare", List.of(member(8, 1), member(9, 1)));
  private final PooledSet set = set(main, spare);

  @Test
  void publishesHealthyAddressesOfFirstPool() {
    assertThat(select(set)).isEqualTo(published(1, 2, 3));
    assertThat(select(set, 2)).isEqualTo(published(1, 3));
    assertThat(select(set, 2, 8, 9)).isEqualTo(published(1, 3));
  }

  @Test
  void publishesWholePoolIfLessThanHalfOfEachPoolIsHealthy() {
    assertThat(select(set, 1, 2)).isEqualTo(published(8, 9));
    assertThat(select(set, 1, 2, 8, 9)).isEqualTo(published(1, 2, 3));
  }

  @Test
  void countsHalfByWeight() {
    PooledSet weighted = set(new Pool("main", List.of(member(1, 3), member(2, 1))));
    assertThat(weighted.whole().weights()).containsExactly(3, 1);
    assertThat(select(weighted, 2)).isEqualTo(Optional.of(weighted(1, 3)));
    assertThat(select(weighted, 1)).isEqualTo(Optional.of(weighted.whole()));
  }

  @Test
  void publishesFallbackIfNoAddressOfPoolIsHealthy() {
    assertThat(select(set, 1, 2, 3)).isEqualTo(published(8, 9));
    assertThat(select(set, 1, 2, 3, 9)).isEqualTo(published(8));
  }

  @Test
  void publishesTheFirstPoolIfNothingIsHealthy() {
    assertThat(select(set, 1, 2, 3, 8, 9)).isEqualTo(published(1, 2, 3));
  }

  @Test
  void followsStatusInsteadOfCheck() {
    PooledSet manual =
        set(
            new Pool(
                "main", List.of(member(1, 1, Status.UP), member(2, 1, Status.DOWN), member(3, 1))));
    assertThat(manual.checks().values()).containsExactly(TCP.at(address(3)));
    assertThat(select(manual, 1)).isEqualTo(published(1, 3));
    assertThat(select(manual, 3)).isEqualTo(published(1));
  }

  @Test
  void followsLeastHealthyShareOfRecord() {
    PooledSet third = set(new FailurePolicy(33, Action.FAIL_OPEN), main, spare);
    assertThat(select(third, 1, 2)).isEqualTo(published(3));
    PooledSet all = set(new FailurePolicy(100, Action.FAIL_OPEN), main);
    assertThat(select(all, 2)).isEqualTo(Optional.of(addresses(1, 2, 3)));
  }

  @Test
  void keepsLiveAddressesIfTooFewAreHealthy() {
    PooledSet keeping = set(new FailurePolicy(50, Action.KEEP_LAST), main, spare);
    assertThat(select(keeping, 1)).isEqualTo(published(2, 3));
    assertThat(select(keeping, 1, 2)).isEqualTo(published(1, 2, 3));
    assertThat(select(keeping, 1, 2, 3)).isEqualTo(published(8, 9));
    assertThat(select(keeping, 1, 2, 3, 8, 9)).isEqualTo(published(1, 2, 3));
  }

  @Test
  void publishesNextPoolIfTooFewAreHealthy() {
    PooledSet falling = set(new FailurePolicy(50, Action.FALLBACK), main, spare);
    assertThat(select(falling, 1)).isEqualTo(published(2, 3));
    assertThat(select(falling, 1, 2)).isEqualTo(published(8, 9));
    assertThat(select(falling, 1, 2, 8, 9)).isEqualTo(Optional.of(addresses(100)));
  }

  @Test
  void publishesOnlyHealthyAddressesIfFailingClosed() {
    PooledSet closing = set(new FailurePolicy(50, Action.FAIL_CLOSED), main, spare);
    var selection = select(closing, 1, 2);
    assertThat(selection).isEqualTo(Optional.of(addresses(3)));

    assertThat(select(closing, 1, 2, 3, 8, 9)).isEqualTo(Optional.empty());
  }

  private static PooledSet set(Pool... pools) {
    return set(FailurePolicy.STANDARD, pools);
  }

  private static PooledSet set(FailurePolicy policy, Pool... pools) {
    return new PooledSet(addresses(100), List.of(pools), policy, List.of(), TCP);
  }

  private static Optional<RecordSet> select(PooledSet set, int... down) {
    return TestPools.select(
        set,
        Arrays.stream(down).mapToObj(last -> TCP.at(address(last))).collect(Collectors.toSet())
            ::contains,
        _ -> false);
  }

  private static Optional<RecordSet> published(int... last) {
    return Optional.of(addresses(last));
  }

  private static RecordSet addresses(int... last) {
    return new RecordSet(
        RecordType.A, 60, Arrays.stream(last).mapToObj(FailurePoliciesTest::address).toList());
  }

  private static RecordSet weighted(int last, int weight) {
    return new RecordSet(RecordType.A, 60, List.of(address(last)), List.of(weight));
  }

  private static Member member(int last, int weight) {
    return member(last, weight, Status.OBEY);
  }

  private static Member member(int last, int weight, Status status) {
    return new Member(address(last), weight, status);
  }

  private static Rdata address(int last) {
    return RdataText.parse(RecordType.A, "192.0.2." + last);
  }
}
