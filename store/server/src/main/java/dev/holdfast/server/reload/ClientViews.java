package dev.holdfast.server.reload;

import dev.holdfast.dns.server.DnsServer;
import dev.holdfast.dns.transfer.ZoneHistory;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.protocol.state.State;
import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.zone.Zones;
import java.util.function.Supplier;

/// The views of the zones that follow from a node's private zones, renewed when a reload changes
/// those.
public final class ClientViews implements Supplier<ZoneViews> {
  private final Supplier<State> state;
  private final Supplier<Zones> zones;
  private final ZoneHistory history;
  private final Runnable renewCatalog;
  private DnsClients clients;
  private volatile ZoneViews views;

  /// @param state from which `zones` come
  /// @param renewCatalog raises the serial of the catalog zone, whose entries depend on the view
  public ClientViews(
      NodeConfig config,
      Supplier<State> state,
      Supplier<Zones> zones,
      ZoneHistory history,
      Runnable renewCatalog) {
    this.renewCatalog = renewCatalog;
    this.state = state;
    this.zones = zones;
    this.history = history;
    this.clients = config.dns().clients();
    this.views = create(config);
  }

  private ZoneViews create(NodeConfig config) {
    DnsClients settings = config.dns().clients();
    return new ZoneViews(
        zones,
        settings.privateZones(),
        config.dns().transfers().catalog(),
        () -> settings.parentRecords(state.get()));
  }

  @Override
  public ZoneViews get() {
    return views;
  }

  /// Lets `server` answer as `config` says. The server keeps its answer caches if only the
  /// secondaries have changed.
  public void reconfigure(NodeConfig config, DnsServer server) {
    DnsClients next = config.dns().clients();
    if (next.equals(clients)) {
      return;
    }
    boolean needsNewViews =
        !next.privateZones().equals(clients.privateZones())
            || !next.parentRecords().equals(clients.parentRecords());
    if (needsNewViews) {
      ZoneViews renewed = create(config);
      // The first read of a view may scan whole zones, for which no query should have to wait.
      renewed
          .all()
          .forEach(view -> {
            var _ = view.zones().get();
          });
      history.forget();
      views = renewed;
    }
    clients = next;
    server.reconfigure(views, next.proxies());
    if (needsNewViews) {
      renewCatalog.run();
    }
  }
}
