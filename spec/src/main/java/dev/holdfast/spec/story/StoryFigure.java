package dev.holdfast.spec.story;

import dev.holdfast.spec.page.Lanes;
import dev.holdfast.spec.page.Markup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The picture of a story: a column for each step, and a lane for each actor. Below the actors, a
/// lane for each name shows what DNS answers, and a lane for each value shows how it changes.
///
/// A long story has no room for text. It becomes an overview of a fixed width, with a mark for each
/// step in its actor's lane. The names of the lanes are a picture of their own, so that they stay
/// in view while the columns scroll.
final class StoryFigure {

  private static final int MAX_LABELLED_STEPS = 100;
  private static final int MAX_ACTORS = 16;
  private static final int MAX_VALUE_LANES = 30;
  private static final int MAX_ANSWER_LINES = 4;
  private static final int MIN_ANSWER_CHARS = 10;
  private static final int MAX_NAME_CHARS = 34;
  private static final String OTHERS = "all others";

  /// All labels have a monospaced font, so their widths are known.
  private static final double CHAR = 7.3;

  private static final double LINE = 16;
  private static final double PADDING = 6;
  private static final double GAP = 2;
  private static final double HEADING = 30;
  private static final double OVERVIEW_WIDTH = 790;

  private final Story story;
  private final int last;
  private final boolean isLabelled;
  private final List<String> actors;
  private final List<ValueLane> changing;
  private final List<ValueLane> values;
  private final Columns columns;
  private final List<Lanes> groups = new ArrayList<>();
  private final Markup body = new Markup();
  private double y = 26;

  StoryFigure(Story story) {
    this.story = story;
    last = story.steps().size();
    isLabelled = last <= MAX_LABELLED_STEPS;
    actors = story.steps().stream().map(Step::actor).distinct().limit(MAX_ACTORS).toList();
    changing = isLabelled ? ValueLane.of(story.steps()) : List.of();
    values =
        changing.stream()
            .sorted(Comparator.comparing(lane -> !isRead(lane)))
            .limit(MAX_VALUE_LANES)
            .toList();
    columns = Columns.of(last, isLabelled ? this::width : _ -> OVERVIEW_WIDTH / (last + 1));
  }

  Columns columns() {
    return columns;
  }

  /// Draws the figure. Call this only once.
  String html() {
    drawSteps();
    drawLoop();
    drawAnswers();
    List<ValueLane> read = values.stream().filter(this::isRead).toList();
    drawValues("Variables that the property reads", read);
    drawValues(
        read.isEmpty() ? "Variables" : "Other variables",
        values.stream()
            .filter(lane -> !isRead(lane))
            .sorted(Comparator.comparing(lane -> lane.place().toString()))
            .toList());
    Markup html = new Markup().add("<figure><div class='lanes'>");
    drawNames(html);
    html.add("<div id='columns' tabindex='0' role='group' aria-label='The steps in their lanes'>")
        .add("<svg width='%.0f' height='%.0f' aria-hidden='true'>", columns.width() + GAP, y)
        .add("<rect id='cursor' height='%.0f'/>", y);
    drawNumbers(html);
    html.add(body.toString()).add("</svg></div></div>");
    if (changing.size() > values.size()) {
      html.element(
          "figcaption",
          "",
          "The picture has %d of the %d values that change. Each step lists all its changes."
              .formatted(values.size(), changing.size()));
    }
    return html.add("</figure>").toString();
  }

  private boolean isRead(ValueLane lane) {
    return story.ending().places().contains(lane.place());
  }

  private double width(int column) {
    Stream<String> texts =
        Stream.concat(
            column == 0 ? Stream.of("start") : StepLabel.of(story.steps().get(column - 1)).stream(),
            values.stream()
                .map(lane -> lane.values().getOrDefault(column, Value.NOTHING))
                .filter(value -> !value.equals(Value.NOTHING))
                .map(Value::toString));
    // An answer that lasts for several steps has their columns too.
    Stream<String> answers =
        story.answers().stream()
            .filter(lane -> lane.answers().containsKey(column))
            .filter(lane -> until(lane.answers(), column) == column)
            .flatMap(lane -> StepLabel.wrapped(lane.at(column), MIN_ANSWER_CHARS).stream());
    int longest = Stream.concat(texts, answers).mapToInt(String::length).max().orElseThrow();
    int chars = Math.min(StepLabel.MAX_CHARS, longest);
    return chars * CHAR + 2 * (PADDING + GAP);
  }

