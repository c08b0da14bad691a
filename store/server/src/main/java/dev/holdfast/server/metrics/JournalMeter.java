package dev.holdfast.server.metrics;

import dev.holdfast.server.journal.Journal;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/// Measures the journal of this node.
public final class JournalMeter {
  private JournalMeter() {}

  public static void bind(Journal journal, MeterRegistry registry) {
    Gauge.builder("holdfast.journal.bytes", journal::bytes)
        .description("Size of the journal's files")
        .register(registry);
    Gauge.builder("holdfast.journal.failing", () -> journal.warning().isPresent() ? 1 : 0)
        .description(
            "1 while the journal cannot be written, and for 10 minutes after it has left out entries under overload")
        .register(registry);
    FunctionCounter.builder("holdfast.journal.losses", journal, Journal::losses)
        .description(
            "Times that the journal began to lose entries because of the disk or of overload")
        .register(registry);
  }
}
