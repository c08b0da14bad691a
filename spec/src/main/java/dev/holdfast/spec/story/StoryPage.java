package dev.holdfast.spec.story;

import com.google.gson.Gson;
import dev.holdfast.spec.page.Document;
import dev.holdfast.spec.page.Markup;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A story as one HTML page that needs no network.
///
/// The result and the picture are plain HTML and SVG. The script `story.js` shows one step at a
/// time. It gets the start and the changes as JSON, and computes each state from them, so the size
/// of the page follows the number of changes.
public final class StoryPage {

  /// The arguments of one recorded event can list a million names.
  static final int MAX_VALUE_CHARS = 2000;

  /// What the script reads.
  ///
  /// @param repeatsFrom 0 if no steps repeat
  private record Data(
      List<Row> rows,
      List<Shown> steps,
      List<Double> edges,
      List<AnswerLane> answers,
      int end,
      int repeatsFrom) {}

  private record Row(String place, String start, boolean isRead) {}

  /// @param writes the new values by the index of their row
  private record Shown(
      String actor,
      String sentence,
      String call,
      String note,
      List<String> changes,
      Map<Integer, String> writes) {}

  private StoryPage() {}

  public static String of(Story story) {
    Ending ending = story.ending();
    StoryFigure figure = new StoryFigure(story);
    Markup html =
        new Markup()
            .add("<main class='%s'>", ending.kind().name().toLowerCase(Locale.ROOT))
            .add(header(story))
            .add(Document.resource(StoryPage.class, "controls.html"))
            .add(figure.html())
            .add(Document.resource(StoryPage.class, "panels.html"))
            .add("</main>")
            // Gson writes < as an escape sequence, so no value can end the element.
            .add("<script id='story' type='application/json'>")
            .add(new Gson().toJson(data(story, figure.columns())))
            .add("</script>")
            .add("<script>")
            .add(Document.resource(StoryPage.class, "story.js"))
            .add("</script>");
    return Document.of(
        story.title() + ": " + ending.headline(),
        Document.resource(StoryPage.class, "story.css"),
        html);
  }

  private static String header(Story story) {
    Ending ending = story.ending();
    Markup html =
        new Markup()
            .add("<header class='%s'>", ending.kind() == Ending.Kind.BROKEN ? "broken" : "passed")
            .element("p", "class='eyebrow'", story.title() + ": " + story.about())
            .element("h1", "", ending.headline())
            .element("p", "", ending.reason());
    if (!ending.quote().isBlank()) {
      html.element("pre", "tabindex='0'", ending.quote().stripTrailing());
    }
    return html.add("</header>").toString();
  }

  private static Data data(Story story, Columns columns) {
    List<Place> places = places(story);
    Map<Place, Integer> rowOf = new HashMap<>();
    places.forEach(place -> rowOf.put(place, rowOf.size()));
    return new Data(
        places.stream()
            .map(place ->
                new Row(
                    place.toString(),
                    shortened(story.start().getOrDefault(place, Value.NOTHING).shown()),
                    story.ending().places().contains(place)))
            .toList(),
        story.steps().stream().map(step -> shown(step, rowOf)).toList(),
        columns.edges().stream().map(x -> Math.round(x * 1000) / 1000.0).toList(),
        story.answers(),
        story.ending().step(),
        story.ending().repeatsFrom().orElse(0));
  }

  /// Every place that ever has a value, by variable. A function that starts empty has only the
  /// places of its later keys.
  private static List<Place> places(Story story) {
    List<Place> changed =
        story.steps().stream().flatMap(it -> it.changes().stream()).map(Change::place).toList();
    Set<String> changing = changed.stream().map(Place::variable).collect(Collectors.toSet());
    Stream<Place> initial =
        story.start().keySet().stream()
            .filter(place ->
                !place.key().isEmpty()
                    || !story.start().get(place).equals(Value.NOTHING)
                    || !changing.contains(place.variable()));
    return Stream.concat(initial, changed.stream())
        .distinct()
        .sorted(Comparator.comparing(Place::variable))
        .toList();
  }

  private static Shown shown(Step step, Map<Place, Integer> rowOf) {
    Map<Integer, String> writes = new HashMap<>();
    step.changes().forEach(it -> writes.put(rowOf.get(it.place()), shortened(it.after().shown())));
    String status =
        switch (step.status()) {
          case JUDGED -> "";
          case FOLLOWED -> " The check follows this step without judging it.";
          case UNCHECKED -> " The check has stopped before this step.";
        };
    return new Shown(
        step.actor(),
        shortened(step.sentence()),
        shortened(step.call()),
        (shortened(step.note()) + status).strip(),
        step.changeLines().stream().map(StoryPage::shortened).toList(),
        writes);
  }

  private static String shortened(String text) {
    return StoryFigure.shortened(text, MAX_VALUE_CHARS);
  }
}
