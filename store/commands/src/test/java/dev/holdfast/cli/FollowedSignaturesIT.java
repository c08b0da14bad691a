package dev.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.signer.Signer;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.process.Program;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A primary that signs its zone wrongly for a while. It needs BIND's tools on the PATH.
@Tag("thorough")
class FollowedSignaturesIT {

  private static final String ZONE = "signed.test.";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final AtomicReference<Zones> zones = new AtomicReference<>(Zones.NONE);
  private final AtomicInteger transfers = new AtomicInteger();

  @TempDir Path directory;

  @Test
  void lastValidCopyStaysUntilThePrimarySendsAValidOne() throws Exception {
    run("dnssec-keygen", "-q", "-a", "ED25519", "-f", "KSK", ZONE);
    publish(signed(1, "192.0.2.1"));
    try (DnsServer primary = primary()) {
      String address = "127.0.0.1:" + primary.addresses().getFirst().getPort();
      CompletableFuture<Cli> follower =
          CompletableFuture.supplyAsync(
              () -> SharedNode.run("zone", "follow", ZONE, "--from", address),
              Executors.newVirtualThreadPerTaskExecutor());
      await().atMost(TIMEOUT).until(() -> values().contains("192.0.2.1"));

      int before = transfers.get();
      publish(signed(2, "192.0.2.2").replaceFirst("192\\.0\\.2\\.2", "192.0.2.66"));
      await().atMost(TIMEOUT).until(() -> transfers.get() > before + 1);
      assertThat(values()).contains("192.0.2.1").doesNotContain("192.0.2.66");

      publish(signed(3, "192.0.2.3"));
      await().atMost(TIMEOUT).until(() -> values().contains("192.0.2.3"));
      SharedNode.done("zone", "take-over", ZONE, "--from", address);
      assertThat(follower.get(60, TimeUnit.SECONDS).exitCode()).isZero();
    }
  }

  private static String values() {
    return SharedNode.run("records", "get", "www." + ZONE).out();
  }

  private DnsServer primary() {
    TransferResponder responder =
        new TransferResponder(
            new TsigVerifier(TsigKeys.NONE),
            AnswerPolicy.ALWAYS,
            (_, _, _) -> {
              transfers.incrementAndGet();
              return Optional.empty();
            },
            new ZoneHistory(1, _ -> false),
            Signer.withoutSecret());
    return DnsServer.start(
        DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .transfers(responder)
            .build(),
        zones::get,
        AnswerPolicy.ALWAYS,
        DnsServerListener.NONE);
  }

  private void publish(String text) throws Exception {
    ZoneFile file = ZoneFileReader.read(Files.writeString(directory.resolve("published"), text));
    Zone zone = Zone.create(file.apex(), file.soa(), 0);
    for (var endpoint : file.endpoints().entrySet()) {
      Change change = new Change("test", "", Instant.EPOCH, 1);
      zone = zone.enact(endpoint.getKey(), new Live(1, endpoint.getValue(), change));
    }
    zones.set(Zones.NONE.with(zone.with(Serial.of(file.serial()))));
  }

  /// The zone has short refresh and retry times, so that no NOTIFY is needed.
  private String signed(int serial, String address) throws Exception {
    Files.writeString(
        directory.resolve("zone"),
        """
        $ORIGIN %s
        $TTL 60
        @ SOA ns host %d 1 1 600 60
        @ NS ns
        ns A 127.0.0.1
        www A %s
        """
            .formatted(ZONE, serial, address));
    run("dnssec-signzone", "-q", "-z", "-S", "-o", ZONE, "-f", "signed", "zone");
    return Files.readString(directory.resolve("signed"));
  }

  private void run(String... command) throws Exception {
    Program.of(command).in(directory).output();
  }
}
