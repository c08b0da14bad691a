package dev.holdfast.dns.server;

import dev.holdfast.dns.responder.RateLimit;
import dev.holdfast.dns.responder.ResponseOptions;
import dev.holdfast.dns.responder.ServerIdentity;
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
    List<Network> proxies,
    ServerIdentity identity) {

  public DnsServerOptions {
    addresses = List.copyOf(addresses);
    if (addresses.isEmpty() || threads < 1) {
      throw new IllegalArgumentException("a DNS server needs an address and a thread");
    }
  }

  /// Listens on `addresses` with one thread and the standard limits.
  public static DnsServerOptions on(InetSocketAddress... addresses) {
    return builder(addresses).build();
  }

  /// Starts from the options of [#on].
  public static Builder builder(InetSocketAddress... addresses) {
    return new Builder(List.of(addresses));
  }

  /// Collects the options that differ from the standard ones.
  public static final class Builder {
    private final List<InetSocketAddress> addresses;
    private int threads = 1;
    private ConnectionLimits connections = ConnectionLimits.STANDARD;
    private ResponseOptions responses = ResponseOptions.standard();
    private RateLimit rateLimit = RateLimit.none();
    private Optional<UpdateHandler> updates = Optional.empty();
    private Optional<TransferResponder> transfers = Optional.empty();
    private Optional<DnsServerTls> tls = Optional.empty();
    private boolean addressesMayComeLater;
    private List<Network> proxies = List.of();
    private ServerIdentity identity = ServerIdentity.HIDDEN;

    private Builder(List<InetSocketAddress> addresses) {
      this.addresses = addresses;
    }

    public Builder threads(int threads) {
      this.threads = threads;
      return this;
    }

    public Builder connections(ConnectionLimits connections) {
      this.connections = connections;
      return this;
    }

    public Builder responses(ResponseOptions responses) {
      this.responses = responses;
      return this;
    }

    public Builder rateLimit(RateLimit rateLimit) {
      this.rateLimit = rateLimit;
      return this;
    }

    public Builder updates(UpdateHandler updates) {
      this.updates = Optional.of(updates);
      return this;
    }

    public Builder transfers(TransferResponder transfers) {
      this.transfers = Optional.of(transfers);
      return this;
    }

    public Builder tls(Optional<DnsServerTls> tls) {
      this.tls = tls;
      return this;
    }

    public Builder addressesMayComeLater(boolean addressesMayComeLater) {
      this.addressesMayComeLater = addressesMayComeLater;
      return this;
    }

    public Builder proxies(List<Network> proxies) {
      this.proxies = proxies;
      return this;
    }

    public Builder identity(ServerIdentity identity) {
      this.identity = identity;
      return this;
    }

    public DnsServerOptions build() {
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
          proxies,
          identity);
    }
  }
}
