package dev.holdfast.spec.story;

import dev.holdfast.spec.Message;
import dev.holdfast.spec.TlcReport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the counterexample in TLC's output.
final class TraceReader {

  private static final Pattern HEAD = Pattern.compile("^(\\d+): <?(\\w+)");

  // TLC prints one variable by itself, and several as a conjunction.
  private static final Pattern NEXT_VARIABLE = Pattern.compile("\n(?=(?:/\\\\ )?\\w+ = )");
  private static final Pattern VARIABLE = Pattern.compile("(?s)^(?:/\\\\ )?(\\w+) = (.*)$");

  private TraceReader() {}

  static Trace read(TlcReport report) {
    Stream<TraceState> initial =
        report.messages(Message.INVARIANT_BROKEN_INITIALLY).limit(1).map(it -> state("Init", it));
    Stream<TraceState> reached =
        report.messages(Message.TRACE_STATE).map(it -> state(head(it).group(2), it));
    return new Trace(Stream.concat(initial, reached).toList(), ending(report));
  }

  private static TraceState state(String action, Message message) {
    String[] parts = NEXT_VARIABLE.split(String.join("\n", message.lines()));
    Map<String, Value> variables = new LinkedHashMap<>();
    for (int i = 1; i < parts.length; i++) {
      Matcher variable = VARIABLE.matcher(parts[i]);
      if (!variable.find()) {
        throw new IllegalArgumentException("no variable: " + parts[i]);
      }
      variables.put(variable.group(1), ValueParser.parse(variable.group(2)));
    }
    return new TraceState(action, variables);
  }

  private static Trace.Ending ending(TlcReport report) {
    return report
        .messages(Message.TRACE_RETURNS)
        .findFirst()
        .<Trace.Ending>map(
            message -> new Trace.Ending.Returns(Integer.parseInt(head(message).group(1))))
        .orElseGet(() ->
            report.messages(Message.TRACE_STUTTERS).findAny().isPresent()
                ? new Trace.Ending.Stays()
                : new Trace.Ending.Stops());
  }

  private static MatchResult head(Message message) {
    Matcher head = HEAD.matcher(message.lines().getFirst());
    if (!head.find()) {
      throw new IllegalArgumentException("no state: " + message.lines().getFirst());
    }
    return head;
  }
}
