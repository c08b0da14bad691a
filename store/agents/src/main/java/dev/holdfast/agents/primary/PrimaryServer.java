package dev.holdfast.agents.primary;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.dns.message.DnsjavaRecords;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.ZoneTransferException;
import org.xbill.DNS.ZoneTransferIn;
import org.xbill.DNS.ZoneTransferIn.ZoneTransferHandler;

/// The primary server of a zone.
///
/// @param key signs all requests, if there is one
public record PrimaryServer(InetSocketAddress address, Optional<TsigKey> key) {

  private static final Logger log = LoggerFactory.getLogger(PrimaryServer.class);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  /// For a whole zone.
  private static final Duration TRANSFER_TIMEOUT = Duration.ofMinutes(5);

  /// The zone's present SOA.
  ///
  /// @throws PrimaryException if the server has none or does not answer
  public SOARecord soa(DomainName zone) {
    Message answer = query(zone);
    key.flatMap(tsig -> tsig.rejection(answer)).ifPresent(problem -> refuse(zone, problem));
    if (answer.getRcode() != Rcode.NOERROR) {
      throw PrimaryException.refused(
          this,
          zone,
          "the server answers a query for the SOA with %s. Check the zone's name and the server's address."
              .formatted(Rcode.string(answer.getRcode())));
    }
    key.flatMap(tsig -> tsig.missingSignature(answer)).ifPresent(problem -> refuse(zone, problem));
    for (Record record : answer.getSection(Section.ANSWER)) {
      if (record instanceof SOARecord soa && DnsjavaRecords.name(soa.getName()).equals(zone)) {
        return soa;
      }
    }
    throw PrimaryException.refused(this, zone, "the server does not have this zone.");
  }

  private void refuse(DomainName zone, String problem) {
    throw PrimaryException.refused(this, zone, problem);
  }

  private Message query(DomainName zone) {
    SimpleResolver resolver = new SimpleResolver(address);
    resolver.setTCP(true);
    resolver.setTimeout(QUERY_TIMEOUT);
    key.map(TsigKey::tsig).ifPresent(resolver::setTSIGKey);
    try {
      return resolver.send(
          Message.newQuery(Record.newRecord(DnsjavaRecords.name(zone), Type.SOA, DClass.IN)));
    } catch (IOException broken) {
      throw unreachable(zone, broken);
    }
  }

  /// The whole zone (AXFR).
  ///
  /// @throws PrimaryException if the server refuses or breaks the transfer
  public TransferredZone transfer(DomainName zone) {
    SOARecord soa = soa(zone);
    return run(
            zone,
            ZoneTransferIn.newAXFR(DnsjavaRecords.name(zone), address, signing()),
            TransferReader.whole(soa))
        .orElseThrow();
  }

  /// The zone as it is now, from the changes since `earlier` (IXFR) if the server sends them, else
  /// whole. Some servers have no IXFR, and each refuses it in its own way.
  ///
  /// @throws PrimaryException if the server refuses or breaks the transfer of the whole zone
  public TransferredZone refresh(TransferredZone earlier) {
    return changed(earlier)
        .filter(zone -> zone.serial() != earlier.serial())
        .orElseGet(() -> transfer(earlier.name()));
  }

  private Optional<TransferredZone> changed(TransferredZone earlier) {
    try {
      return run(
          earlier.name(),
          ZoneTransferIn.newIXFR(
              DnsjavaRecords.name(earlier.name()), earlier.serial(), true, address, signing()),
          TransferReader.since(earlier));
    } catch (RuntimeException failed) {
      log.info("{} The whole zone is transferred instead.", failed.getMessage());
      return Optional.empty();
    }
  }

  private TSIG signing() {
    return key.map(TsigKey::tsig).orElse(null);
  }

  private Optional<TransferredZone> run(
      DomainName zone, ZoneTransferIn transfer, TransferReader reader) {
    transfer.setTimeout(TRANSFER_TIMEOUT);
    try {
      transfer.run(reader);
      return reader.result();
    } catch (ZoneTransferException refusal) {
      throw PrimaryException.refused(
          this,
          zone,
          "the server refused the transfer (%s). Allow transfers there for %s."
              .formatted(
                  refusal.getMessage(),
                  key.map(tsig -> "the key " + tsig.name()).orElse("this machine's address")));
    } catch (IOException broken) {
      throw unreachable(zone, broken);
    }
  }

  private PrimaryException unreachable(DomainName zone, IOException broken) {
    String cause = broken.getMessage() == null ? broken.toString() : broken.getMessage();
    return PrimaryException.unreachable(this, zone, "no complete answer: %s.".formatted(cause));
  }

  @Override
  public String toString() {
    return HostAndPort.of(address);
  }

  /// Collects the records of a zone transfer: all of the zone (AXFR), or the changes to an earlier
  /// version (IXFR).
  private static final class TransferReader implements ZoneTransferHandler {

    private SortedSet<String> records;
    private SOARecord soa;
    private boolean deleting;
    private boolean consistent = true;

    private TransferReader(SortedSet<String> records, SOARecord soa) {
      this.records = records;
      this.soa = soa;
    }

    static TransferReader whole(SOARecord soa) {
      return new TransferReader(new TreeSet<>(), soa);
    }

    static TransferReader since(TransferredZone earlier) {
      return new TransferReader(new TreeSet<>(earlier.records()), earlier.soa());
    }

    /// Also called where a server answers a request for the changes with the whole zone.
    @Override
    public void startAXFR() {
      records = new TreeSet<>();
    }

    @Override
    public void startIXFR() {}

    @Override
    public void startIXFRDeletes(Record before) {
      deleting = true;
    }

    @Override
    public void startIXFRAdds(Record after) {
      deleting = false;
      soa = (SOARecord) after;
    }

    @Override
    public void handleRecord(Record record) {
      if (record instanceof SOARecord version) {
        soa = deleting ? soa : version;
      } else if (deleting) {
        consistent &= records.remove(TransferredZone.line(record));
      } else {
        records.add(TransferredZone.line(record));
      }
    }

    /// The zone after the transfer; empty if the changes do not fit the earlier version.
    Optional<TransferredZone> result() {
      return consistent ? Optional.of(new TransferredZone(soa, records)) : Optional.empty();
    }
  }
}
