package dev.holdfast.dns.signer;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.tsig.TsigKeys;
import dev.holdfast.dns.tsig.TsigVerifier;
import dev.holdfast.dns.view.ParentRecords;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.protocol.delta.ZonesDelta;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.signing.KeyRole;
import dev.holdfast.signing.Signing;
import dev.holdfast.signing.SigningKey;
import dev.holdfast.signing.SigningPolicy;
import dev.holdfast.signing.Stage;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// A DNS server that signs the zones which a test gives it.
public final class SigningServer implements AutoCloseable {

  public static final ClusterSecret SECRET =
      new ClusterSecret(List.of(new byte[ClusterSecret.OCTETS]));

  private final ZoneHistory history = new ZoneHistory(1 << 16, _ -> true);
  private final Signer signer;
  private final DnsServer server;
  private volatile Zones zones = Zones.NONE;
  private volatile Duration clockAhead = Duration.ZERO;

  SigningServer(ClusterSecret secret) {
    this(secret, PrivateZones.NONE);
  }

  SigningServer(ClusterSecret secret, PrivateZones privateZones) {
    signer = new Signer(() -> secret, () -> Instant.now().plus(clockAhead), 1 << 24);
    TransferResponder transfers =
        new TransferResponder(
            new TsigVerifier(TsigKeys.NONE),
            AnswerPolicy.ALWAYS,
            (_, _, _) -> Optional.empty(),
            history,
            signer);
    server =
        DnsServer.start(
            DnsServerOptions.builder(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .transfers(transfers)
                .build(),
            new ZoneViews(() -> zones, privateZones, Optional.empty(), () -> ParentRecords.PUBLISH),
            AnswerPolicy.ALWAYS,
            TsigKeys.NONE,
            signer,
            DnsServerListener.NONE);
  }

  /// New keys, of a zone that has been signed for a while.
  public static Signing signing(Algorithm algorithm, int keys, boolean nsec3) {
    Instant now = Instant.now();
    SigningKey ksk = SECRET.encrypt(PrivateKey.random(algorithm), Dnskey.KSK);
    SigningKey zsk = keys == 1 ? ksk : SECRET.encrypt(PrivateKey.random(algorithm), Dnskey.ZSK);
    return Signing.begin(
        new SigningPolicy(
            Duration.ofDays(14), Duration.ZERO, Duration.ZERO, Duration.ZERO, nsec3, List.of()),
        Stage.of(Stage.Kind.SIGNED, List.of(), Duration.ZERO),
        KeyRole.of(zsk, now),
        KeyRole.of(ksk, now),
        now);
  }

  /// `signing` with NXDOMAIN for all clients.
  static Signing withNxdomain(Signing signing) {
    SigningPolicy was = signing.policy();
    return signing.with(
        new SigningPolicy(
            was.validity(),
            was.propagation(),
            was.zskLifetime(),
            was.kskLifetime(),
            was.nsec3(),
            List.of(),
            Optional.empty(),
            false,
            true,
            Optional.empty()));
  }

  public static Zone signed(Zone zone, Signing signing) {
    return zone.with(zone.settings().withSigning(Optional.of(signing)));
  }

  void publish(Zone zone) {
    zones = zones.with(zone);
    history.add(ZonesDelta.between(zones, zones));
    check();
  }

  /// Does what a node does twice a second.
  void check() {
    signer.check(zones, Optional.empty());
  }

  void setClockAhead(Duration ahead) {
    clockAhead = ahead;
    check();
  }

  Signer signer() {
    return signer;
  }

  InetSocketAddress address() {
    return server.addresses().getFirst();
  }

  /// @param question such as `www.example. A`
  static Message query(String question) {
    String[] words = question.split(" ", -1);
    return Message.newQuery(
        Record.newRecord(Name.fromConstantString(words[0]), Type.value(words[1]), DClass.IN));
  }

  /// Asks for signatures over UDP.
  Message ask(String question) throws IOException {
    return ask(question, ExtendedFlags.DO, false);
  }

  Message ask(String question, int ednsFlags, boolean tcp) throws IOException {
    SimpleResolver client = new SimpleResolver(address());
    client.setTimeout(TestTimeouts.WAIT);
    client.setEDNS(0, 1232, ednsFlags, List.of());
    client.setTCP(tcp);
    return client.send(query(question));
  }

  /// The zone, with its SOA once.
  List<Record> axfr(String apex) throws IOException, ZoneTransferException {
    ZoneTransferIn transfer = ZoneTransferIn.newAXFR(Name.fromString(apex), address(), null);
    transfer.run();
    return transfer.getAXFR().subList(1, transfer.getAXFR().size());
  }

  @Override
  public void close() {
    server.close();
  }
}
