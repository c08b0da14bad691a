package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.transfer.TransferResponder;
import dev.holdfast.dns.update.UpdateHandler;
import dev.holdfast.record.Network;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/// The addresses and limits of a DNS server.
///
/// @param addresses each is bound over UDP and TCP; port 0 selects a free port, the same for both.
///   With native sockets, a response at a wildcard address comes from the address that was asked
/// @param threads how many threads answer; all addresses share them
/// @param updates absent if the server answers UPDATE with NOTIMP
/// @param transfers absent if the server refuses zone transfers
/// @param tls absent if the server offers no DNS over TLS
/// @param addressesMayComeLater whether addresses are bound that the machine does not have yet
/// @param proxies the senders that use the PROXY protocol
public record DnsServerOptions(
    List<InetSocketAddress> addresses,
    int threads,
    ConnectionLimits connections,
    ResponseOptions responses,
    RateLimit rateLimit,
    Optional<UpdateHandler> updates,
    Optional<TransferResponder> transfers,
    Optional<DnsServerTls> tls,
    boolean addressesMayComeLater,
    List<Network> proxies) {

  public DnsServerOptions {
    addresses = List.copyOf(addresses);
    if (addresses.isEmpty() || threads < 1) {
      throw new IllegalArgumentException("a DNS server needs an address and a thread");
    }
  }

  /// Listens on `addresses` with one thread and the standard limits.
  public static DnsServerOptions on(InetSocketAddress... addresses) {
    return new DnsServerOptions(
        List.of(addresses),
        1,
        ConnectionLimits.STANDARD,
        ResponseOptions.standard(),
        RateLimit.none(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        List.of());
  }

  public DnsServerOptions withThreads(int threads) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withConnections(ConnectionLimits connections) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withResponses(ResponseOptions responses) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withRateLimit(RateLimit rateLimit) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withUpdates(UpdateHandler handler) {
    Optional<UpdateHandler> updates = Optional.of(handler);
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withTransfers(TransferResponder responder) {
    Optional<TransferResponder> transfers = Optional.of(responder);
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withTls(Optional<DnsServerTls> tls) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withProxies(List<Network> proxies) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        addressesMayComeLater,
        proxies);
  }

  public DnsServerOptions withLateAddresses(boolean mayComeLater) {
    return new DnsServerOptions(
        addresses,
        threads,
        connections,
        responses,
        rateLimit,
        updates,
        transfers,
        tls,
        mayComeLater,
        proxies);
  }
}
