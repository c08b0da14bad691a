package dev.holdfast.chaos.incident.outage;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Update;

/// A DNS server that the enactors of the old protocol write to. It gets each batch as one update
/// (RFC 2136), and carries it out only if it holds exactly what the batch deletes. Locks stay in
/// [OutageDns]: enactors would meet at them more often if taking one took longer.
public final class OutagePrimary {

  static final long TTL_SECONDS = 5;

  private final Name zone;
  private final SimpleResolver resolver;

  /// @param zone has all endpoints below it, because a CNAME cannot stand at the top of a zone
  public OutagePrimary(InetSocketAddress server, TSIG key, String zone) {
    this.zone = name(zone);
    this.resolver = new SimpleResolver(server);
    resolver.setTCP(true);
    resolver.setTSIGKey(key);
  }

  /// Sends a batch.
  ///
  /// @return why the server did not carry it out; empty if it did
  Optional<String> send(List<OutageChange> batch) {
    List<OutageChange> records =
        batch.stream().filter(change -> !OutageLocks.isLock(change.name())).toList();
    if (records.isEmpty()) {
      return Optional.empty();
    }
    try {
      int result = resolver.send(update(records)).getRcode();
      return result == Rcode.NOERROR
          ? Optional.empty()
          : Optional.of("the DNS server refuses it: " + Rcode.string(result));
    } catch (IOException broken) {
      return Optional.of("the DNS server does not answer: " + broken.getMessage());
    }
  }

  private Update update(List<OutageChange> batch) {
    Update update = new Update(zone);
    for (OutageChange change : batch) {
      Name owner = name(change.name());
      switch (change) {
        case OutageChange.Delete(var _, OutageEntry exactly) -> {
          records(owner, exactly, 0).forEach(update::present);
          update.delete(owner);
        }
        case OutageChange.Create(var _, OutageEntry entry) -> {
          update.absent(owner);
          records(owner, entry, TTL_SECONDS).forEach(update::add);
        }
        case OutageChange.Upsert(var _, OutageEntry entry) -> {
          update.delete(owner);
          records(owner, entry, TTL_SECONDS).forEach(update::add);
        }
      }
    }
    return update;
  }

  /// @param ttl 0 in a condition
  private static List<Record> records(Name owner, OutageEntry entry, long ttl) {
    return switch (entry) {
      case OutageEntry.Addresses(List<String> addresses) ->
          addresses.stream()
              .map(InetAddress::ofLiteral)
              .map(one -> record(owner, one, ttl))
              .toList();
      case OutageEntry.Alias(String target) ->
          List.of(new CNAMERecord(owner, DClass.IN, ttl, name(target)));
      case OutageEntry.Lock _ -> throw new IllegalArgumentException(owner + " is a lock");
    };
  }

  static Record record(Name owner, InetAddress address, long ttl) {
    return address.getAddress().length == 4
        ? new ARecord(owner, DClass.IN, ttl, address)
        : new AAAARecord(owner, DClass.IN, ttl, address);
  }

  private static Name name(String text) {
    try {
      return Name.fromString(text);
    } catch (TextParseException wrong) {
      throw new IllegalArgumentException(wrong);
    }
  }
}
