package dev.holdfast.server;

import static dev.holdfast.server.BareState.plain;
import static dev.holdfast.server.PooledNames.alias;
import static dev.holdfast.server.PooledNames.pooled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.access.Scope;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.drain.Drain;
import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.call.CallDeadline;
import dev.holdfast.server.drift.DrainScan;
import dev.holdfast.server.drift.FullDrainSearch;
import dev.holdfast.server.drift.WaitingNames;
import dev.holdfast.server.effect.AppliedCommand;
import dev.holdfast.server.effect.Effects;
import dev.holdfast.zone.NameState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Goal: the index of addresses hides no name from a drain, and spares a small drain the other
/// names.
@Tag("thorough")
class DrainSearchTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final List<Scope> ALL = List.of(Scope.STORE);

  private static String name(int number) {
    return "n%05d.example.".formatted(number);
  }

  private static String address(int number) {
    return "10.1.%d.%d".formatted(number / 256, number % 256);
  }

  /// The first half of the names has pools, and the second half is static.
  private static BareState storeOf(int names) {
    BareState store = new BareState();
    store.createZone("example.");
    store.enact(
        IntStream.range(0, names)
            .mapToObj(i ->
                2 * i < names
                    ? pooled(name(i), "10.0.0.1 " + address(i))
                    : plain(name(i), RecordType.A, address(i)))
            .toList());
    return store;
  }

  private static Drain drain(Network network, Instant began) {
    return new Drain(
        0, List.of(network), ALL, Optional.empty(), new Change("root", "", began, 1), false);
  }

  private static DrainScan survey(BareState store, Drain drain) {
    return new DrainScan(
        new WaitingNames(),
        store.state(),
        store.now(),
        drain,
        ALL,
        ZoneViews.single(() -> store.state().zones()));
  }

  @Test
  void aPreviewAtOneNameCostsAtMostTwiceAsMuchAmongTenTimesTheNames() {
    long few = costOfPreview(3_000);
    assertThat(costOfPreview(30_000)).isLessThan(2 * few);
  }

  private static long costOfPreview(int names) {
    BareState store = storeOf(names);
    Network network = Network.of(address(7) + "/32");
    Command command = new Command.Drain(List.of(network), ALL, Optional.empty());
    return BareState.cost(
        turn -> store.enact(List.of(pooled(name(100), "10.0.0." + turn))),
        () -> {
          assertThat(survey(store, drain(network, store.now())).remaining(Optional.empty(), names))
              .hasSize(1);
          assertThat(
                  Effects.of(AppliedCommand.tried(store.state(), "root", command, store.now()))
                      .effect()
                      .getChangedCount())
              .isOne();
        });
  }

  @Test
  void aSummaryEndsAtTheDeadlineOfItsCall() throws Exception {
    BareState store = storeOf(10);
    DrainScan survey = survey(store, drain(Network.of("10.0.0.1/32"), store.now()));
    List<NameState> names = survey.remaining(Optional.empty(), Integer.MAX_VALUE);

    assertThat(
            CallDeadline.within(Integer.MAX_VALUE)
                .call(() -> survey.summary(names, false))
                .getRemainingCount())
        .isEqualTo(5);
    assertThatThrownBy(() -> CallDeadline.within(-1).run(() -> survey.summary(names, false)))
        .hasMessage("DEADLINE_EXCEEDED: The scan of 5 names did not finish in time");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void aSurveyFindsWhatAScanOfAllNamesFinds(int seed) {
    Random random = new Random(seed);
    int names = 4_000;
    BareState store = storeOf(names);
    for (int turn = 0; turn < 60; turn++) {
      IntSupplier some = () -> random.nextInt(8) * names / 8;
      String name = name(some.getAsInt());
      store.enact(
          List.of(
              switch (random.nextInt(6)) {
                case 0 -> plain(name, RecordType.A, address(some.getAsInt()));
                case 1 -> plain(name, RecordType.AAAA, "2001:db8::" + random.nextInt(2));
                case 2 -> alias(name, name(some.getAsInt()));
                case 3 -> pooled(name, name(some.getAsInt()));
                default -> pooled(name, address(some.getAsInt()), address(some.getAsInt() + 1));
              }));
      Rdata address =
          turn % 8 == 0
              ? RdataText.parse(RecordType.AAAA, "2001:db8::1")
              : RdataText.parse(RecordType.A, address(some.getAsInt() + random.nextInt(2)));
      Network network =
          Network.around(address, Byte.SIZE * address.length() - 3 * random.nextInt(3));
      compareWithScan(store, drain(network, store.now().minusSeconds(random.nextInt(2) * 30)));
    }
  }

  private static void compareWithScan(BareState store, Drain drain) {
    FullDrainSearch scan = FullDrainSearch.of(store.state().at(store.now()), ZONE, drain);
    DrainScan survey = survey(store, drain);
    List<NameState> found = survey.remaining(Optional.empty(), Integer.MAX_VALUE);
    assertThat(found.stream().map(NameState::owner).toList()).isEqualTo(scan.remaining());
    assertThat(survey.summary(List.of(), true).getConcernedCount()).isEqualTo(scan.concerned());
    if (!found.isEmpty()) {
      assertThat(
              survey.remaining(Optional.of(DrainScan.Place.of(found.getFirst())), 2).stream()
                  .map(NameState::owner)
                  .toList())
          .isEqualTo(scan.remaining().stream().skip(1).limit(2).toList());
    }
  }
}
