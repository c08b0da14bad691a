package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.testing.LogLines;
import dev.holdfast.testing.TestSize;
import dev.holdfast.testing.TestTimeouts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Three enactors of one target whose markers, processes and clocks are disturbed, against real
/// servers. The newest plan arrives, and no answer is empty or goes back.
@Tag("long")
class DisturbedTargetTest {

  @TempDir Path directory;

  static List<NameServer.Kind> servers() {
    return TestSize.choose(List.of(NameServer.Kind.KNOT), List.of(NameServer.Kind.values()));
  }

  /// With and without a newer plan afterwards.
  @ParameterizedTest
  @MethodSource("servers")
  void editedMarkersAreRepaired(NameServer.Kind kind) throws Exception {
    try (ThreeEnactors all = new ThreeEnactors(kind, directory, 2)) {
      for (int i = 0; i < 3; i++) {
        all.enactor(i).start();
      }
      List<List<String>> edits =
          List.of(
              List.of("generation=1"),
              List.of("generation=999999"),
              List.of(text(all, 1)),
              List.of(text(all, 1), text(all, 2)),
              List.of("mine"));
      for (List<String> edit : edits) {
        replaceMarker(all, edit);
        all.awaitNewest();
        replaceMarker(all, edit);
        all.publish();
        all.awaitNewest();
      }

      all.assertNeverBackwardOrEmpty();
    }
  }

  /// What a marker with one endpoint has.
  private static String text(ThreeEnactors all, long generation) {
    DomainName marker = Markers.root(all.zone());
    return MarkerText.text(
        MarkerText.recordSet(
            marker, all.zone(), new TreeMap<>(Map.of(all.name("api"), generation))));
  }

  private void replaceMarker(ThreeEnactors all, List<String> texts) throws Exception {
    Name marker = DnsjavaRecords.name(Markers.root(all.zone()));
    Update update = new Update(DnsjavaRecords.name(all.zone()));
    update.delete(marker, Type.TXT);
    for (String text : texts) {
      update.add(new TXTRecord(marker, DClass.IN, 60, text));
    }
    SimpleResolver resolver = new SimpleResolver(all.server().address());
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTCP(true);
    resolver.setTSIGKey(TsigKey.read(directory.resolve("key")).tsig());
    assertThat(resolver.send(update).getRcode()).isEqualTo(Rcode.NOERROR);
  }

  @ParameterizedTest
  @MethodSource("servers")
  void theServerCrashesAndStartsAgain(NameServer.Kind kind) throws Exception {
    try (ThreeEnactors all = new ThreeEnactors(kind, directory, 2)) {
      for (int i = 0; i < 3; i++) {
        all.enactor(i).start();
      }
      for (int round = 0; round < 3; round++) {
        all.publish();
        all.server().restart();
        all.awaitNewest();
      }

      all.assertNeverBackwardOrEmpty();
    }
  }

  /// TSIG allows 5 minutes.
  @ParameterizedTest
  @MethodSource("servers")
  void clocksDifferByTenMinutes(NameServer.Kind kind) throws Exception {
    try (LogLines log = LogLines.of(TargetEnactor.class);
        ThreeEnactors all = new ThreeEnactors(kind, directory, 2)) {
      for (int i = 0; i < 3; i++) {
        all.enactor(i).start();
      }
      all.publish();
      all.awaitNewest();

      all.enactor(0).shiftClock(Duration.ofMinutes(10));
      all.enactor(1).shiftClock(Duration.ofMinutes(-10));
      all.publish();
      all.awaitNewest();
      all.enactor(0).shiftClock(Duration.ZERO);
      all.enactor(1).shiftClock(Duration.ZERO);
      all.enactor(2).shiftClock(Duration.ofMinutes(10));
      all.publish();
      all.awaitNewest();

      all.assertNeverBackwardOrEmpty();
      assertThat(log.lines()).anyMatch(line -> line.contains("clocks"));
    }
  }
}