  private String lane(Step step) {
    return actors.contains(step.actor()) ? shortened(step.actor(), MAX_NAME_CHARS) : OTHERS;
  }

  private void drawSteps() {
    int lines =
        isLabelled
            ? story.steps().stream().mapToInt(it -> StepLabel.of(it).size()).max().orElse(1)
            : 1;
    Lanes lanes = add(lines * LINE + PADDING, story.steps().stream().map(this::lane).toList());
    // In an overview many steps share a pixel. The step of the ending comes last, to be on top.
    Set<String> drawn = new HashSet<>();
    List<Integer> numbers =
        IntStream.rangeClosed(1, last).boxed().sorted(Comparator.comparing(this::isEnd)).toList();
    for (int number : numbers) {
      Step step = story.steps().get(number - 1);
      String style =
          "step " + (isEnd(number) ? "end" : step.status().name().toLowerCase(Locale.ROOT));
      double left = columns.left(number);
      if (drawn.add("%s %d %s".formatted(style, (int) left, lane(step)))) {
        double gap = isLabelled ? GAP : 0;
        String title = shortened(number + ". " + step.call(), StoryPage.MAX_VALUE_CHARS);
        lanes.drawBar(body, lane(step), left + gap, columns.right(number) - gap, style, title);
        if (isLabelled) {
          String font = step.sentence().isEmpty() ? "action" : "plain";
          drawLabel(StepLabel.of(step), font, number, number, lanes.top(lane(step)));
        }
      }
    }
  }

  private boolean isEnd(int number) {
    return number == story.ending().step() && story.ending().kind() != Ending.Kind.ACCEPTED;
  }

  private void drawLoop() {
    story
        .ending()
        .repeatsFrom()
        .ifPresent(first -> {
          Lanes lanes = add(LINE + PADDING, List.of("loop"));
          String text = "↻ for ever";
          lanes.drawBar(
              body, "loop", columns.left(first) + GAP, columns.right(last) - GAP, "step end", text);
          drawLabel(List.of(text), "action", first, last, lanes.top("loop"));
        });
  }

  private void drawAnswers() {
    if (story.answers().isEmpty()) {
      return;
    }
    drawHeading("What DNS answers");
    int lines =
        story.answers().stream()
            .flatMap(lane -> lane.answers().keySet().stream().map(from -> label(lane, from)))
            .mapToInt(List::size)
            .max()
            .orElseThrow();
    Lanes lanes =
        add(
            Math.max(1, lines) * LINE + PADDING,
            story.answers().stream().map(AnswerLane::name).toList());
    for (AnswerLane lane : story.answers()) {
      lane.answers()
          .forEach((from, answer) -> {
            int until = until(lane.answers(), from);
            String style = answer.equals(AnswerLane.NO_ADDRESS) ? "answer none" : "answer";
            lanes.drawBar(
                body,
                lane.name(),
                columns.left(from) + GAP,
                columns.right(until) - GAP,
                isEnd(until) && lane.standsOut(until) ? "answer end" : style,
                shortened(lane.name() + ": " + answer, StoryPage.MAX_VALUE_CHARS));
            drawLabel(label(lane, from), "plain", from, until, lanes.top(lane.name()));
          });
    }
  }

  private List<String> label(AnswerLane lane, int from) {
    if (!isLabelled) {
      return List.of();
    }
    int chars = room(from, until(lane.answers(), from));
    return StepLabel.limited(StepLabel.wrapped(lane.at(from), chars), MAX_ANSWER_LINES);
  }

  /// The last step after which a lane still has the value that it gets in the step `from`.
  private int until(NavigableMap<Integer, ?> lane, int from) {
    Integer next = lane.higherKey(from);
    return next == null ? last : next - 1;
  }

