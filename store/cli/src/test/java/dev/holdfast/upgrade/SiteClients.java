package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.xbill.DNS.ClientSubnetOption;
import org.xbill.DNS.DClass;
import org.xbill.DNS.EDNSOption;
import org.xbill.DNS.ExtendedFlags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;

/// The resolvers and secondaries of the site, inside and outside its networks.
///
/// The questions are those of the file `questions`, and one for each record set of the first
/// transfers, which the release serves. Every later round asks the same questions.
final class SiteClients {

  private static final String INSIDE = "127.0.10.1";
  private static final String OUTSIDE = "127.0.20.1";
  private static final String PROXY = "127.0.30.1";
  private static final int TIMEOUT_MILLIS = (int) MixedCluster.TIMEOUT.toMillis();

  /// With weights of 3 to 1, the chance that so many answers lack an address, or have the lighter
  /// one more often, is below one in a trillion.
  private static final int DRAWS = 201;

  /// The scripts change this zone in the same steps in every run, so its IXFR is the same too.
  private static final Name INCREMENTAL = Name.fromConstantString("dyn.example.");

  private enum Transport {
    UDP,
    TCP,
    TLS,
    PROXIED
  }

  /// @param subnet the address of the EDNS Client Subnet, or an empty string
  private record Client(
      String name, String address, Transport transport, String subnet, boolean validates) {}

  private static final List<Client> CLIENTS =
      List.of(
          new Client("insider", INSIDE, Transport.UDP, "", false),
          new Client("insider behind the proxy", INSIDE, Transport.PROXIED, "", true),
          new Client("outsider", OUTSIDE, Transport.UDP, "", false),
          new Client("outsider with DNSSEC", OUTSIDE, Transport.TLS, "", true),
          new Client("outsider in Europe", OUTSIDE, Transport.TCP, "198.51.100.0", false),
          new Client(
              "outsider with an internal subnet", OUTSIDE, Transport.UDP, "10.1.2.0", false));

  private final SiteFiles files;
  private final Set<Record> questions = new LinkedHashSet<>();
  private final Set<Record> weighted = new LinkedHashSet<>();
  private boolean isFirstRound = true;
  private long installedSerial;

  SiteClients(SiteFiles files) {
    this.files = files;
  }

  /// Transfers all zones and asks all questions, and returns a text for each result.
  Map<String, String> ask(Path directory) throws Exception {
    Map<String, String> seen = new TreeMap<>();
    DnsText text = new DnsText();
    readQuestions(directory);
    List<Name> zones = new ArrayList<>(List.of(Name.fromString("catalog.example.")));
    for (Path file : SiteFiles.list(directory.resolve("imports"))) {
      zones.add(Name.fromString(file.getFileName().toString().replaceFirst("zone$", "")));
    }
    String secret = Files.readString(directory.resolve("secondary.key")).split("\"")[3];
    TSIG key = new TSIG(TSIG.HMAC_SHA256, "secondary.", secret);
    for (Name zone : zones) {
      transfer("insider", INSIDE, ZoneTransferIn.newAXFR(zone, node(), null), text, seen);
      transfer("outsider", OUTSIDE, ZoneTransferIn.newAXFR(zone, node(), null), text, seen);
      transfer(
          "outsider with TSIG", OUTSIDE, ZoneTransferIn.newAXFR(zone, node(), key), text, seen);
    }
    isFirstRound = false;
    seen.put("incremental transfer of " + INCREMENTAL, incrementalTransfer(key));
    for (Client client : CLIENTS) {
      askAll(client, directory, text, seen);
    }
    return seen;
  }

  private InetSocketAddress node() {
    return new InetSocketAddress("127.0.0.1", files.port("dns"));
  }

  private void readQuestions(Path directory) throws IOException {
    for (String line : SiteFiles.lines(directory.resolve("questions"))) {
      String[] words = line.split(" ");
      Record question =
          Record.newRecord(
              Name.fromString(words[0]),
              Type.value(words[1]),
              line.endsWith(" CH") ? DClass.CH : DClass.IN);
      questions.add(question);
      if (line.endsWith(" weighted")) {
        weighted.add(question);
      }
    }
  }

  private void transfer(
      String client,
      String address,
      ZoneTransferIn transfer,
      DnsText text,
      Map<String, String> seen)
      throws IOException {
    String subject = "transfer of %s to %s".formatted(transfer.getName(), client);
    try {
      run(transfer, address);
    } catch (ZoneTransferException refused) {
      seen.put(subject, refused.getMessage());
      return;
    }
    seen.put(subject, "complete");
    List<Record> records = transfer.getAXFR();
    text.trustKeysIn(records);
    text.bySet(records).forEach((set, values) -> seen.put(subject + ": " + set, values));
    if (isFirstRound) {
      learnFrom(records);
    }
  }

