package dev.holdfast.cli.console;

import com.google.protobuf.MessageOrBuilder;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.v1.RecordWarning;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/// A command's output: the result goes to `out` in the requested format, notes go to `err`.
///
/// @param format of the result
/// @param warned the check and the name of each warning that was printed with its place in a file
public record Console(
    PrintWriter out, PrintWriter err, OutputFormat format, Set<List<String>> warned) {

  public Console(PrintWriter out, PrintWriter err, OutputFormat format) {
    this(out, err, format, ConcurrentHashMap.newKeySet());
  }

  public static Console of(CommandSpec spec, OutputFormat format) {
    if (format == OutputFormat.markdown
        && !(spec.userObject() instanceof OutputFormat.WithMarkdown)) {
      throw CommandException.usage(
          "Only 'holdfast plan diff' writes Markdown. Give --output table or json.");
    }
    return new Console(spec.commandLine().getOut(), spec.commandLine().getErr(), format);
  }

  /// Writes a result: the message as JSON, or `text`, which is only made if it is needed.
  public void show(MessageOrBuilder message, Supplier<?> text) {
    out.println(isJson() ? Json.pretty(message) : text.get());
    out.flush();
  }

  /// Writes one of a stream of results on a line of its own.
  public void showLine(MessageOrBuilder message, Supplier<?> text) {
    out.println(isJson() ? Json.line(message) : text.get());
    out.flush();
  }

  /// Prints a note beside the result.
  public void note(String sentence) {
    err.println(sentence);
    err.flush();
  }

  /// Notes that a warning was printed with its place in a file, so that [#isNews] spares the user a
  /// second one from the store.
  public void warned(Warning warning) {
    warned.add(List.of(warning.check().id(), warning.owner().toString()));
  }

  public boolean isNews(RecordWarning warning) {
    return !warned.contains(List.of(warning.getCheck(), warning.getName()));
  }

  public boolean isJson() {
    return format == OutputFormat.json;
  }
}
