package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Change;
import dev.holdfast.chaos.history.Outcome;
import dev.holdfast.chaos.history.Refusal;
import dev.holdfast.chaos.history.RequestedChange;
import dev.holdfast.contract.Plural;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Request;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The response to a change, as computed from the log or as received by the client.
///
/// @param refusals in order of their text; of a truncated list, those that arrived
/// @param total how many refusals there were
record Response(
    String request,
    String call,
    List<RequestedChange> requestedChanges,
    boolean accepted,
    long revision,
    boolean repeat,
    SortedMap<String, Long> figures,
    List<Refusal> refusals,
    int total) {

  private static final Comparator<Refusal> ORDER =
      Comparator.comparing(Refusal::subject).thenComparing(Refusal::rule);

  static Response of(Request request, Reply reply) {
    List<Refusal> refusals = sorted(ExpectedResponse.refusals(reply.outcome()));
    return new Response(
        request.key().map(Request.Key::id).orElse(""),
        call(request.command()),
        HistoryText.requestedChanges(request.command()),
        !(reply.outcome() instanceof dev.holdfast.protocol.state.Outcome.Refused),
        reply.revision(),
        reply.repeat(),
        ExpectedResponse.figures(request.command(), reply.outcome()),
        refusals,
        refusals.size());
  }

  /// The call of the API that sends the command.
  private static String call(Command command) {
    return command instanceof Command.ReportBackends
        ? "UpdateBackends"
        : command.getClass().getSimpleName();
  }

  /// @throws IllegalArgumentException if the client received no response
  static Response of(Change change) {
    return switch (change.outcome()) {
      case Outcome.Acknowledged reported ->
          of(
              change,
              true,
              reported.revision(),
              reported.repeat(),
              reported.figures(),
              reported.refused(),
              reported.refused().size());
      case Outcome.Refused reported ->
          of(
              change,
              false,
              reported.revision(),
              reported.repeat(),
              new TreeMap<>(),
              reported.refusals(),
              reported.total());
      case Outcome.Unknown _, Outcome.TurnedAway _ ->
          throw new IllegalArgumentException("no response: " + change);
    };
  }

  private static Response of(
      Change change,
      boolean accepted,
      long revision,
      boolean repeat,
      SortedMap<String, Long> figures,
      List<Refusal> refusals,
      int total) {
    return new Response(
        change.request(),
        change.call(),
        change.requestedChanges().stream()
                .anyMatch(it ->
                    it instanceof RequestedChange.Other || it instanceof RequestedChange.OthersIn)
            ? List.of()
            : change.requestedChanges(),
        accepted,
        revision,
        repeat,
        figures,
        sorted(refusals),
        total);
  }

  private static List<Refusal> sorted(List<Refusal> refusals) {
    return refusals.stream().sorted(ORDER).toList();
  }

  /// The first difference between the expected response and `given`, if any.
  Optional<String> differenceTo(Response given) {
    if (!request.equals(given.request) || !call.equals(given.call)) {
      return differs("%s %s".formatted(call, request));
    }
    if (!requestedChanges.equals(given.requestedChanges)) {
      return differs("that %s was asked for".formatted(requestedChanges));
    }
    if (accepted != given.accepted) {
      return differs(accepted ? "accepted" : "refused, by %s".formatted(refusals));
    }
    if (revision != given.revision || repeat != given.repeat) {
      return differs(
          "revision %d%s".formatted(revision, repeat ? ", a repeat" : ", for the first time"));
    }
    if (!figures.equals(given.figures)) {
      return differs(figures.toString());
    }
    boolean same =
        given.refusals.size() < given.total
            ? refusals.containsAll(given.refusals)
            : refusals.equals(given.refusals);
    return same && total == given.total
        ? Optional.empty()
        : differs(Plural.format("%d {refusal|refusals}: %s", total, refusals));
  }

  private static Optional<String> differs(String expectedValue) {
    return Optional.of(expectedValue);
  }
}
