package dev.holdfast.server.metrics;

import dev.holdfast.server.journal.Journal;
import dev.holdfast.server.journal.JournalCopy;
import dev.holdfast.v1.JournalCopyStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/// Measures the journal of this node.
public final class JournalMeter {
  private JournalMeter() {}

  public static void bind(Journal journal, JournalCopy copy, MeterRegistry registry) {
    Gauge.builder("holdfast.journal.bytes", journal::bytes)
        .description("Size of the audit log's files")
        .register(registry);
    Gauge.builder("holdfast.journal.failing", () -> journal.warning().isPresent() ? 1 : 0)
        .description(
            "1 while the audit log cannot be written, and for 10 minutes after it has left out entries under overload")
        .register(registry);
    Gauge.builder(
            "holdfast.journal.copy.pending",
            () -> copy.status().map(JournalCopyStatus::getMissingEntries).orElse(0L))
        .description("Entries that the audit log lacks and still has to ask the other members for")
        .register(registry);
    Gauge.builder(
            "holdfast.journal.copy.failing",
            () -> copy.status().filter(it -> !it.getProblem().isEmpty()).isPresent() ? 1 : 0)
        .description(
            "1 while the audit log cannot copy the entries that it lacks from the other members")
        .register(registry);
    FunctionCounter.builder("holdfast.journal.losses", journal, Journal::losses)
        .description(
            "Times that the audit log began to lose entries because of the disk or of overload")
        .register(registry);
  }
}
