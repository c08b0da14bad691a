package dev.holdfast.server.privatezone;

import dev.holdfast.contract.RepeatedWork;
import dev.holdfast.dns.view.PrivateZones;
import dev.holdfast.dns.view.ZoneViews;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.StatusResponse;
import dev.holdfast.zone.Zones;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the mistakes in `dns.private_zones` that only the store can show. Its regular scan also
/// keeps the views without queries up to date.
public final class PrivateZoneMonitor implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PrivateZoneMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int EXAMPLES = 5;

  private final Supplier<PrivateZones> zones;
  private final Supplier<ZoneViews> views;
  private volatile List<String> warnings = List.of();
  private volatile boolean isOpen = true;
  private boolean isScanning;

  private PrivateZoneMonitor(Supplier<PrivateZones> zones, Supplier<ZoneViews> views) {
    this.zones = zones;
    this.views = views;
  }

  public static PrivateZoneMonitor start(
      Supplier<PrivateZones> zones, Supplier<ZoneViews> views, MeterRegistry registry) {
    PrivateZoneMonitor monitor = new PrivateZoneMonitor(zones, views);
    Gauge.builder("holdfast.dns.private.zones", monitor, it -> it.zones.get().networks().size())
        .description("Zones in the node's setting `dns.private_zones`")
        .register(registry);
    Gauge.builder("holdfast.dns.private.zone.warnings", monitor, it -> it.warnings.size())
        .description(
            "Warnings about the node's private zones, such as a zone that the store lacks. `holdfast status` shows them")
        .register(registry);
    monitor.reconfigure();
    return monitor;
  }

  /// Starts the scans once there is a private zone. Until then, the monitor needs no thread.
  public synchronized void reconfigure() {
    if (!isScanning && !zones.get().networks().isEmpty()) {
      isScanning = true;
      RepeatedWork.start(
          "private zones",
          () -> isOpen,
          () -> {
            scan();
            Thread.sleep(INTERVAL);
          });
    }
  }

  private void scan() {
    Zones store = views.get().store();
    List<String> found = new ArrayList<>();
    List<DomainName> missing =
        zones.get().apexes().stream().filter(apex -> store.find(apex).isEmpty()).toList();
    // A node has no zones until it has read its data, and then nothing is public by mistake.
    if (!missing.isEmpty() && !store.all().isEmpty()) {
      found.add(
          "dns.private_zones lists zones that the store lacks (%s). If a name is misspelt, the intended zone is public."
              .formatted(few(missing)));
    }
    List<DomainName> aliases =
        views.get().all().stream()
            .flatMap(view -> view.hiddenAliases().stream())
            .distinct()
            .toList();
    if (!aliases.isEmpty()) {
      found.add(
          "An ALIAS leads into a private zone (at %s). Clients outside the networks of that zone do not get its addresses."
              .formatted(few(aliases)));
    }
    List<DomainName> exposed = views.get().all().getFirst().exposedNames();
    if (!exposed.isEmpty()) {
      found.add(
          "A public zone has private addresses at or below the name of a private zone (at %s). All other clients get them; move them into the private zone."
              .formatted(few(exposed)));
    }
    found.stream().filter(it -> !warnings.contains(it)).forEach(log::warn);
    warnings = List.copyOf(found);
  }

  private static String few(List<DomainName> names) {
    return names.stream()
            .limit(EXAMPLES)
            .map(DomainName::toString)
            .collect(Collectors.joining(", "))
        + (names.size() > EXAMPLES ? " and %d more".formatted(names.size() - EXAMPLES) : "");
  }

  public ZoneViews views() {
    return views.get();
  }

  /// Adds the fields on private zones, which only a reader of the whole store may get.
  public void addTo(StatusResponse.Builder status) {
    status.addAllPrivateZoneWarnings(warnings);
    zones.get().apexes().forEach(apex -> status.addPrivateZones(apex.toString()));
  }

  @Override
  public void close() {
    isOpen = false;
  }
}