  /// The number of characters that fit into a bar over these columns.
  private int room(int first, int until) {
    return (int)
        Math.round((columns.right(until) - columns.left(first) - 2 * (PADDING + GAP)) / CHAR);
  }

  private void drawHeading(String heading) {
    y += HEADING;
    body.add("<text class='heading' x='%.1f' y='%.1f'>%s</text>", GAP, y - 8, heading);
  }

  private void drawValues(String heading, List<ValueLane> shown) {
    if (shown.isEmpty()) {
      return;
    }
    drawHeading(heading);
    List<String> names = names(shown);
    Lanes lanes = add(LINE + PADDING / 2, names);
    for (int i = 0; i < shown.size(); i++) {
      drawValues(shown.get(i), names.get(i), lanes);
    }
  }

  /// Shortens the names of the lanes, unless two of them would then be equal.
  private static List<String> names(List<ValueLane> lanes) {
    List<String> names = lanes.stream().map(it -> shortened(it.name(), MAX_NAME_CHARS)).toList();
    return Set.copyOf(names).size() == names.size()
        ? names
        : lanes.stream().map(ValueLane::name).toList();
  }

  private void drawValues(ValueLane lane, String name, Lanes lanes) {
    lane.values()
        .forEach((from, value) -> {
          int until = until(lane.values(), from);
          boolean isAtEnd =
              isRead(lane) && IntStream.rangeClosed(from, until).anyMatch(this::isEnd);
          if (!value.equals(Value.NOTHING) || isAtEnd) {
            lanes.drawBar(
                body,
                name,
                columns.left(from) + GAP,
                columns.right(until) - GAP,
                isAtEnd ? "value end" : "value",
                shortened(lane.name() + " " + value.shown(), StoryPage.MAX_VALUE_CHARS));
            drawLabel(List.of(value.shown()), "plain", from, until, lanes.top(name) - 1.5);
          }
        });
  }

  /// @param style of the first line
  private void drawLabel(List<String> lines, String style, int first, int until, double top) {
    for (int i = 0; i < lines.size(); i++) {
      body.add(
          "<text class='%s' x='%.1f' y='%.1f'>%s</text>",
          i == 0 ? style : "plain",
          columns.left(first) + GAP + PADDING,
          top + (i + 1) * LINE - 1,
          Markup.escape(shortened(lines.get(i), room(first, until))));
    }
  }

  private Lanes add(double barHeight, List<String> names) {
    Lanes lanes = new Lanes(y, barHeight, names);
    for (String name : lanes.names()) {
      double middle = lanes.top(name) + barHeight / 2;
      body.add("<path class='grid' d='M0 %.1fH%.1f'/>", middle, columns.width());
    }
    groups.add(lanes);
    y = lanes.bottom();
    return lanes;
  }

  private void drawNames(Markup html) {
    Set<String> names =
        groups.stream().flatMap(lanes -> lanes.names().stream()).collect(Collectors.toSet());
    double width = names.stream().mapToInt(String::length).max().orElse(0) * CHAR + 2 * PADDING;
    html.add("<div class='names'><svg width='%.0f' height='%.0f' aria-hidden='true'>", width, y);
    groups.forEach(lanes -> lanes.drawNames(html, width));
    html.add("</svg></div>");
  }

  /// An overview has at most ten numbers, which are multiples of a power of ten.
  private void drawNumbers(Markup html) {
    int interval = isLabelled ? 1 : (int) Math.pow(10, Math.floor(Math.log10(last)));
    for (int number = 0; number <= last; number += interval) {
      double x = columns.left(number) + (isLabelled ? GAP + PADDING : 0);
      String text = number == 0 ? "start" : Integer.toString(number);
      html.add(
          "<text class='tick' x='%.1f' y='16'>%s</text>",
          Math.min(x, columns.width() - text.length() * CHAR), text);
    }
  }

  static String shortened(String text, int chars) {
    return text.codePointCount(0, text.length()) <= chars
        ? text
        : text.substring(0, text.offsetByCodePoints(0, Math.max(0, chars - 1))) + "…";
  }
}
