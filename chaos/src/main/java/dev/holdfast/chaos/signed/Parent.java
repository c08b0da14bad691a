package dev.holdfast.chaos.signed;

import dev.holdfast.dns.responder.AnswerPolicy;
import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.server.DnsServerListener;
import dev.holdfast.dns.server.DnsServerOptions;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.xbill.DNS.DSRecord;

/// The server of the parent zone. It publishes each CDS that is new to it, and never an earlier one
/// (RFC 7344, section 6.2).
final class Parent implements AutoCloseable {

  static final int DS_TTL_SECONDS = 10;

  private final DomainName child;
  private final Zone empty;
  private final DnsServer server;
  private final Set<Integer> published = new HashSet<>();
  private volatile Zones zones;
  private Optional<Integer> tag = Optional.empty();

  Parent(DomainName child, InetAddress address) {
    DomainName apex = child.parent().orElseThrow();
    this.child = child;
    this.empty = Zone.create(apex, new Soa(1, apex, apex, 1, 1, 1, 1), 0);
    this.zones = Zones.NONE.with(empty);
    this.server =
        DnsServer.start(
            DnsServerOptions.on(new InetSocketAddress(address, 0)),
            () -> zones,
            AnswerPolicy.ALWAYS,
            DnsServerListener.NONE);
  }

  InetSocketAddress address() {
    return server.addresses().getFirst();
  }

  synchronized void follow(DSRecord cds) {
    if (published.add(cds.getFootprint())) {
      RecordSet ds =
          RecordSet.of(RecordType.DS, DS_TTL_SECONDS, Rdata.of(cds.rdataToWireCanonical()));
      Live live = new Live(1, RecordSets.of(ds), new Change("parent", "", Instant.EPOCH, 1));
      zones = Zones.NONE.with(empty.enact(child, live));
      tag = Optional.of(cds.getFootprint());
    }
  }

  /// Lets resolvers cache the DS, as they can at any moment.
  synchronized void answer(ResolverCaches caches) {
    tag.ifPresent(it -> caches.addDs(Set.of(it), Instant.now().plusSeconds(DS_TTL_SECONDS)));
  }

  /// How many keys have had a DS.
  synchronized int keys() {
    return published.size();
  }

  @Override
  public void close() {
    server.close();
  }
}
