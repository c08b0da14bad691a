package dev.holdfast.dns.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.zonefile.TestZones;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.FloorsBelow;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.xbill.DNS.Message;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;

class SecondaryNotifierTest {

  private static final DomainName ZONE = DomainName.of("example.");

  private final AtomicReference<Zones> zones = new AtomicReference<>(atSerial(1));
  private final AtomicReference<List<SecondaryAddress>> listed = new AtomicReference<>();
  private final AtomicReference<List<SecondaryAddress>> others = new AtomicReference<>(List.of());
  private RecordingSecondary secondary;
  private SecondaryNotifier notifier;

  @BeforeEach
  void start() throws Exception {
    secondary = new RecordingSecondary(1);
    list(secondary);
    notifier =
        new SecondaryNotifier(
                zones::get,
                () -> true,
                zone -> (zone.equals(ZONE) ? listed : others).get(),
                _ -> Optional.empty(),
                new SecondaryClient(List.of(InetAddress.getLoopbackAddress()), TsigKeys.NONE))
            .start();
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> notifier.secondaries().stream().anyMatch(it -> it.serial().isPresent()));
  }

  @AfterEach
  void close() {
    notifier.close();
    secondary.close();
  }

  private void list(RecordingSecondary... all) {
    listed.set(
        Stream.of(all).map(it -> new SecondaryAddress(it.address(), Optional.empty())).toList());
  }

  private static Zones atSerial(int serial) {
    return TestZones.of(
        """
        $ORIGIN example.
        $TTL 600
        @ SOA ns1 hostmaster %d 7200 900 1209600 300
        @ NS ns1.elsewhere.
        """
            .formatted(serial));
  }

  @Test
  void sendsNoNotifyToASecondaryThatIsCurrent() {
    assertThat(secondary.notifies()).isEmpty();
  }

  @Test
  void sendsTheSerialOfAChange() {
    zones.set(atSerial(2));

    await().atMost(TestTimeouts.WAIT).until(() -> !secondary.notifies().isEmpty());
    assertThat(serial(secondary.notifies().getFirst())).isEqualTo(2);
  }

  @Test
  void repeatsNotifyUntilTheSecondaryIsCurrent() {
    zones.set(atSerial(2));

    await().atMost(TestTimeouts.WAIT).until(() -> secondary.notifies().size() > 1);
    assertThat(notifier.secondaries().getFirst().behind()).isPositive();
    secondary.setSerial(2);
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> notifier.secondaries().getFirst().behind().isZero());
  }

  @Test
  void followsAChangedListOfSecondaries() throws Exception {
    try (RecordingSecondary added = new RecordingSecondary(1)) {
      list(secondary, added);
      notifier.reconfigure();
      assertThat(notifier.secondaries())
          .hasSize(2)
          .filteredOn(it -> it.address().equals(secondary.address()))
          .extracting(Secondary::state)
          .containsExactly(Secondary.State.CURRENT);

      list(added);
      notifier.reconfigure();
      assertThat(notifier.secondaries())
          .extracting(Secondary::address)
          .containsExactly(added.address());
    }
  }

  @Test
  void notifiesANewSecondaryThatHasNoCopy() throws Exception {
    try (RecordingSecondary added = new RecordingSecondary(RecordingSecondary.NO_COPY)) {
      list(added);
      notifier.reconfigure();

      await().atMost(TestTimeouts.WAIT).until(() -> !added.notifies().isEmpty());
      assertThat(serial(added.notifies().getFirst())).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {RecordingSecondary.NO_ZONE, RecordingSecondary.SILENT})
  void announcesAZoneWithBackoffWhileItsSerialIsUnknown(long behaviour) throws Exception {
    try (RecordingSecondary added = new RecordingSecondary(behaviour)) {
      long start = System.nanoTime();
      list(added);
      notifier.reconfigure();

      await().atMost(TestTimeouts.WAIT).until(() -> added.notifies().size() >= 4);
      assertThat(Duration.ofNanos(System.nanoTime() - start))
          .as("three pauses that double")
          .isGreaterThan(Duration.ofMillis(200 + 400 + 800));
    }
  }

  @Test
  void announcementsKeepTheRateLimitAndLetAChangePass() throws Exception {
    try (RecordingSecondary lacking = new RecordingSecondary(RecordingSecondary.NO_ZONE)) {
      Zones many = manyZones();
      Zone model = many.find(ZONE).orElseThrow();
      long start = System.nanoTime();
      others.set(List.of(new SecondaryAddress(lacking.address(), Optional.empty())));
      zones.set(many);
      await().atMost(TestTimeouts.WAIT).until(() -> lacking.notifies().size() > 30);

      zones.set(many.with(model.with(Serial.of(2))));
      await().atMost(TestTimeouts.WAIT).until(() -> !secondary.notifies().isEmpty());
      int announced = lacking.notifies().size();
      long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
      assertThat(announced).isLessThan(500).isLessThanOrEqualTo(20 * (int) (seconds + 2) + 1);
    }
  }

  /// Each query holds a socket until its timeout of 2 s.
  @Test
  void aSilentSecondaryGetsALimitedNumberOfQueriesAtATime() throws Exception {
    try (RecordingSecondary silent = new RecordingSecondary(RecordingSecondary.SILENT)) {
      long start = System.nanoTime();
      others.set(List.of(new SecondaryAddress(silent.address(), Optional.empty())));
      zones.set(manyZones());

      await().atMost(TestTimeouts.WAIT).until(() -> silent.droppedQueries() > 256);
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(2));

      silent.setSerial(1);
      await()
          .atMost(TestTimeouts.WAIT)
          .until(() -> notifier.secondaries().stream().allMatch(it -> it.serial().isPresent()));
    }
  }

  private static Zones manyZones() {
    Zones many = atSerial(1);
    Zone model = many.all().iterator().next();
    for (int i = 0; i < 600; i++) {
      DomainName name = DomainName.of("a%d.".formatted(i));
      many = many.with(Zone.create(name, model.soa(), 0, FloorsBelow.NONE));
    }
    return many;
  }

  @Test
  void sendsARequestedNotifyToASecondaryThatIsCurrent() {
    assertThat(request()).containsExactly("");
    assertThat(secondary.notifies()).hasSize(1);
    assertThat(notifier.secondaries().getFirst().state()).isEqualTo(Secondary.State.CURRENT);
  }

  @Test
  void aSourceAddressThatTheMachineLacksIsNamed() {
    Optional<InetAddress> foreign = Optional.of(InetAddress.ofLiteral("192.0.2.1"));
    listed.set(List.of(new SecondaryAddress(secondary.address(), Optional.empty(), foreign)));
    assertThat(request().getFirst())
        .startsWith("the node cannot send from the source address 192.0.2.1");
  }

  @Test
  void aHostNameHasOneRowWhateverItsAddressesWere() throws Exception {
    int port = secondary.address().getPort();
    listAt(InetSocketAddress.createUnresolved("ns2.example", port));
    notifier.reconfigure();
    await()
        .atMost(TestTimeouts.WAIT)
        .until(() -> notifier.secondaries().getFirst().problem().endsWith("is unknown"));

    byte[] loopback = secondary.address().getAddress().getAddress();
    listAt(new InetSocketAddress(InetAddress.getByAddress("ns2.example", loopback), port));
    await()
        .atMost(TestTimeouts.WAIT)
        .untilAsserted(() ->
            assertThat(notifier.secondaries())
                .extracting(Secondary::state)
                .containsExactly(Secondary.State.CURRENT));

    listAt(InetSocketAddress.createUnresolved("ns2.example", port));
    zones.set(Zones.NONE);
    await().atMost(TestTimeouts.WAIT).until(() -> notifier.secondaries().isEmpty());
  }

  private void listAt(InetSocketAddress address) {
    listed.set(List.of(new SecondaryAddress(address, Optional.empty())));
  }

  /// Returns the problem at each secondary.
  private List<String> request() {
    return notifier.request(ZONE).orElseThrow().stream().map(it -> it.join().problem()).toList();
  }

  @Test
  void proposesOneSerialThatIsAfterThoseOfAllSecondaries() throws Exception {
    try (RecordingSecondary near = new RecordingSecondary(50);
        RecordingSecondary far = new RecordingSecondary(2026120100)) {
      list(near, far);
      notifier.reconfigure();

      await()
          .atMost(TestTimeouts.WAIT)
          .untilAsserted(() ->
              assertThat(notifier.secondaries())
                  .extracting(Secondary::raiseTo)
                  .containsOnly(Optional.of(Serial.of(2026120101))));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 2026010100})
  void aSecondaryWithoutTheSignaturesIsNotCurrentWhateverItsSerial(int serial) {
    secondary.setSerial(serial);
    Zone zone = atSerial(2).all().iterator().next();
    Instant now = Instant.now();
    KeyRole key =
        KeyRole.of(
            new SigningKey(Dnskey.of(Dnskey.KSK, 15, new byte[1]), new Encrypted("s", "")), now);
    Stage stage = Stage.of(Stage.Kind.STARTING, List.of(), Duration.ZERO);
    Signing signing = Signing.begin(SigningPolicy.DEFAULT, stage, key, key, now);

    zones.set(Zones.NONE.with(zone.with(zone.settings().withSigning(Optional.of(signing)))));

    Secondary copy =
        await()
            .atMost(TestTimeouts.WAIT)
            .until(() -> notifier.secondaries().getFirst(), it -> it.state().isStuck());
    assertThat(copy.behind()).isPositive();
  }

  private static long serial(Message notify) {
    return ((SOARecord) notify.getSection(Section.ANSWER).getFirst()).getSerial();
  }
}
