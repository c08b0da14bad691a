package dev.holdfast.server.reload;

import dev.holdfast.server.config.NodeConfig;
import dev.holdfast.server.config.Reload;
import dev.holdfast.v1.StatusResponse;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The configuration in force at a node, and the result of its last reload.
///
/// A part that uses a reloadable setting calls [#get] each time. A part that derives something from
/// such a setting registers with [#onChange].
public final class RunningConfig implements Supplier<NodeConfig> {
  private static final Logger log = LoggerFactory.getLogger(RunningConfig.class);

  /// The status carries this many errors. The log has all of them.
  private static final int MAX_REPORTED_ERRORS = 10;

  private final List<Consumer<NodeConfig>> listeners = new ArrayList<>();
  private volatile NodeConfig config;
  private volatile List<String> errors = List.of();
  private volatile List<String> needRestart = List.of();

  public RunningConfig(NodeConfig config) {
    this.config = config;
  }

  @Override
  public NodeConfig get() {
    return config;
  }

  /// Calls `listener` after each reload that has changed a setting, in the order of registration.
  public synchronized void onChange(Consumer<NodeConfig> listener) {
    listeners.add(listener);
  }

  public synchronized void apply(Reload reload) {
    switch (reload) {
      case Reload.Accepted accepted -> accept(accepted);
      case Reload.Refused(String text) -> {
        errors = text.lines().limit(MAX_REPORTED_ERRORS).toList();
        text.lines().forEach(line -> log.error("Reload refused, nothing has changed: {}", line));
      }
    }
  }

  private void accept(Reload.Accepted reload) {
    if (reload.changed().isEmpty()) {
      log.info("Reloaded the configuration; no reloadable setting has changed");
    } else {
      config = reload.config();
      listeners.forEach(listener -> listener.accept(reload.config()));
      log.info("Reloaded the configuration; changed: {}", String.join(", ", reload.changed()));
    }
    errors = List.of();
    needRestart = reload.needRestart();
    if (!needRestart.isEmpty()) {
      log.warn("Restart the node to apply the change of {}", String.join(", ", needRestart));
    }
  }

  public void bind(MeterRegistry registry) {
    Gauge.builder("holdfast.config.reload.failed", this, it -> it.errors.isEmpty() ? 0 : 1)
        .description(
            "1 if the node has refused its configuration file at the last reload. `holdfast status` shows the errors")
        .register(registry);
    Gauge.builder("holdfast.config.keys.pending.restart", this, it -> it.needRestart.size())
        .description(
            "Changed configuration keys that the last accepted reload could not apply, because they need a restart")
        .register(registry);
  }

  /// Adds the result of the last reload. Errors may name private zones, so only a reader of the
  /// whole store may get it.
  public void addTo(StatusResponse.Builder status) {
    status.addAllReloadErrors(errors).addAllKeysPendingRestart(needRestart);
  }
}
