package dev.holdfast.spec;

import dev.holdfast.spec.replay.Definition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads the comments in modules and models.
public final class Sources {

  private static final Pattern COMMENT_LINE =
      Pattern.compile("\\(\\*+(.*?)\\*+\\)\\s*|\\\\\\*(.*)");

  private static final String STEP = "Step: ";

  private Sources() {}

  /// The first line of a configuration's comment: one sentence that says what it shows.
  public static String summary(String configuration) {
    return head(configuration).findFirst().orElse("");
  }

  /// The whole comment at the head of a configuration.
  public static String about(String configuration) {
    return head(configuration).collect(Collectors.joining(" "));
  }

  private static Stream<String> head(String configuration) {
    return Resources.model(configuration)
        .orElse("")
        .lines()
        .takeWhile(line -> line.startsWith("\\* "))
        .map(line -> line.substring(2).strip());
  }

  /// The comment above a definition in `module` or a related module; empty if there is none.
  static String comment(String module, String definition) {
    return prose(comment(ModuleFamily.of(module), definition));
  }

  private static List<String> comment(Optional<ModuleFamily> modules, String definition) {
    Pattern defined = Pattern.compile(Pattern.quote(definition) + "(?:\\(.*\\))? +==.*");
    return modules.stream()
        .flatMap(family -> family.sources().values().stream())
        .map(source -> source.lines().toList())
        .flatMap(lines ->
            IntStream.range(0, lines.size())
                .filter(i -> defined.matcher(lines.get(i)).matches())
                .mapToObj(i -> commentAbove(lines, i)))
        .filter(comment -> !comment.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /// The comment above a definition of a model, without the line of [#stepTemplate].
  public static String comment(Model model, Definition definition) {
    return prose(commentLines(model, definition));
  }

  /// The rest of the line `\* Step: ...` in the comment above an action.
  public static Optional<String> stepTemplate(Model model, Definition action) {
    return commentLines(model, action).stream()
        .filter(line -> line.startsWith(STEP))
        .map(line -> line.substring(STEP.length()))
        .findFirst();
  }

  /// An action without a comment that only wraps the action of another module has the comment of
  /// that action, which has the same name.
  private static List<String> commentLines(Model model, Definition definition) {
    List<String> lines = lines(model, definition.module());
    List<String> own =
        lines.isEmpty() ? List.of() : commentAbove(lines, definition.firstLine() - 1);
    return own.isEmpty() ? comment(model.family(), definition.name()) : own;
  }

  /// A definition of a model as it is written; empty if it belongs to a module of TLC.
  public static String text(Model model, Definition definition) {
    return lines(model, definition.module()).stream()
        .limit(definition.lastLine())
        .skip(definition.firstLine() - 1L)
        .collect(Collectors.joining("\n"));
  }

  private static List<String> lines(Model model, String module) {
    return model.source(module).orElse("").lines().toList();
  }

  private static List<String> commentAbove(List<String> lines, int index) {
    Deque<String> comment = new ArrayDeque<>();
    for (String line : lines.subList(0, index).reversed()) {
      Matcher text = COMMENT_LINE.matcher(line);
      if (!text.matches()) {
        break;
      }
      comment.addFirst(Objects.requireNonNullElse(text.group(1), text.group(2)).strip());
    }
    return comment.stream().filter(line -> !line.isEmpty()).toList();
  }

  private static String prose(List<String> comment) {
    return comment.stream()
        .filter(line -> !line.startsWith(STEP))
        .collect(Collectors.joining(" "))
        .replaceAll("\\s+", " ");
  }
}
