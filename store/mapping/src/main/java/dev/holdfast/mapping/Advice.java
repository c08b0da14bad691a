package dev.holdfast.mapping;

import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A next step for an operator, with commands that can be pasted into a shell.
///
/// Names, sources, branches and paths are chosen by others: a DHCP client can call itself
/// ``a`reboot` ``. So every value in a printed command goes through this class, which makes it one
/// [ShellWord] that the command cannot take for an option. `TidyTest` enforces that.
///
/// [#command] takes a format string. [#of] takes a text with placeholders in capitals, as in
/// `holdfast health NAME`, so that a list can print it once for many names. A placeholder stays if
/// it has no value. In both, a command of Holdfast has its options after its other arguments.
public final class Advice {

  /// `--at` takes a list, and would read a name with a comma as two other names.
  private static final String AT_NAME = "--at NAME";

  private static final Pattern PLACEHOLDER = Pattern.compile(AT_NAME + "\\b|\\b[A-Z]+\\b");
  private static final Pattern SPECIFIER = Pattern.compile("(?<=[ =])'%s'|%[sd]");

  /// Marks a value that begins with a hyphen, until its place in the command is known. A
  /// [ShellWord] has no control characters.
  private static final String HYPHENATED = "\0";

  private static final Pattern OPTION_VALUE = Pattern.compile("(--[a-z][a-z-]*) " + HYPHENATED);
  private static final String WORD = "(?:\\$'[^']*'|(?<=[ =\0])'[^']*'|\"[^\"]*\"|[^\\s'])++";
  private static final Pattern WORDS = Pattern.compile(WORD);
  private static final Pattern COMMAND = Pattern.compile("\\bholdfast(?: " + WORD + ")++");

  private final String template;
  private final Map<String, Object> values = new HashMap<>();

  private Advice(String template) {
    this.template = template;
  }

  public static Advice of(String template) {
    return new Advice(template);
  }

  /// The value of an option such as `--at`. Commas separate the names, so a comma within a name is
  /// written as its DNS escape.
  static String nameList(List<String> names) {
    return names.stream().map(name -> name.replace(",", "\\044")).collect(Collectors.joining(","));
  }

  /// Replaces each `%s` and `%d` of `format` by the next value. A collection gives one argument for
  /// each element. A value for `'%s'` gets quotes even if it needs none.
  public static String command(String format, Object... values) {
    Iterator<Object> next = List.of(values).iterator();
    return fill(
        format,
        SPECIFIER,
        it -> argument(next.next(), it.startsWith("'") ? ShellWord::quoted : ShellWord::of));
  }

  public Advice with(String placeholder, Object value) {
    if (!value.toString().isEmpty()) {
      values.put(placeholder, value);
    }
    return this;
  }

  public String text() {
    return fill(template, PLACEHOLDER, this::filling);
  }

  private String filling(String placeholder) {
    if (placeholder.equals(AT_NAME) && values.containsKey("NAME")) {
      String name = nameList(List.of(values.get("NAME").toString()));
      return AT_NAME.replace("NAME", argument(name, ShellWord::of));
    }
    return values.containsKey(placeholder)
        ? argument(values.get(placeholder), ShellWord::of)
        : placeholder;
  }

  private static String fill(String text, Pattern gap, Function<String, String> filling) {
    String filled = replace(text, gap, filling);
    if (!filled.contains(HYPHENATED)) {
      return filled;
    }
    String attached = OPTION_VALUE.matcher(filled).replaceAll("$1=");
    return replace(attached, COMMAND, Advice::withEndOfOptions).replace(HYPHENATED, "");
  }

  private static String argument(Object value, Function<String, String> quoting) {
    if (value instanceof Collection<?> many) {
      return many.stream().map(it -> argument(it, quoting)).collect(Collectors.joining(" "));
    }
    String text = value.toString();
    if (!text.startsWith("-")) {
      return quoting.apply(text);
    }
    return value instanceof Path ? quoting.apply("./" + text) : HYPHENATED + quoting.apply(text);
  }

  /// Turns `holdfast zone sign -a. --now` into `holdfast zone sign --now -- -a.`.
  private static String withEndOfOptions(String command) {
    int value = command.indexOf(HYPHENATED);
    if (value < 0) {
      return command;
    }
    int options =
        WORDS
            .matcher(command)
            .region(value, command.length())
            .results()
            .filter(word -> word.group().startsWith("--"))
            .mapToInt(MatchResult::start)
            .findFirst()
            .orElse(command.length());
    return command.substring(0, value)
        + (command.substring(options) + " -- ").stripLeading()
        + command.substring(value, options).stripTrailing();
  }

  private static String replace(String text, Pattern part, Function<String, String> replacement) {
    return part.matcher(text)
        .replaceAll(it -> Matcher.quoteReplacement(replacement.apply(it.group())));
  }
}
