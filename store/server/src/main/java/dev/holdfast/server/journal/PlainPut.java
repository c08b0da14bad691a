package dev.holdfast.server.journal;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import dev.holdfast.replica.Replica;
import dev.holdfast.wanted.Wanted;
import java.util.List;
import java.util.Optional;

/// The most frequent entry: a put that has changed one name without pools, weights or variants.
/// Every node writes it for every such put, so this class prints the line without comparing zones
/// or building messages. A test checks that [Entries] would write the same line.
record PlainPut(
    AuditEntry entry, String name, List<RecordSet> before, List<RecordSet> after, long generation) {
  static Optional<PlainPut> of(Replica.Step step) {
    if (!(step.answered().orElseThrow().request().command() instanceof Command.PutRecordSets put
        && put.puts().size() == 1
        && step.events().size() == 1
        // The store notes in its sources when it applies the SOA of a zone file.
        && step.before().sources() == step.after().sources()
        && step.events().getFirst() instanceof Event.EndpointChanged event
        && event.owner().equals(put.puts().getFirst().endpoint(step.before())))) {
      return Optional.empty();
    }
    Wanted was = replaced(event, step);
    Live is = event.endpoint().live();
    AuditLog audit = step.after().audit();
    PlainPut plain =
        new PlainPut(
            audit.entries().get(audit.last()),
            event.owner().toString(),
            was.contents().asList(),
            is.contents().asList(),
            is.generation());
    boolean isPlain =
        was.definition().isEmpty()
            && is.definition().isEmpty()
            && is.change().cause().isEmpty()
            && !was.contents().equals(is.contents())
            && arePlain(plain.before)
            && arePlain(plain.after);
    return isPlain ? Optional.of(plain) : Optional.empty();
  }

  /// Prefers the history of the name, which saves a search of the zone.
  private static Wanted replaced(Event.EndpointChanged event, Replica.Step step) {
    Endpoint endpoint = event.endpoint();
    boolean isInHistory =
        !endpoint.history().isEmpty()
            && endpoint.live().change().revision() == step.after().revision();
    return isInHistory
        ? endpoint.history().getFirst().wanted()
        : step.before().zones().at(event.owner()).wanted();
  }

  private static boolean arePlain(List<RecordSet> sets) {
    for (RecordSet set : sets) {
      if (set.isWeighted() || set.hasVariants() || set.ttlSeconds() == 0) {
        return false;
      }
    }
    return true;
  }

  void print(JsonLines out) {
    String subject = entry.subjects().getFirst();
    out.put("{\"sequence\":\"" + entry.sequence() + "\",\"at\":");
    out.time(entry.at());
    out.put(",\"revision\":\"" + entry.revision() + "\",\"caller\":");
    out.string(entry.caller());
    if (!entry.reason().isEmpty()) {
      out.put(",\"reason\":");
      out.string(entry.reason());
    }
    out.put(",\"command\":\"PutRecordSets\",\"subjects\":[");
    out.string(subject.contains("TYPE") ? TypeText.withMnemonics(subject) : subject);
    out.put("],\"accepted\":true,\"result\":");
    out.string(entry.result());
    out.put(",\"changes\":[{\"names\":[");
    out.string(name);
    out.put("],\"before\":");
    printSets(before, out);
    out.put(",\"after\":");
    printSets(after, out);
    out.put(",\"generation\":\"" + generation + "\"}],\"changedNameCount\":1}\n");
  }

  private static void printSets(List<RecordSet> sets, JsonLines out) {
    String opening = "{\"recordSets\":[";
    for (RecordSet set : sets) {
      out.put(
          opening
              + "{\"type\":\""
              + TypeText.print(set.type())
              + "\",\"ttlSeconds\":"
              + set.ttlSeconds()
              + ",\"values\":[");
      for (int i = 0; i < set.rdata().size(); i++) {
        out.commaIf(i > 0);
        printValue(set.type(), set.rdata().get(i), out);
      }
      opening = "]},";
    }
    out.put(sets.isEmpty() ? "{}" : "]}]}");
  }

  /// Copies the strings of a TXT value if they need no escapes. [RdataText] appends single
  /// characters.
  private static void printValue(RecordType type, Rdata value, JsonLines out) {
    byte[] wire = value.toBytes();
    if (!type.equals(RecordType.TXT) || !isPlainText(wire)) {
      out.string(RdataText.print(type, value));
      return;
    }
    for (int at = 0; at < wire.length; at = endOfString(wire, at)) {
      out.put(at == 0 ? "\"\\\"" : "\\\" \\\"");
      out.put(wire, at + 1, Byte.toUnsignedInt(wire[at]));
    }
    out.put("\\\"\"");
  }

  private static boolean isPlainText(byte[] wire) {
    for (int at = 0; at < wire.length; at = endOfString(wire, at)) {
      int end = endOfString(wire, at);
      if (end > wire.length || JsonLines.endOfPlain(wire, at + 1, end) < end) {
        return false;
      }
    }
    return wire.length > 0;
  }

  private static int endOfString(byte[] wire, int at) {
    return at + 1 + Byte.toUnsignedInt(wire[at]);
  }
}
