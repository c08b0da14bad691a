package dev.holdfast.chaos.judge;

import dev.holdfast.chaos.history.Endpoint;
import dev.holdfast.chaos.history.Entry;
import dev.holdfast.chaos.history.WatchMessage;
import dev.holdfast.chaos.history.WatchOpened;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Changes that make the streams of watches wrong.
final class WatchMutations {

  private WatchMutations() {}

  /// A message with changes that is followed by another one in its stream.
  private static Optional<WatchMessage> change(
      Run run, Random random, Predicate<WatchMessage> fits) {
    return Mutation.any(
        run.all(WatchMessage.class),
        random,
        message -> !message.isBookmark() && next(run, message).isPresent() && fits.test(message));
  }

  private static Optional<WatchMessage> next(Run run, WatchMessage message) {
    List<WatchMessage> stream =
        run.all(WatchMessage.class).stream()
            .filter(it -> it.session().equals(message.session()) && it.stream() == message.stream())
            .toList();
    int at = stream.indexOf(message) + 1;
    return at < stream.size() ? Optional.of(stream.get(at)) : Optional.empty();
  }

  static Optional<Run> leftOut(Run run, Random random) {
    return change(run, random, _ -> true).map(run::without);
  }

  static Optional<Run> reordered(Run run, Random random) {
    return change(run, random, message -> next(run, message).get().revision() > message.revision())
        .map(message -> {
          WatchMessage next = next(run, message).get();
          List<Entry> entries = new ArrayList<>(run.entries());
          Collections.swap(entries, entries.indexOf(message), entries.indexOf(next));
          return new Run(entries, run.logs());
        });
  }

  static Optional<Run> repeated(Run run, Random random) {
    return change(run, random, _ -> true).map(run::doubled);
  }

  static Optional<Run> torn(Run run, Random random) {
    return change(run, random, message -> message.endpoints().size() > 1)
        .map(message ->
            run.with(
                message, with(message, message.revision(), message.endpoints().subList(1, 2))));
  }

  static Optional<Run> changed(Run run, Random random) {
    return change(run, random, _ -> true)
        .map(message -> {
          List<Endpoint> endpoints = new ArrayList<>(message.endpoints());
          Endpoint first = endpoints.getFirst();
          SortedMap<String, String> sets = new TreeMap<>(first.sets());
          sets.put("A", "60 192.0.2.99");
          endpoints.set(0, new Endpoint(first.name(), first.generation(), first.revision(), sets));
          return run.with(message, with(message, message.revision(), endpoints));
        });
  }

  private static WatchMessage with(WatchMessage message, long revision, List<Endpoint> endpoints) {
    return new WatchMessage(
        message.session(),
        message.stream(),
        message.at(),
        revision,
        false,
        message.more(),
        false,
        endpoints);
  }

  /// A stream resumes after its first message, which is then missing.
  static Optional<Run> resumedTooLate(Run run, Random random) {
    return change(
            run,
            random,
            message -> message.stream() > 1 && !message.more() && isFirst(run, message))
        .map(message -> {
          WatchOpened opened =
              run.all(WatchOpened.class).stream()
                  .filter(it ->
                      it.session().equals(message.session()) && it.stream() == message.stream())
                  .findFirst()
                  .orElseThrow();
          return run.without(message)
              .with(
                  opened,
                  new WatchOpened(
                      opened.session(),
                      opened.stream(),
                      opened.at(),
                      message.revision(),
                      false,
                      opened.zone(),
                      opened.under(),
                      opened.editsOnly()));
        });
  }

  private static boolean isFirst(Run run, WatchMessage message) {
    return run.all(WatchMessage.class).stream()
        .filter(it -> it.session().equals(message.session()) && it.stream() == message.stream())
        .findFirst()
        .filter(it -> it == message)
        .isPresent();
  }

  static Optional<Run> bookmarkTooFar(Run run, Random random) {
    return Mutation.any(
            run.all(WatchMessage.class),
            random,
            message ->
                message.isBookmark()
                    && next(run, message).filter(next -> !next.isBookmark()).isPresent())
        .map(message ->
            run.with(message, with(message, next(run, message).get().revision(), List.of())));
  }
}
