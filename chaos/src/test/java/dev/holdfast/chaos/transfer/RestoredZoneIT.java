package dev.holdfast.chaos.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.chaos.cluster.Cluster;
import dev.holdfast.chaos.cluster.ClusterOptions;
import dev.holdfast.chaos.cluster.EmptyZone;
import dev.holdfast.chaos.cluster.NodeProcess;
import dev.holdfast.client.BackupDownload;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.FreePorts;
import dev.holdfast.testing.dns.SecondaryServer;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.SaveBackupRequest;
import dev.holdfast.zone.Serial;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferIn;

/// A secondary that has newer records than the backup takes the restored ones.
@Tag("thorough")
class RestoredZoneIT {

  private static final String ZONE = "eu.example.";
  private static final String HOST = "www." + ZONE;

  @TempDir private Path directory;

  @Test
  void aSecondaryThatWasAwayGetsTheWholeRestoredZone() throws Exception {
    ClusterOptions options =
        ClusterOptions.small("restored")
            .withNodes("a")
            .withSetting("dns: {transfer_to: [127.0.0.0/8]}");
    try (Cluster cluster = Cluster.start(options);
        HoldfastClient client = cluster.client("restored")) {
      client.zones().create(EmptyZone.named(ZONE));
      put(client, "192.0.2.1");
      Path backup = save(client);
      put(client, "192.0.2.2");
      NodeProcess node = cluster.nodes().getFirst();
      try (SecondaryServer secondary =
          SecondaryServer.start(
              SecondaryServer.Kind.BIND,
              directory.resolve("bind"),
              FreePorts.next(),
              ZONE,
              List.of(node.dnsAddress()))) {
        awaitAddress(secondary.address(), "192.0.2.2");
        Serial before = serial(secondary.address());
        secondary.stop();

        cluster.restore(backup);
        secondary.start();

        awaitAddress(secondary.address(), "192.0.2.1");
        assertThat(serial(secondary.address()).isAfter(before)).isTrue();
        ZoneTransferIn changes =
            ZoneTransferIn.newIXFR(
                Name.fromConstantString(ZONE), before.value(), false, node.dnsAddress(), null);
        changes.run();
        assertThat(changes.isAXFR()).isTrue();
      }
    }
  }

  private static void put(HoldfastClient client, String address) {
    client
        .recordSets()
        .put(
            PutRecordSetsRequest.newBuilder()
                .addRecordSets(
                    RecordSet.newBuilder()
                        .setName(HOST)
                        .setType("A")
                        .setTtlSeconds(60)
                        .addValues(address))
                .build());
  }

  private Path save(HoldfastClient client) throws Exception {
    Path backup = directory.resolve("backup");
    try (BackupDownload download = client.backups().save(SaveBackupRequest.getDefaultInstance());
        OutputStream out = Files.newOutputStream(backup)) {
      download.writeTo(out);
    }
    return backup;
  }

  private static void awaitAddress(InetSocketAddress server, String address) {
    await()
        .atMost(Duration.ofSeconds(60))
        .ignoreExceptions()
        .until(() ->
            ((ARecord) answer(server, HOST, Type.A)).getAddress().getHostAddress().equals(address));
  }

  private static Serial serial(InetSocketAddress server) throws Exception {
    return Serial.of(((SOARecord) answer(server, ZONE, Type.SOA)).getSerial());
  }

  private static Record answer(InetSocketAddress server, String name, int type) throws Exception {
    return new SimpleResolver(server)
        .send(Message.newQuery(Record.newRecord(Name.fromString(name), type, DClass.IN)))
        .getSection(Section.ANSWER)
        .getFirst();
  }
}
