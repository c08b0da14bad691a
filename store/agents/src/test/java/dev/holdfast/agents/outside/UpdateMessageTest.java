package dev.holdfast.agents.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agents.outside.TargetZone.Endpoint;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

class UpdateMessageTest {

  private static final DomainName MARKER = Markers.root(Samples.ZONE);

  /// A zone whose endpoints have these generations.
  private static Markers markers(Map<DomainName, Long> generations) {
    Markers markers = Markers.none(Samples.ZONE);
    markers.put(
        MARKER,
        Optional.of(MarkerText.recordSet(MARKER, Samples.ZONE, new TreeMap<>(generations))));
    return markers;
  }

  private static Update message(Markers markers, TargetChange... changes) {
    List<TargetChange> batch = List.of(changes);
    return UpdateMessage.of(Samples.ZONE, batch, markers.changes(batch));
  }

  private static List<String> lines(Update update, int section) {
    return update.getSection(section).stream().map(UpdateMessageTest::line).toList();
  }

  private static String line(Record record) {
    return "%s %s %s %s"
        .formatted(
            record.getName(),
            DClass.string(record.getDClass()),
            Type.string(record.getType()),
            record.rdataToString())
        .strip();
  }

  private static String text(Map<DomainName, Long> generations) {
    return '"' + MarkerText.text(markers(generations).held(MARKER).orElseThrow()) + '"';
  }

  @Test
  void comparesTheMarkerAndReplacesItWithTheRecords() {
    Markers markers = markers(Map.of(Samples.ZONE, 1L, Samples.API, 16L));

    Update update =
        message(markers, Samples.write(Samples.API, 16, 17, Samples.address("192.0.2.1")));

    assertThat(lines(update, Section.PREREQ))
        .containsExactly(
            "_holdfast.example. NONE TXT",
            "_holdfast._holdfast.example. IN TXT "
                + text(Map.of(Samples.ZONE, 1L, Samples.API, 16L)));
    assertThat(lines(update, Section.UPDATE))
        .containsExactly(
            "api.example. ANY A",
            "api.example. IN A 192.0.2.1",
            "_holdfast._holdfast.example. ANY TXT",
            "_holdfast._holdfast.example. IN TXT "
                + text(Map.of(Samples.ZONE, 1L, Samples.API, 17L)));
  }

  @Test
  void adoptsAZoneThatHasNoMarker() {
    Update update =
        message(Markers.none(Samples.ZONE), Samples.write(Samples.ZONE, 0, 17, RecordSets.NONE));

    assertThat(lines(update, Section.PREREQ))
        .containsExactly("_holdfast.example. NONE TXT", "_holdfast._holdfast.example. NONE TXT");
  }

  @Test
  void movesTheMarkerOfAnEarlierVersionAndLeavesTheRecords() {
    RecordSet own = OldMarkerText.recordSet(Samples.ZONE, 17);
    Endpoint held = new Endpoint(17, RecordSets.NONE, Optional.of(own));

    Update update =
        message(Markers.none(Samples.ZONE), TargetChange.moveMarker(Samples.ZONE, held));

    assertThat(lines(update, Section.PREREQ))
        .containsExactly(
            "_holdfast.example. IN TXT \"" + OldMarkerText.text(Samples.ZONE, 17) + "\"",
            "_holdfast._holdfast.example. NONE TXT");
    assertThat(lines(update, Section.UPDATE))
        .containsExactly(
            "_holdfast.example. ANY TXT",
            "_holdfast._holdfast.example. IN TXT " + text(Map.of(Samples.ZONE, 17L)));
  }

  /// Knot leaves out a DNAME while there are names below it.
  @Test
  void namesBelowADnameGoBeforeItComes() {
    DomainName below = DomainName.of("a.sub.example.");
    TargetChange dname =
        Samples.write(
            DomainName.of("sub.example."),
            0,
            17,
            RecordSets.of(
                RecordSet.of(
                    RecordType.DNAME, 60, RdataText.parse(RecordType.DNAME, "other.example."))));
    TargetChange removal =
        new TargetChange(
            below,
            new Endpoint(16, Samples.address("192.0.2.1")),
            17,
            Optional.of(RecordSets.NONE));

    assertThat(
            UpdateMessage.batches(
                Markers.none(Samples.ZONE), List.of(dname, removal), new TreeMap<>()))
        .containsExactly(List.of(removal, dname));
    assertThat(lines(message(markers(Map.of(below, 16L)), dname, removal), Section.UPDATE))
        .containsSubsequence("a.sub.example. ANY A", "sub.example. IN DNAME other.example.");
  }

  /// With names of different lengths and depths.
  @Test
  void messagesKeepToTheirLimits() {
    String label = "x".repeat(DomainName.MAX_LABEL_OCTETS);
    List<TargetChange> changes =
        IntStream.range(0, 3_000)
            .mapToObj(i ->
                Samples.write(
                    DomainName.of("%s.e%d.example.".formatted(label.substring(i % 63), i)),
                    0,
                    1_000_000 + i,
                    Samples.address("192.0.2.1")))
            .toList();

    Markers markers = markers(Map.of(Samples.ZONE, 1L));
    List<List<TargetChange>> batches = UpdateMessage.batches(markers, changes, new TreeMap<>());

    assertThat(batches.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(changes);
    assertThat(batches).allMatch(batch -> batch.size() <= UpdateMessage.RECORD_SETS);
    int messages = 0;
    Deque<List<TargetChange>> waiting = new ArrayDeque<>(batches);
    for (; !waiting.isEmpty(); messages++) {
      List<TargetChange> batch = waiting.remove();
      while (UpdateMessage.isTooLong(Samples.ZONE, batch, markers.changes(batch))) {
        waiting.addFirst(batch.subList(batch.size() / 2, batch.size()));
        batch = batch.subList(0, batch.size() / 2);
      }
      List<MarkerChange> compared = markers.changes(batch);
      assertThat(UpdateMessage.of(Samples.ZONE, batch, compared).toWire().length)
          .isLessThan(UpdateMessage.OCTETS + 100);
      markers.apply(compared);
    }
    assertThat(messages).isLessThan(30);
  }
}
