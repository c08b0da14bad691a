package dev.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.holdfast.access.Principal;
import dev.holdfast.access.Scope;
import dev.holdfast.drift.Orphans;
import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.guard.Retirement;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.Pool;
import dev.holdfast.zone.Soa;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A command cannot be made with arguments beyond their limits, so none reaches the log.
class CommandArgumentsTest {
  private static final DomainName ZONE = DomainName.of("example.");
  private static final int YEAR_SECONDS = 366 * 86_400;

  private record Range(String name, int least, int most, IntFunction<Object> make) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Range> ranges() {
    Duration second = Duration.ofSeconds(1);
    return Stream.of(
        new Range("check", 1, 1000, n -> new Backend(text(n), "", List.of())),
        new Range("weight", 0, 65_535, n -> new Backend("web", "", n, List.of())),
        new Range("pool", 1, 400, n -> new Backend("web", "", Collections.nCopies(10, text(n)))),
        new Range(
            "planner of backends", 1, 255, n -> new Command.ReportBackends(text(n), List.of())),
        new Range(
            "removed check",
            1,
            1000,
            n -> new Command.ReportBackends("one", List.of(), false, true, List.of(text(n)))),
        new Range(
            "reporting planner",
            1,
            255,
            n ->
                new Command.ReportPlanner(
                    text(n),
                    new PlannerStatus.Summary("", 0, 0),
                    false,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of())),
        new Range("forgotten planner", 1, 255, n -> new Command.ForgetPlanner(text(n))),
        new Range("claiming target", 1, 63, n -> new Command.ClaimEnactment(text(n), 1, second)),
        new Range(
            "reporting target", 1, 63, n -> new Command.ReportEnactment(text(n), 1, List.of())),
        new Range("forgotten target", 1, 63, n -> new Command.ForgetTarget(text(n))),
        new Range(
            "claim",
            1,
            7 * 86_400,
            n -> new Command.ClaimEnactment("bind", 1, Duration.ofSeconds(n))),
        new Range("token", 1, 63, n -> new Command.RevokeToken(text(n))),
        new Range("added token", 1, 63, n -> token(text(n), 1)),
        new Range("validity of a token", 1, YEAR_SECONDS, n -> token("ci", n)),
        new Range("drained networks", 1, 256, n -> drain(n, 1, 1)),
        new Range("scopes of a drain", 1, 1000, n -> drain(1, n, 1)),
        new Range("drain", 1, YEAR_SECONDS, n -> drain(1, 1, n)),
        new Range("history", 0, 100, n -> new Command.SetHistoryLimit(ZONE, n)),
        new Range("share of a budget", 0, 100, n -> budget(n, 1)),
        new Range("window of a budget", 1, 7 * 86_400, n -> budget(1, n)),
        new Range("principal", 1, 255, n -> new Principal(text(n))),
        new Range(
            "age of plans",
            0,
            YEAR_SECONDS,
            n -> new Command.CleanUp(1, Duration.ofSeconds(n), Optional.empty())),
        new Range(
            "age of deleted names",
            0,
            YEAR_SECONDS,
            n -> new Command.CleanUp(1, second, Optional.of(Duration.ofSeconds(n)))),
        new Range(
            "override",
            1,
            YEAR_SECONDS,
            n ->
                new Command.GrantOverride(
                    List.of("velocity"), List.of(ZONE), Duration.ofSeconds(n), 1)),
        new Range(
            "healthy share", 0, 100, n -> new FailurePolicy(n, FailurePolicy.Action.FAIL_OPEN)),
        new Range(
            "weight in a pool",
            1,
            RecordSet.MAX_WEIGHT,
            n -> new Pool.Member(StoreFixture.a(1).rdata().getFirst(), n, Pool.Status.UP)),
        new Range(
            "orphans",
            0,
            1000,
            n -> new Orphans.Report(ZONE, Collections.nCopies(Math.max(n, 0), ZONE), n, false)),
        new Range("budget of retirement", 1, 1000, n -> new Retirement.Terms(second, n, second)),
        new Range(
            "delay of retirement",
            1,
            30 * 86_400,
            n -> new Retirement.Terms(Duration.ofSeconds(n), 1, second)),
        new Range("validity of signatures", 1, 180, n -> signing(n, 0, 0, 0)),
        new Range("propagation", 0, 30, n -> signing(1, n, 0, 0)),
        new Range("lifetime of the ZSK", 0, 3650, n -> signing(1, 0, n, 0)),
        new Range("lifetime of the KSK", 0, 3650, n -> signing(1, 0, 0, n)));
  }

