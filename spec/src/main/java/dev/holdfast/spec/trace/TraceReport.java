package dev.holdfast.spec.trace;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The result of checking a trace.
public record TraceReport(List<SectionReport> sections) {

  public TraceReport {
    sections = List.copyOf(sections);
  }

  /// The first event that the specification does not permit.
  public Optional<UnexplainedEvent> unexplained() {
    return sections.stream().flatMap(section -> section.unexplained().stream()).findFirst();
  }

  public boolean accepted() {
    return unexplained().isEmpty();
  }

  public int events() {
    return sections.stream().mapToInt(SectionReport::events).sum();
  }

  /// The judged events, by action.
  public Map<String, Integer> explained() {
    return sum(SectionReport::explained);
  }

  /// Events that go beyond the specification, by reason.
  public Map<String, Integer> beyond() {
    return sum(SectionReport::beyond);
  }

  private Map<String, Integer> sum(Function<SectionReport, Map<String, Integer>> counts) {
    Map<String, Integer> sum = new TreeMap<>();
    sections.forEach(section ->
        counts.apply(section).forEach((what, count) -> sum.merge(what, count, Integer::sum)));
    return sum;
  }

  /// For a terminal.
  public String text() {
    StringBuilder text = new StringBuilder();
    for (SectionReport section : sections) {
      text.append(
          "The section from log index %d has %s about %s, %d of them distinct. It ends %s.%n"
              .formatted(
                  section.index(),
                  counted(section.events(), "event"),
                  counted(section.endpoints(), "name"),
                  section.classes(),
                  section.ending()));
      if (!section.hasValues()) {
        text.append(
            String.format(
                "Its heads, health states and selected answers cannot be judged, because it was"
                    + " recorded by release 0.4.0 or earlier, or in a format before 8.%n"));
      }
    }
    text.append(String.format("%nexplained%n"));
    explained().forEach((what, count) -> text.append("%8d %s%n".formatted(count, what)));
    if (!beyond().isEmpty()) {
      text.append(String.format("%nbeyond the specification, and followed as recorded%n"));
      beyond().forEach((what, count) -> text.append("%8d %s%n".formatted(count, what)));
    }
    text.append(System.lineSeparator())
        .append(unexplained().map(UnexplainedEvent::text).orElseGet(this::conclusion));
    return text.toString();
  }

  /// The events that were only followed, by their line in the file.
  public Map<Integer, SectionReport.Followed> followed() {
    Map<Integer, SectionReport.Followed> followed = new TreeMap<>();
    sections.forEach(section -> followed.putAll(section.followed()));
    return followed;
  }

  /// People quote this line, so it counts only what was judged.
  private String conclusion() {
    Collection<SectionReport.Followed> followed = followed().values();
    if (followed.isEmpty()) {
      return "The specification explains all %s.%n"
          .formatted(events() == 1 ? "of it, 1 event" : events() + " events");
    }
    long changing = followed.stream().filter(SectionReport.Followed::mayChangeAnswer).count();
    return "The specification explains %d of %s. The check has only followed the other %d, of which %s.%n"
        .formatted(
            events() - followed.size(),
            counted(events(), "event"),
            followed.size(),
            changing == 0 ? "none changes an answer" : changing + " may change an answer");
  }

  private static String counted(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
