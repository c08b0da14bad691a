package dev.holdfast.dns.signer;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.signing.ParentView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/// Asks the servers of a zone's parent for its DS records. All queries go over TCP, where an answer
/// is hard to forge.
public record ParentQuery(DomainName zone) {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /// The DS records are kept in the store, so their number is limited. No zone needs this many.
  private static final int MAX_RECORDS = 32;

  private static final int MAX_DS = 128;

  /// One name server of the parent. This machine may be unable to reach some of its addresses.
  ///
  /// @param name used only in messages
  public record Server(String name, List<InetSocketAddress> addresses) {}

  /// Asks `resolver` for the name servers of the nearest zone above this one.
  ///
  /// @param port the port on which those servers listen
  public List<Server> servers(InetSocketAddress resolver, int port) throws IOException {
    for (Optional<DomainName> above = zone.parent();
        above.isPresent();
        above = above.get().parent()) {
      List<Server> servers = new ArrayList<>();
      for (Record record : resolve(resolver, new Name(above.get().toWire()), Type.NS)) {
        Name host = ((NSRecord) record).getTarget();
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (int type : List.of(Type.A, Type.AAAA)) {
          resolve(resolver, host, type)
              .forEach(found -> addresses.add(new InetSocketAddress(address(found), port)));
        }
        servers.add(new Server(host.toString(), addresses));
      }
      if (!servers.isEmpty()) {
        return servers;
      }
    }
    throw new IOException("dns.resolver knows no zone above " + zone);
  }

  private static InetAddress address(Record record) {
    return record instanceof ARecord a ? a.getAddress() : ((AAAARecord) record).getAddress();
  }

  private static List<Record> resolve(InetSocketAddress resolver, Name name, int type)
      throws IOException {
    Message response;
    try {
      response = send(resolver, name, type, true);
    } catch (IOException silent) {
      throw new IOException("dns.resolver does not answer", silent);
    }
    if (isError(response)) {
      throw new IOException(
          "dns.resolver answers %s for %s".formatted(Rcode.string(response.getRcode()), name));
    }
    return records(response, name, type);
  }

  /// Returns the DS records that `servers` publish. Each server must answer at one of its addresses
  /// at least. The result combines the answers from all addresses.
  ///
  /// @throws IOException if a server does not answer, or is not authoritative for the parent
  public ParentView ask(List<Server> servers) throws IOException {
    List<List<Record>> answers = new ArrayList<>();
    for (Server server : servers) {
      int before = answers.size();
      for (InetSocketAddress address : server.addresses()) {
        ask(server, address).ifPresent(answers::add);
      }
      if (answers.size() == before) {
        throw new IOException("the parent's server %s does not answer".formatted(server.name()));
      }
    }
    List<Rdata> atSome = values(answers.stream().flatMap(List::stream).toList());
    if (atSome.size() > MAX_RECORDS || atSome.stream().anyMatch(it -> it.length() > MAX_DS)) {
      throw new IOException(
          "the parent has more than %d DS records, or malformed ones".formatted(MAX_RECORDS));
    }
    long ttl = answers.stream().flatMap(List::stream).mapToLong(Record::getTTL).max().orElse(0);
    return new ParentView(
        atSome.stream()
            .filter(ds -> answers.stream().allMatch(answer -> values(answer).contains(ds)))
            .toList(),
        atSome,
        (int) Math.min(ttl, Integer.MAX_VALUE));
  }

  private Optional<List<Record>> ask(Server server, InetSocketAddress address) throws IOException {
    Name name = new Name(zone.toWire());
    Message response;
    try {
      response = send(address, name, Type.DS, false);
    } catch (UnknownHostException unknown) {
      throw new IOException("the parent's server " + unknown.getMessage(), unknown);
    } catch (IOException _) {
      return Optional.empty();
    }
    // A server of the child zone also answers that there is no DS, but with the child's SOA.
    boolean isChild =
        response.getSection(Section.AUTHORITY).stream()
            .anyMatch(record -> record.getType() == Type.SOA && record.getName().equals(name));
    if (isError(response) || isChild || !response.getHeader().getFlag(Flags.AA)) {
      throw new IOException(
          "%s is not a server of the parent zone: it answers %s, without authority for the DS"
              .formatted(server.name(), Rcode.string(response.getRcode())));
    }
    return Optional.of(records(response, name, Type.DS));
  }

  private static List<Rdata> values(List<Record> records) {
    return records.stream().map(it -> Rdata.of(it.rdataToWireCanonical())).distinct().toList();
  }

  private static boolean isError(Message response) {
    return response.getRcode() != Rcode.NOERROR && response.getRcode() != Rcode.NXDOMAIN;
  }

  private static List<Record> records(Message response, Name name, int type) {
    return response.getSection(Section.ANSWER).stream()
        .filter(record -> record.getType() == type && record.getName().equals(name))
        .toList();
  }

  private static Message send(InetSocketAddress server, Name name, int type, boolean recursive)
      throws IOException {
    if (server.isUnresolved()) {
      throw new UnknownHostException(server.getHostString() + " has no address");
    }
    SimpleResolver connection = new SimpleResolver(server);
    connection.setTCP(true);
    connection.setTimeout(TIMEOUT);
    Message query = Message.newQuery(Record.newRecord(name, type, DClass.IN));
    if (!recursive) {
      query.getHeader().unsetFlag(Flags.RD);
    }
    return connection.send(query);
  }
}
