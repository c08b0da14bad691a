package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.cname;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.guard.VelocityLimit;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limits;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Zone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Under the recommended guards, the routine of programs passes, and a disguise as routine does
/// not. The zone has 30 hosts, so six names may change within an hour. Ten may be deleted within a
/// day.
class RoutineWritesTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final RecordSet DHCID =
      RecordSet.of(RecordType.DHCID, 60, Rdata.of(new byte[] {0, 1, 1, 7}));
  private static final String OVER_BUDGET = "max-endpoints-changed example.";
  private static final String CHALLENGE = "_acme-challenge.host1.example.";
  private static final String PC = "pc.dhcp.example.";
  private static final String POOL = "pool.example.";

  private final StoreFixture store = StoreFixture.withZone();
  private long leases;

  @BeforeEach
  void fillAndGuardTheZone() {
    leases =
        ((Outcome.OverrideGranted)
                store.apply(
                    new Command.GrantOverride(
                        List.of("never-empty"),
                        List.of(DomainName.of("dhcp.example.")),
                        Limits.WITHOUT_END,
                        1)))
            .override();
    IntStream.rangeClosed(1, 30).forEach(i -> accept(put(host(i), a(i))));
    store.guards(
        "example.",
        new GuardSettings(
            OptionalInt.empty(),
            OptionalInt.of(50),
            Optional.of(new VelocityLimit(60, HOUR)),
            OptionalInt.of(20),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.of(HOUR)));
    accept(
        new Command.SetRetirement(
            ZONE, Optional.of(new Retirement.Terms(HOUR, 10, Duration.ofDays(1)))));
  }

  @Test
  void challengesPassWhenTheBudgetIsUsedUp() {
    useUpBudget();
    accept(put(CHALLENGE, txt(1)), put(CHALLENGE, txt(2)), delete(CHALLENGE));
    assertSpent(6, 0);
  }

  @Test
  void otherTextsAndOtherTypesAtAChallengeCount() {
    accept(put("_acme-challenges.example.", txt(1)), put("_acme-challenges.example.", txt(2)));
    accept(put(CHALLENGE, txt(1)), put(CHALLENGE, a(1)), put(CHALLENGE, a(2), txt(2)));
    assertSpent(3, 0);
  }

  @Test
  void leasesChangeAndEndWhenTheBudgetIsUsedUp() {
    useUpBudget();
    for (int i = 0; i < 12; i++) {
      accept(put(PC, a(1), DHCID), put(PC, aaaa(1)), put(PC, a(2)));
      accept(delete(PC, RecordType.A), delete(PC, RecordType.AAAA), delete(PC));
    }
    assertSpent(6, 0);
  }

  @Test
  void leaseCountsOutsideItsOverrideAndWithOtherTypes() {
    accept(put("pc.example.", a(1), DHCID), put("pc.example.", a(2)));
    accept(put(PC, a(1), DHCID), put(PC, txt(1)), put(PC, a(2)));
    assertSpent(3, 0);
  }

  @Test
  void laterDhcidMakesNoLease() {
    accept(put(PC, a(1)), put(PC, DHCID));
    store.pass(Duration.ofDays(2));
    accept(delete(PC), put(PC, a(1), DHCID), put(PC, a(2)));
    assertSpent(1, 0);
    assertThat(store.refusals(delete(PC, RecordType.A))).contains("max-removal " + PC);
  }

  @Test
  void returnWithADhcidMakesNoLease() {
    accept(put(PC, a(1)), delete(PC), put(PC, a(1), DHCID), put(PC, a(2)));
    assertSpent(2, 0);
  }

  @Test
  void replacementIsJudgedForEachFamily() {
    accept(put(PC, a(1), aaaa(1)), put(PC, a(2), aaaa(2)), put(PC, a(3)), put(PC, aaaa(3)));
    accept(put(POOL, a(1, 2), aaaa(1)));
    assertThat(store.refusals(put(POOL, a(3, 4), aaaa(2)))).contains("max-removal " + POOL);
    long otherFamily = store.plan(host(1), only(aaaa(1)));
    assertThat(store.refusals(store.enact(otherFamily, Command.Mode.ATOMIC)))
        .contains("max-removal " + host(1));
  }

  @Test
  void namesThatReturnRefundTheirDeletions() {
    useUpBudget();
    for (int ttl : List.of(300, 600)) {
      IntStream.rangeClosed(1, 10).forEach(i -> accept(delete(host(i))));
      assertThat(store.refusals(delete(host(11)))).contains("retirement " + host(11));
      IntStream.rangeClosed(1, 10).forEach(i -> accept(put(host(i), a(i).withTtl(ttl))));
      assertSpent(6, 0);
    }
  }

  @Test
  void recordSetThatReturnsRefundsTheZoneAndTheVelocityOfAnAlias() {
    accept(put(POOL, a(1), aaaa(1)), put("www.example.", cname(POOL)));
    for (RecordSet set : List.of(a(1), aaaa(1), a(1), aaaa(1))) {
      accept(delete(POOL, set.type()));
      assertSpent(1, 0);
      accept(put(POOL, set.withTtl(300)));
      assertSpent(0, 0);
    }
  }

  @Test
  void returnsWithOtherAddressesOverdrawTheBudgetAndStopDeletions() {
    IntStream.rangeClosed(1, 7).forEach(i -> accept(delete(host(i)), put(host(i), a(99))));
    assertSpent(7, 0);
    assertThat(store.refusals(delete(host(8)))).containsExactly(OVER_BUDGET);
  }

  @Test
  void poolThatReturnsSmallerStaysCharged() {
    accept(put(POOL, a(1, 2, 3, 4)), delete(POOL), put(POOL, a(1)));
    assertSpent(1, 1);
  }

  @Test
  void deletionIsRefundedOnlyWhenAllItsRecordSetsAreBack() {
    accept(put(POOL, a(1), txt(1)), delete(POOL), put(POOL, txt(1)));
    assertSpent(0, 1);
    accept(put(POOL, a(1)));
    assertSpent(0, 0);
  }

  @Test
  void returnAfterTheWindowIsAnOrdinaryChange() {
    accept(put(POOL, a(1), txt(1)), delete(POOL, RecordType.TXT));
    store.pass(HOUR.multipliedBy(2));
    useUpBudget();
    assertThat(store.refusals(put(POOL, txt(1)))).containsExactly(OVER_BUDGET);
  }

  @Test
  void planRefundsOnlyTheSameValues() {
    accept(delete(host(1)), delete(host(2)));
    accept(store.enact(store.plan(host(1), only(a(1)), host(2), only(a(99))), Command.Mode.ATOMIC));
    assertSpent(0, 1);
  }

  @Test
  void rollBackRefundsOnlyWhatItsEditHasTaken() {
    useUpBudget();
    accept(put(CHALLENGE, txt(1)), put(CHALLENGE, txt(2)), rollBack(CHALLENGE));
    accept(delete(host(1)), rollBack(host(1)));
    assertSpent(6, 0);
  }

  @Test
  void oneCommandRetiresNoMoreThanTheShareOfTheZone() {
    List<Command.Deletion> seven =
        IntStream.rangeClosed(1, 7)
            .mapToObj(i -> new Command.Deletion(DomainName.of(host(i)), Optional.empty()))
            .toList();
    assertThat(store.refusals(new Command.DeleteRecordSets(seven, List.of(), List.of())))
        .containsExactly(OVER_BUDGET);
  }

  @Test
  void formatSevenCountsRoutineAndRefundsNothing() {
    store.format(7);
    accept(put(CHALLENGE, txt(1)), delete(CHALLENGE), delete(host(1)), put(host(1), a(1)));
    assertSpent(2, 1);
    accept(put(PC, a(1), aaaa(1), DHCID));
    assertThat(store.refusals(put(PC, a(2), aaaa(2)))).contains("max-removal " + PC);
  }

  private void useUpBudget() {
    IntStream.rangeClosed(25, 30).forEach(i -> accept(put(host(i), a(99))));
    assertThat(store.refusals(put(host(24), a(99)))).containsExactly(OVER_BUDGET);
  }

  private void assertSpent(int changes, int deletions) {
    Zone zone = store.state().zones().find(ZONE).orElseThrow();
    assertThat(zone.spent().within(HOUR, store.now())).as("changes").isEqualTo(changes);
    assertThat(10 - zone.settings().retirement(ZONE).orElseThrow().left(store.now()))
        .as("deletions")
        .isEqualTo(deletions);
  }

  private void accept(Command... commands) {
    for (Command command : commands) {
      assertThat(store.refusals(command)).as("%s", command).isEmpty();
    }
  }

  private Command put(String owner, RecordSet... sets) {
    return new Command.PutRecordSets(
        Stream.of(sets).map(it -> new Command.Put(DomainName.of(owner), it)).toList(),
        List.of(),
        List.of(leases));
  }

  private Command delete(String owner) {
    return store.delete(owner, leases);
  }

  private Command delete(String owner, RecordType type) {
    return new Command.DeleteRecordSets(
        List.of(new Command.Deletion(DomainName.of(owner), Optional.of(type))),
        List.of(),
        List.of(leases));
  }

  private static Command rollBack(String owner) {
    return new Command.RollBack(
        new Command.Selection.Endpoints(List.of(DomainName.of(owner))),
        new Command.Destination.Previous(),
        List.of(),
        false);
  }

  private static String host(int number) {
    return "host%d.example.".formatted(number);
  }

  private static RecordSet txt(int value) {
    return RecordSet.of(RecordType.TXT, 60, Rdata.of(new byte[] {1, (byte) value}));
  }

  private static RecordSet aaaa(int last) {
    byte[] address = new byte[16];
    address[15] = (byte) last;
    return RecordSet.of(RecordType.AAAA, 60, Rdata.of(address));
  }
}