  @ParameterizedTest
  @MethodSource("ranges")
  void acceptsBothEndsOfARangeAndNothingBeyond(Range range) {
    assertThatNoException().isThrownBy(() -> range.make.apply(range.least));
    assertThatNoException().isThrownBy(() -> range.make.apply(range.most));
    assertThatIllegalArgumentException().isThrownBy(() -> range.make.apply(range.least - 1));
    assertThatIllegalArgumentException().isThrownBy(() -> range.make.apply(range.most + 1));
  }

  @Test
  void aReportCountsTheOrphansThatItCannotList() {
    assertThat(Orphans.Report.of(ZONE, Collections.nCopies(1003, ZONE), false).unlisted())
        .isEqualTo(3);
  }

  @Test
  void theTimesOfAnSoaMayBeZeroButNotNegative() {
    assertThatNoException().isThrownBy(() -> new Soa(0, ZONE, ZONE, 0, 0, 0, 0));
    assertThatExceptionOfType(InvalidRecordException.class)
        .isThrownBy(() -> new Soa(0, ZONE, ZONE, 0, 0, 0, -1));
  }

  @Test
  void aLookupFindsUpToAThousandAddressesOfEitherFamily() {
    Rdata six = Rdata.of(new byte[16]);

    assertThat(found(1000, six).found().orElseThrow()).hasSize(1000);
    assertThatIllegalArgumentException().isThrownBy(() -> found(1001, six));
    assertThatIllegalArgumentException().isThrownBy(() -> found(1, Rdata.of(new byte[5])));
  }

  @Test
  void aPartOfAReportCannotBothChangeAndRemoveACheck() {
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new Command.ReportBackends(
                "one", List.of(new Backend("web", "", List.of())), false, true, List.of("web")));
  }

  private static Backend found(int count, Rdata value) {
    return new Backend("lookup", "", 0, List.of(), Optional.of(Collections.nCopies(count, value)));
  }

  private static SigningPolicy signing(
      int validityDays, int propagationDays, int zskDays, int kskDays) {
    return new SigningPolicy(
        Duration.ofDays(validityDays),
        Duration.ofDays(propagationDays),
        Duration.ofDays(zskDays),
        Duration.ofDays(kskDays),
        false,
        Collections.nCopies(SigningPolicy.MAX_PARENT_SERVERS, "127.0.0.1:53"));
  }

  private static Command token(String id, int seconds) {
    return new Command.AddToken(
        id,
        new Principal("ada"),
        Digest.ofContent(new byte[0]),
        Optional.empty(),
        Optional.of(Duration.ofSeconds(seconds)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Command drain(int networks, int scopes, int seconds) {
    return new Command.Drain(
        Collections.nCopies(networks, Network.of("192.0.2.0/24")),
        Collections.nCopies(scopes, Scope.STORE),
        Optional.of(Duration.ofSeconds(seconds)));
  }

  private static GuardSettings budget(int percent, int seconds) {
    return new GuardSettings(
        OptionalInt.empty(),
        OptionalInt.empty(),
        Optional.empty(),
        OptionalInt.of(percent),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(Duration.ofSeconds(seconds)));
  }

  private static String text(int length) {
    return "x".repeat(length);
  }
}
