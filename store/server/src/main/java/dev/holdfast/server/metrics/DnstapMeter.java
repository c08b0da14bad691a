package dev.holdfast.server.metrics;

import dev.holdfast.dns.dnstap.DnstapWriter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;

/// Measures the node's output of dnstap. Without such an output, all values are 0.
public final class DnstapMeter {
  private DnstapMeter() {}

  public static void bind(Optional<DnstapWriter> writer, MeterRegistry registry) {
    // A meter refers only weakly to the object that it measures, so the functions hold the writer.
    FunctionCounter.builder(
            "holdfast.dnstap.written", registry, _ -> writer.map(DnstapWriter::written).orElse(0L))
        .description(
            "Messages that the node has written as dnstap. A query and its response are two messages")
        .register(registry);
    FunctionCounter.builder(
            "holdfast.dnstap.lost", registry, _ -> writer.map(DnstapWriter::lost).orElse(0L))
        .description(
            "Messages of dnstap that the node has dropped, because the file or reader was too slow or did not work")
        .register(registry);
    Gauge.builder(
            "holdfast.dnstap.disconnected",
            () -> writer.filter(it -> !it.isConnected()).isPresent() ? 1 : 0)
        .description(
            "1 if the node cannot open its dnstap file or has no reader at its dnstap socket or TCP address, and otherwise 0")
        .register(registry);
  }
}
