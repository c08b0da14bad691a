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

/// The server of the parent zone. It publishes what a CDS asks for, unless that CDS may be older
/// than the one that it followed last (RFC 7344, section 6.2).
final class Parent implements AutoCloseable {

  static final int DS_TTL_SECONDS = 10;

  private final DomainName child;
  private final Zone empty;
  private final DnsServer server;
  private final Set<Integer> published = new HashSet<>();
  private volatile Zones zones;
  private Optional<Integer> tag = Optional.empty();

  /// The last CDS that was followed is from this serial of the zone, or from an earlier one.
  private long followed;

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

  /// @param before the serial that the node answered with before the CDS
  /// @param after the serial that it answered with afterwards
  synchronized void follow(DSRecord cds, long before, long after) {
    Optional<Integer> asked = Optional.of(cds.getFootprint()).filter(_ -> cds.getAlgorithm() != 0);
    if (before < followed || asked.equals(tag)) {
      return;
    }
    followed = after;
    tag = asked;
    if (asked.isEmpty()) {
      zones = Zones.NONE.with(empty);
    } else {
      published.add(asked.get());
      RecordSet ds =
          RecordSet.of(RecordType.DS, DS_TTL_SECONDS, Rdata.of(cds.rdataToWireCanonical()));
      Live live = new Live(1, RecordSets.of(ds), new Change("parent", "", Instant.EPOCH, 1));
      zones = Zones.NONE.with(empty.enact(child, live));
    }
  }

  /// The key whose DS is published, if there is one.
  synchronized Optional<Integer> tag() {
    return tag;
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
