package dev.holdfast.server.journal;

import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.JournalGap;
import dev.holdfast.v1.NameMention;
import dev.holdfast.v1.ReadJournalRequest;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// The conditions of one read. Blocks and lines have cheap tests, so that few entries are parsed.
final class Query {
  private final ReadJournalRequest request;
  private final Set<String> names;
  private final Optional<DomainName> under;
  private final long[] keys;
  private final List<String> namesInLines;
  private final List<String> words;
  private final List<String> wordsInLines;
  private final Timestamp since;
  private final Timestamp until;
  private final long sinceMillis;
  private final long untilMillis;

  /// @param request has its `before_sequence` set
  Query(ReadJournalRequest request) {
    this.request = request;
    names = Set.copyOf(request.getNamesList());
    under = Optional.of(request.getUnder()).filter(it -> !it.isEmpty()).map(DomainName::of);
    keys = keys(request);
    namesInLines =
        Stream.concat(
                names.stream().map(it -> '"' + JsonLines.escaped(it) + '"'),
                under.stream().map(it -> JsonLines.escaped(it.toString())))
            .toList();
    words = request.getWordsList().stream().map(it -> it.toLowerCase(Locale.ROOT)).toList();
    wordsInLines = words.stream().map(JsonLines::escaped).toList();
    since = request.hasSince() ? request.getSince() : Timestamps.MIN_VALUE;
    until = request.hasUntil() ? request.getUntil() : Timestamps.MAX_VALUE;
    sinceMillis = Timestamps.toMillis(since);
    untilMillis = Timestamps.toMillis(until);
  }

  /// A block can match only if it has one of these keys, unless there are none.
  private static long[] keys(ReadJournalRequest request) {
    LongStream names = request.getNamesList().stream().mapToLong(KeyFilter::ofName);
    String under = request.getUnder();
    if (!under.isEmpty()) {
      return LongStream.concat(
              names, LongStream.of(KeyFilter.ofName(under), KeyFilter.ofAncestor(under)))
          .toArray();
    }
    return request.getNamesCount() == 0 && request.getPlan() != 0
        ? new long[] {KeyFilter.ofPlan(request.getPlan())}
        : names.toArray();
  }

  private boolean isAsked(String name) {
    return names.contains(name)
        || under.filter(top -> DomainName.ofEndpoint(name).plain().isWithin(top)).isPresent();
  }

  /// `ascending` in the requested order.
  <T> List<T> ordered(List<T> ascending) {
    return request.getNewestFirst() ? ascending.reversed() : ascending;
  }

  boolean hasNames() {
    return !namesInLines.isEmpty();
  }

  boolean covers(long firstSequence, long lastSequence) {
    return lastSequence > request.getAfterSequence() && firstSequence < request.getBeforeSequence();
  }

  boolean overlaps(Position first, Position last) {
    return covers(first.sequence(), last.sequence())
        && first.millis() <= untilMillis
        && (last.millis() == 0 || last.millis() >= sinceMillis);
  }

  boolean mayBeIn(Block block) {
    for (long key : keys) {
      if (KeyFilter.mayHave(block.keys(), key)) {
        return true;
      }
    }
    return keys.length == 0;
  }

  boolean mayBeIn(String line) {
    return (!hasNames() || namesInLines.stream().anyMatch(line::contains))
        && (words.isEmpty()
            || wordsInLines.stream().allMatch(line.toLowerCase(Locale.ROOT)::contains));
  }

  /// The part of `gap` that the request covers.
  Optional<JournalGap> select(JournalGap gap) {
    boolean isOutside =
        gap.getFirstSequence() > gap.getLastSequence()
            || !covers(gap.getFirstSequence(), gap.getLastSequence())
            || (gap.hasSince() && Timestamps.compare(gap.getSince(), until) > 0)
            || (gap.hasUntil() && Timestamps.compare(gap.getUntil(), since) < 0);
    return isOutside
        ? Optional.empty()
        : Optional.of(
            gap.toBuilder()
                .setFirstSequence(Math.max(gap.getFirstSequence(), request.getAfterSequence() + 1))
                .setLastSequence(Math.min(gap.getLastSequence(), request.getBeforeSequence() - 1))
                .build());
  }

  boolean isInTime(AuditEntry entry) {
    return Timestamps.compare(entry.getAt(), since) >= 0
        && Timestamps.compare(entry.getAt(), until) <= 0;
  }

  /// `entry` with only the requested names, if it matches.
  Optional<AuditEntry> select(AuditEntry entry) {
    if (!isInTime(entry)
        || (request.getPlan() != 0 && request.getPlan() != entry.getEnactedPlan())
        || !words.stream().allMatch(word -> hasWord(entry, word))) {
      return Optional.empty();
    }
    AuditEntry own = hasNames() ? atNames(entry) : entry;
    boolean matches =
        own.getChangesCount() > 0
            || (!request.getChangesOnly()
                && (!hasNames() || own.getMentionsCount() + own.getSoaChangesCount() > 0));
    return matches ? Optional.of(own) : Optional.empty();
  }

  private AuditEntry atNames(AuditEntry entry) {
    AuditEntry.Builder own = entry.toBuilder().clearChanges().clearMentions().clearSoaChanges();
    entry.getSoaChangesList().stream()
        .filter(it -> isAsked(it.getZone()))
        .forEach(own::addSoaChanges);
    for (JournalChange change : entry.getChangesList()) {
      List<String> asked = change.getNamesList().stream().filter(this::isAsked).toList();
      if (!asked.isEmpty()) {
        own.addChanges(change.toBuilder().clearNames().addAllNames(asked));
      }
    }
    for (NameMention mention : entry.getMentionsList()) {
      List<String> asked = mention.getNamesList().stream().filter(this::isAsked).toList();
      if (!asked.isEmpty()) {
        own.addMentions(mention.toBuilder().clearNames().addAllNames(asked));
      }
    }
    return own.build();
  }

  private static boolean hasWord(Object value, String word) {
    return switch (value) {
      case String text -> text.toLowerCase(Locale.ROOT).contains(word);
      case Message message -> hasWord(message.getAllFields().values(), word);
      case Collection<?> all -> all.stream().anyMatch(it -> hasWord(it, word));
      default -> false;
    };
  }
}
