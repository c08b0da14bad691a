package dev.holdfast.server.signing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.dns.transfer.Secondary;
import dev.holdfast.endpoint.Change;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.outside.Report;
import dev.holdfast.outside.Targets;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Encrypted;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.server.translation.zone.UnsignedServers;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which servers keep a zone from asking for its DS.
class PropagationTest {

  private static final DomainName APEX = DomainName.of("example.");

  @ParameterizedTest
  @CsvSource({"7,7,false,false", "6,7,false,true", "99,7,true,true", "99,6,false,true"})
  void aSecondaryCountsOnlyWithACopyFromTheNodes(
      int held, int notified, boolean foreign, boolean lags) {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 53);
    Secondary copy =
        new Secondary(
            APEX,
            address,
            Serial.of(notified),
            Optional.of(Serial.of(held)),
            foreign ? Secondary.State.AHEAD : Secondary.State.CURRENT,
            Duration.ZERO,
            "",
            Optional.empty());
    Propagation propagation = new Propagation(_ -> List.of(address), () -> List.of(copy));

    assertThat(
            propagation
                .laggingServer(zone(false), 1, () -> new MemberReports(new TreeMap<>()))
                .isPresent())
        .isEqualTo(lags);
  }

  @ParameterizedTest
  @CsvSource({
    "www.example.,false,true",
    "www.example.,true,false",
    "www.inner.example.,false,false",
    "www.other.,false,false"
  })
  void anOutsideTargetWithNamesOfTheZoneIsWaitedFor(String name, boolean ignored, boolean waits) {
    Zone zone = zone(ignored);
    Report report = new Report(1, new Change("enactor", "", Instant.EPOCH, 1));
    Zones zones =
        Zones.NONE.with(zone).with(Zone.create(DomainName.of("inner.example."), zone.soa(), 0));
    Targets targets =
        Targets.NONE.with(ExternalProvider.unknown("bind").with(DomainName.of(name), report));

    assertThat(UnsignedServers.targetWithoutSignatures(targets, zones, zone).isPresent())
        .isEqualTo(waits);
  }

  private static Zone zone(boolean ignoresTargets) {
    Duration day = Duration.ofDays(1);
    SigningPolicy policy =
        new SigningPolicy(
            day,
            day,
            day,
            day,
            false,
            List.of(),
            Optional.empty(),
            ignoresTargets,
            false,
            Optional.empty());
    KeyRole key =
        KeyRole.of(
            new SigningKey(Dnskey.of(Dnskey.KSK, 15, new byte[1]), new Encrypted("s", "")),
            Instant.EPOCH);
    Signing signing =
        Signing.begin(
            policy, Stage.of(Stage.Kind.STARTING, List.of(), day), key, key, Instant.EPOCH);
    Zone zone = Zone.create(APEX, new Soa(60, APEX, APEX, 1, 1, 1, 1), 0).with(Serial.of(7));
    return zone.with(zone.settings().withSigning(Optional.of(signing)));
  }
}
