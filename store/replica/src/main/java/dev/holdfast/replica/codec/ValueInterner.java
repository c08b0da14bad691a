package dev.holdfast.replica.codec;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Vote;
import dev.holdfast.record.Clients;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.Variant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Restores the sharing of a state that is read back: equal texts, equal record sets of one owner,
/// and equal answers of names with definitions become one object each. Saves memory only.
final class ValueInterner {

  /// A table begins anew at this size, so that it does not grow with the store.
  private static final int MAX_REMEMBERED = 16_384;

  private final Map<String, String> texts = new HashMap<>();

  private final Map<RecordSets, RecordSets> answers = new HashMap<>();
  private final Map<RecordSet, RecordSet> sets = new HashMap<>();
  private final Map<Rdata, Rdata> values = new HashMap<>();
  private final Map<Clients, Clients> conditions = new HashMap<>();
  private final Map<List<Ballot>, List<Ballot>> ballots = new HashMap<>();

  /// The contents of a name with a definition. Unequal ones still share their record sets,
  /// addresses and conditions, as they did when they were selected.
  ///
  /// @param onNew receives the contents if no equal ones are known
  RecordSets answer(RecordSets read, Consumer<RecordSets> onNew) {
    if (read.hasCapitals()) {
      onNew.accept(read);
      return read;
    }
    return shared(
        answers,
        read,
        it -> {
          onNew.accept(it);
          return it.isPacked()
              ? it
              : RecordSets.of(
                  it.asList().stream()
                      .map(set -> shared(sets, set, this::withSharedParts))
                      .toList());
        });
  }

  private RecordSet withSharedParts(RecordSet set) {
    List<Variant> variants =
        set.variants().stream()
            .map(it ->
                new Variant(
                    shared(conditions, it.clients(), same -> same),
                    values(it.rdata()),
                    it.weights()))
            .toList();
    return new RecordSet(
        set.type(), set.ttlSeconds(), values(set.rdata()), set.weights(), variants);
  }

  private List<Rdata> values(List<Rdata> read) {
    return read.stream().map(it -> shared(values, it, same -> same)).toList();
  }

  /// The ballots of a check. Unequal ones still share the names of planners and their problems.
  List<Ballot> ballots(List<Ballot> read) {
    return shared(
        ballots, read, all -> List.copyOf(all.stream().map(this::withSharedTexts).toList()));
  }

  private Ballot withSharedTexts(Ballot ballot) {
    List<Vote> votes =
        ballot.votes().stream()
            .map(it ->
                new Vote(
                    text(it.planner()),
                    text(it.problem()),
                    it.weight(),
                    it.found(),
                    it.checkedAfter()))
            .toList();
    return new Ballot(
        ballot.callers().stream().map(this::text).toList(),
        votes,
        ballot.verdict(),
        ballot.revision());
  }

  /// @param rebuild returns an equal value, which is kept in place of one that is not known yet
  private static <T> T shared(Map<T, T> known, T read, UnaryOperator<T> rebuild) {
    T found = known.get(read);
    if (found == null) {
      if (known.size() >= MAX_REMEMBERED) {
        known.clear();
      }
      found = rebuild.apply(read);
      known.put(found, found);
    }
    return found;
  }

  String text(String text) {
    return shared(texts, text, same -> same);
  }

  /// The same contents, with equal record sets among them being one object.
  static List<RecordSets> recordSets(List<RecordSets> contents) {
    if (contents.size() < 2 || contents.stream().allMatch(RecordSets::isPacked)) {
      return contents;
    }
    Map<Map.Entry<RecordSet, List<String>>, RecordSet> seen = new HashMap<>();
    List<RecordSets> shared = new ArrayList<>(contents.size());
    for (RecordSets of : contents) {
      shared.add(
          RecordSets.of(
              of.asList().stream()
                  .map(it -> seen.computeIfAbsent(Map.entry(it, it.letters()), Map.Entry::getKey))
                  .toList()));
    }
    return shared;
  }
}
