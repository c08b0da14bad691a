package dev.holdfast.dns.server;

import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.responder.Transport;
import dev.holdfast.dns.view.AddressRanges;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The senders whose requests begin with a [ProxyHeader], or over a connection with a [ProxyLine].
///
/// Their requests without a header get no response. A proxy usually stands in a trusted network, so
/// one that omits the header by mistake would otherwise open the private zones to all its clients.
final class Proxies {
  private static final Logger LOG = LoggerFactory.getLogger(Proxies.class);

  private final boolean isEmpty;
  private final AddressRanges<Boolean> listed;
  private final DnsServerListener listener;
  private final LogLimit rejections = LogLimit.oncePerMinute();

  Proxies(List<Network> networks, DnsServerListener listener) {
    this.isEmpty = networks.isEmpty();
    this.listed =
        new AddressRanges<>(
            networks, address -> networks.stream().anyMatch(it -> it.holds(address)));
    this.listener = listener;
  }

  boolean contains(byte[] sender) {
    return !isEmpty && listed.at(sender);
  }

  /// Counts and logs a request without a valid header.
  void rejected(Transport transport, byte[] proxy) {
    listener.ignored(transport);
    rejections.log(leftOut ->
        LOG.warn(
            "ignored a request over {} from {}, which is in dns.proxies, because it has no valid header of the PROXY protocol. Enable version 2 in the proxy; over TCP and TLS, version 1 works too{}",
            transport,
            Network.addressText(Rdata.of(proxy)),
            leftOut));
  }
}
