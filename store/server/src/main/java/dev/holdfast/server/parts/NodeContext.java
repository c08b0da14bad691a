package dev.holdfast.server.parts;

import dev.holdfast.server.config.DnsClients;
import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.metrics.CallMeter;
import dev.holdfast.server.metrics.Metrics;
import dev.holdfast.server.reload.RunningConfig;

/// The configuration and the facilities that all parts of a node share.
///
/// @param config the configuration at the start. Reloadable settings must come from `running`
/// @param version the version of this software
/// @param commit the commit of its sources
public record NodeContext(
    NodeConfig config,
    RunningConfig running,
    String version,
    String commit,
    Metrics metrics,
    CallMeter calls,
    Closer closing) {

  /// The present settings for DNS clients, which a reload can change.
  public DnsClients dnsClients() {
    return running.get().dns().clients();
  }

  /// The name and version with which the node identifies itself in DNS and dnstap.
  public String software() {
    return "Holdfast " + version;
  }
}