  private void learnFrom(List<Record> records) {
    for (Record record : records) {
      if (!Set.of(Type.RRSIG, Type.NSEC, Type.NSEC3).contains(record.getType())) {
        questions.add(Record.newRecord(record.getName(), record.getType(), DClass.IN));
      }
      if (record instanceof SOARecord soa && soa.getName().equals(INCREMENTAL)) {
        installedSerial = soa.getSerial();
      }
    }
  }

  private static void run(ZoneTransferIn transfer, String address)
      throws IOException, ZoneTransferException {
    transfer.setLocalAddress(new InetSocketAddress(address, 0));
    transfer.setTimeout(MixedCluster.TIMEOUT);
    transfer.run();
  }

  private String incrementalTransfer(TSIG key) throws Exception {
    ZoneTransferIn transfer =
        ZoneTransferIn.newIXFR(INCREMENTAL, installedSerial, false, node(), key);
    run(transfer, OUTSIDE);
    if (!transfer.isIXFR()) {
      return transfer.isCurrent() ? "current" : "the whole zone";
    }
    DnsText text = new DnsText();
    return transfer.getIXFR().stream()
        .map(step ->
            "deletes %s, adds %s".formatted(text.bySet(step.deletes), text.bySet(step.adds)))
        .collect(Collectors.joining("; "));
  }

  private void askAll(Client client, Path directory, DnsText text, Map<String, String> seen)
      throws Exception {
    try (Connection connection = connect(client, directory)) {
      for (Record question : questions) {
        Map<String, Integer> counts = new TreeMap<>();
        for (int i = weighted.contains(question) ? DRAWS : 1; i > 0; i--) {
          Message query = query(question, client);
          Message response = new Message(connection.exchange(query.toWire()));
          assertThat(response.getHeader().getID()).isEqualTo(query.getHeader().getID());
          counts.merge(text.of(response), 1, Integer::sum);
        }
        seen.put(
            "answer to %s: %s %s"
                .formatted(client.name(), question.getName(), Type.string(question.getType())),
            counts.entrySet().stream()
                .sorted(Map.Entry.<String, Integer>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", or less often ")));
      }
    }
  }

  private static Message query(Record question, Client client) {
    List<EDNSOption> options =
        client.subnet().isEmpty()
            ? List.of()
            : List.of(new ClientSubnetOption(24, InetAddress.ofLiteral(client.subnet())));
    Message query = Message.newQuery(question);
    query.addRecord(
        new OPTRecord(1232, 0, 0, client.validates() ? ExtendedFlags.DO : 0, options),
        Section.ADDITIONAL);
    return query;
  }

  private interface Connection extends AutoCloseable {
    byte[] exchange(byte[] query) throws IOException;

    @Override
    void close() throws IOException;
  }

  private record Datagrams(DatagramSocket socket) implements Connection {
    @Override
    public byte[] exchange(byte[] query) throws IOException {
      socket.send(new DatagramPacket(query, query.length));
      DatagramPacket response = new DatagramPacket(new byte[4096], 4096);
      socket.receive(response);
      return Arrays.copyOf(response.getData(), response.getLength());
    }

    @Override
    public void close() {
      socket.close();
    }
  }

  private record Stream(Socket socket) implements Connection {
    @Override
    public byte[] exchange(byte[] query) throws IOException {
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(2 + query.length)
                  .putShort((short) query.length)
                  .put(query)
                  .array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return in.readNBytes(in.readUnsignedShort());
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private Connection connect(Client client, Path directory) throws Exception {
    return switch (client.transport()) {
      case UDP -> {
        DatagramSocket socket = new DatagramSocket(new InetSocketAddress(client.address(), 0));
        socket.connect(node());
        socket.setSoTimeout(TIMEOUT_MILLIS);
        yield new Datagrams(socket);
      }
      case TCP -> new Stream(socket(client.address(), "dns"));
      case TLS ->
          new Stream(
              trusting(directory.resolve("certs/ca.crt"))
                  .getSocketFactory()
                  .createSocket(
                      socket(client.address(), "dot"), "127.0.0.1", files.port("dot"), true));
      case PROXIED -> {
        Socket socket = socket(PROXY, "dns");
        socket.getOutputStream().write(proxyHeader(client.address()));
        yield new Stream(socket);
      }
    };
  }

  private Socket socket(String from, String port) throws IOException {
    Socket socket = new Socket("127.0.0.1", files.port(port), InetAddress.ofLiteral(from), 0);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    return socket;
  }

  /// Version 2 of the PROXY protocol, for TCP over IPv4.
  private byte[] proxyHeader(String client) {
    return ByteBuffer.allocate(28)
        .put(HexFormat.of().parseHex("0d0a0d0a000d0a515549540a2111000c"))
        .put(InetAddress.ofLiteral(client).getAddress())
        .put(node().getAddress().getAddress())
        .putShort((short) 5353)
        .putShort((short) node().getPort())
        .array();
  }

  private static SSLContext trusting(Path authority) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    try (InputStream pem = Files.newInputStream(authority)) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
