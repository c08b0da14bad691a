package dev.holdfast.cli.plan;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.config.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A DNS server whose answers are compared. Questions go over UDP, and over TCP if the answer is
/// too large. Several threads may ask at the same time.
final class NameServer {

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int ATTEMPTS = 3;

  /// After this many lost questions in a row, the others fail at once.
  private static final int MAX_LOST = 16;

  private final InetSocketAddress address;
  private final AtomicInteger lost = new AtomicInteger();

  NameServer(InetSocketAddress address) {
    this.address = address;
  }

  /// Parses `HOST` or `HOST:PORT`, without resolving the host.
  static final class Address implements ITypeConverter<HostPort> {
    @Override
    public HostPort convert(String text) {
      boolean isBareIpv6 = !text.startsWith("[") && text.indexOf(':') != text.lastIndexOf(':');
      String host = isBareIpv6 ? "[" + text + "]" : text;
      try {
        return HostPort.parse(host.matches(".*:[0-9]+") ? host : host + ":53");
      } catch (IllegalArgumentException invalid) {
        throw new TypeConversionException(invalid.getMessage());
      }
    }
  }

  static InetSocketAddress resolved(HostPort server) {
    InetSocketAddress address = server.toSocketAddress();
    if (address.isUnresolved()) {
      throw CommandException.usage("The host %s has no address.".formatted(server.host()));
    }
    return address;
  }

  static NameServer at(HostPort server) {
    return new NameServer(resolved(server));
  }

  /// @param records those at the name that was asked for, or the NS records of a referral. The
  ///   records at the target of a CNAME are left out, because not every server adds them
  record Answer(boolean exists, boolean isReferral, List<Record> records) {

    /// One line for each record, in an order and a spelling that do not depend on the server.
    List<String> lines(boolean withTtl) {
      if (records.isEmpty()) {
        return List.of(exists ? "no records of this type" : "no such name");
      }
      return records.stream()
          .map(record ->
              (withTtl ? record.getTTL() + " " : "")
                  + Type.string(record.getType())
                  + " "
                  + value(record)
                  + (isReferral ? " (delegation)" : ""))
          .sorted()
          .toList();
    }

    long ttlSeconds() {
      return records.isEmpty() ? 0 : records.getFirst().getTTL();
    }

    boolean isPartOf(RecordSet set) {
      List<Rdata> values =
          records.stream().map(one -> Rdata.of(one.rdataToWireCanonical())).toList();
      return !values.isEmpty()
          && set.split().stream().anyMatch(variant -> variant.rdata().containsAll(values));
    }

    /// Providers split long texts at different places, so the strings of a text are joined.
    private static String value(Record record) {
      byte[] canonical = record.rdataToWireCanonical();
      if (record instanceof TXTRecord text) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        text.getStringsAsByteArrays().forEach(joined::writeBytes);
        return quoted(joined.toByteArray());
      }
      Record plain = Record.newRecord(record.getName(), record.getType(), DClass.IN, 0, canonical);
      return (plain == null ? record : plain).rdataToString();
    }

    private static String quoted(byte[] octets) {
      StringBuilder text = new StringBuilder("\"");
      for (char one : new String(octets, StandardCharsets.ISO_8859_1).toCharArray()) {
        if (one < ' ' || one > '~') {
          text.append("\\%03d".formatted((int) one));
        } else {
          text.append(one == '"' || one == '\\' ? "\\" : "").append(one);
        }
      }
      return text.append('"').toString();
    }
  }

  /// @throws IOException if the server does not answer, or has no authority for the name
  Answer ask(DomainName owner, RecordType type) throws IOException {
    Name name = new Name(owner.toWire());
    Message response = send(name, type.code(), false);
    List<Record> records =
        response.getSection(Section.ANSWER).stream()
            .filter(record -> record.getName().equals(name))
            .toList();
    if (response.getHeader().getFlag(Flags.AA)) {
      return new Answer(response.getRcode() == Rcode.NOERROR, false, records);
    }
    List<Record> referral =
        response.getSection(Section.AUTHORITY).stream()
            .filter(record -> record.getType() == Type.NS && name.subdomain(record.getName()))
            .toList();
    if (referral.isEmpty() || !records.isEmpty()) {
      throw new IOException("%s is not authoritative for %s".formatted(this, owner));
    }
    return new Answer(true, true, referral);
  }

  /// @throws IOException unless the server is authoritative for a zone with this apex
  void requireZone(DomainName zone) throws IOException {
    if (ask(zone, RecordType.SOA).records().stream().noneMatch(one -> one.getType() == Type.SOA)) {
      throw new IOException("%s has no zone %s".formatted(this, zone));
    }
  }

  /// Asks this server, a resolver, for the name servers of `zone`, and returns the first one that
  /// answers for the zone.
  NameServer serverOf(DomainName zone, int port) throws IOException {
    List<String> failures = new ArrayList<>();
    for (Record server : resolve(new Name(zone.toWire()), Type.NS)) {
      Name host = ((NSRecord) server).getTarget();
      for (int type : List.of(Type.A, Type.AAAA)) {
        try {
          for (Record found : resolve(host, type).stream().limit(1).toList()) {
            InetAddress ip = InetAddress.getByAddress(found.rdataToWireCanonical());
            NameServer candidate = new NameServer(new InetSocketAddress(ip, port));
            candidate.requireZone(zone);
            return candidate;
          }
        } catch (IOException failure) {
          failures.add(failure.getMessage());
        }
      }
    }
    throw new IOException(
        failures.isEmpty()
            ? "%s finds no address of a name server of the zone".formatted(this)
            : String.join("; ", failures));
  }

  private List<Record> resolve(Name name, int type) throws IOException {
    return send(name, type, true).getSection(Section.ANSWER).stream()
        .filter(record -> record.getType() == type && record.getName().equals(name))
        .toList();
  }

  private Message send(Name name, int type, boolean isRecursive) throws IOException {
    SimpleResolver connection = new SimpleResolver(address);
    connection.setTimeout(TIMEOUT);
    IOException last = null;
    for (int attempt = 0; attempt < ATTEMPTS && lost.get() < MAX_LOST; attempt++) {
      Message query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
      if (!isRecursive) {
        query.getHeader().unsetFlag(Flags.RD);
      }
      Message response;
      try {
        response = connection.send(query);
      } catch (IOException failure) {
        last = failure;
        continue;
      }
      lost.set(0);
      if (response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN) {
        throw new IOException("%s answers %s".formatted(this, Rcode.string(response.getRcode())));
      }
      return response;
    }
    lost.incrementAndGet();
    throw new IOException(this + " does not answer", last);
  }

  @Override
  public String toString() {
    return HostPort.of(address).toString();
  }
}
