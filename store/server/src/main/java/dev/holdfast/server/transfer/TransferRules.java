package dev.holdfast.server.transfer;

import dev.holdfast.access.Area;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.contract.HostAndPort;
import dev.holdfast.contract.LogLimit;
import dev.holdfast.dns.transfer.TransferAccess;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.server.config.ForZone;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Permits transfers to callers who may read the zone, and to the networks in the configuration.
public final class TransferRules implements TransferAccess {

  private static final Logger LOG = LoggerFactory.getLogger(TransferRules.class);

  private final LogLimit lines = LogLimit.perSecond(System::nanoTime);
  private final Supplier<List<ForZone<Network>>> networks;
  private final Supplier<State> state;
  private final CatchUp catchUp;

  public TransferRules(
      Supplier<List<ForZone<Network>>> networks, Supplier<State> state, CatchUp catchUp) {
    this.networks = networks;
    this.state = state;
    this.catchUp = catchUp;
  }

  @Override
  public Optional<String> refusal(DomainName zone, InetAddress client, Optional<String> caller) {
    Rdata address = Rdata.of(client.getAddress());
    boolean permitted =
        networks.get().stream().anyMatch(it -> it.appliesTo(zone) && it.value().holds(address))
            || caller.filter(name -> mayRead(name, zone)).isPresent();
    return permitted
        ? Optional.empty()
        : Optional.of(
            caller
                .map(name -> name + " has no role reader over the zone")
                .orElse("no key or valid certificate, and address not in dns.transfer_to"));
  }

  @Override
  public CompletableFuture<Void> beforeFullTransfer() {
    return catchUp.begin();
  }

  @Override
  public void failed(DomainName zone, InetAddress client, String reason) {
    lines.log(leftOut ->
        LOG.info(
            "refused to transfer {} to {}: {}{}", zone, HostAndPort.text(client), reason, leftOut));
  }

  private boolean mayRead(String caller, DomainName zone) {
    State now = state.get();
    return !now.access().enabled()
        || now.access().grants(new Principal(caller), Role.READER, Area.zone(zone), now.zones());
  }
}
