package dev.holdfast.agents.planfile;

import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.record.YamlEntryReader;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The entries of a YAML plan file. A few entries are parsed at a time, so the whole file is never
/// in memory, and an entry whose text has not changed is not parsed again. Several threads parse a
/// long run of new entries.
///
/// An entry begins at each line that starts with a name without indentation, or with `? ` and the
/// name, as in dumps of octoDNS. A file in any other style, or with includes or aliases between its
/// entries, is called irregular, and must be parsed as one document.
final class YamlEntries {

  static final YamlEntries NONE = new YamlEntries();

  /// FNV-1a with 64 bits.
  private static final long HASH_START = 0xcbf29ce484222325L;

  private static final long HASH_FACTOR = 0x100000001b3L;

  /// How far ahead the previous entries are searched for an unchanged one. If more entries than
  /// this are deleted in a row, the entries after them are parsed again.
  private static final int LOOK_AHEAD = 1000;

  /// A parser costs about as much as an entry, so one parser reads entries with so many characters.
  private static final int BATCH_CHARACTERS = 16 << 10;

  private final List<PlannedEntry> entries = new ArrayList<>();
  private final List<PlannedEntry> added = new ArrayList<>();
  private final List<PlannedEntry> removed = new ArrayList<>();
  private final Map<String, YamlProblem> problems = new LinkedHashMap<>();
  private long[] hashes = new long[16];

  private YamlEntries() {}

  /// Thrown if the file is irregular, and must be parsed as one document.
  static final class IrregularException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Optional<YamlProblem> problem;

    IrregularException(Optional<YamlProblem> problem) {
      this.problem = problem;
    }

    /// The syntax error that an entry has when it is parsed on its own, if that is the cause.
    Optional<YamlProblem> problem() {
      return problem;
    }
  }

  /// @param before the file's entries at the previous reading
  static YamlEntries read(Reader in, YamlEntryReader reader, YamlEntries before)
      throws IOException, IrregularException {
    YamlEntries entries = new YamlEntries();
    try (var batches = new YamlBatches(reader)) {
      entries.new Parser(batches, before).read(new BufferedReader(in));
    }
    return entries;
  }

  List<PlannedEntry> all() {
    return entries;
  }

  /// The entries that are new or changed since the previous reading.
  List<PlannedEntry> added() {
    return added;
  }

  /// The entries of the previous reading that are gone or changed.
  List<PlannedEntry> removed() {
    return removed;
  }

  /// The problem of each invalid entry, by its key.
  Map<String, YamlProblem> problems() {
    return problems;
  }

  private void add(long hash, PlannedEntry entry) {
    if (hashes.length == entries.size()) {
      hashes = Arrays.copyOf(hashes, hashes.length * 2);
    }
    hashes[entries.size()] = hash;
    entries.add(entry);
  }

  private final class Parser {

    private final YamlBatches batches;
    private final YamlEntries before;

    /// The entries that wait to be parsed, and from `start` on the current one.
    private final StringBuilder text = new StringBuilder();

    private int start;
    private int firstWaitingLine;
    private final List<Long> waitingHashes = new ArrayList<>();
    private final Set<String> names = new HashSet<>();
    private int line;

    /// The first line of the current entry, or 0 before the first entry.
    private int firstLine;

    /// The index of the first previous entry that has not been found again.
    private int next;

    Parser(YamlBatches batches, YamlEntries before) {
      this.batches = batches;
      this.before = before;
    }

    void read(BufferedReader in) throws IOException, IrregularException {
      for (String read = nextLine(in); read != null; read = nextLine(in)) {
        line++;
        if (begins(read)) {
          finish();
          firstLine = line;
        }
        if (firstLine > 0) {
          text.append(read).append('\n');
        }
      }
      finish();
      parseWaiting();
      removed.addAll(before.entries.subList(next, before.entries.size()));
    }

    private String nextLine(BufferedReader in) throws IOException, IrregularException {
      try {
        return in.readLine();
      } catch (IOException failure) {
        takeParsed();
        throw failure;
      }
    }

    /// Whether `line` begins an entry. YAML permits the items of a list under a name without
    /// indentation, so a line that starts with a dash continues the entry.
    private boolean begins(String line) throws IOException, IrregularException {
      if (line.isEmpty() || line.charAt(0) == '#') {
        return false;
      }
      char first = line.charAt(0);
      boolean isBelow = first == ' ' || first == '\t' || line.equals("-") || line.startsWith("- ");
      if (isBelow && firstLine > 0 || firstLine == 0 && (line.equals("---") || line.isBlank())) {
        return false;
      }
      boolean isValueOfKey = line.equals(":") || line.startsWith(": ");
      if (isValueOfKey && text.length() > start && text.charAt(start) == '?') {
        return false;
      }
      if (!line.startsWith("? ")
          && !Character.isLetterOrDigit(first)
          && first != '_'
          && first != '\''
          && first != '"') {
        takeParsed();
        throw new IrregularException(Optional.empty());
      }
      return true;
    }

    private void finish() throws IOException, IrregularException {
      if (text.length() == start) {
        return;
      }
      long hash = HASH_START;
      for (int i = start; i < text.length(); i++) {
        hash = (hash ^ text.charAt(i)) * HASH_FACTOR;
      }
      int same = indexOfSame(hash);
      if (same >= 0) {
        parseWaiting();
        removed.addAll(before.entries.subList(next, same));
        add(hash, before.entries.get(same));
        next = same + 1;
      } else {
        firstWaitingLine = waitingHashes.isEmpty() ? firstLine : firstWaitingLine;
        waitingHashes.add(hash);
        start = text.length();
        if (start >= BATCH_CHARACTERS) {
          batches.begin(nextBatch());
          while (batches.isFull()) {
            take(batches.next());
          }
        }
      }
    }

    private int indexOfSame(long hash) {
      int end = Math.min(before.entries.size(), next + LOOK_AHEAD);
      for (int i = next; i < end; i++) {
        if (before.hashes[i] == hash) {
          return i;
        }
      }
      return -1;
    }

    /// Parses the waiting entries, and drops all text.
    private void parseWaiting() throws IOException, IrregularException {
      takeParsed();
      if (waitingHashes.isEmpty()) {
        text.setLength(0);
      } else {
        take(batches.parse(nextBatch()));
      }
    }

    private YamlBatches.Batch nextBatch() {
      var batch =
          new YamlBatches.Batch(
              text.substring(0, start), firstWaitingLine, List.copyOf(waitingHashes));
      waitingHashes.clear();
      text.setLength(0);
      start = 0;
      return batch;
    }

    /// Waits for all batches that have begun. Their errors come before those of later lines.
    private void takeParsed() throws IOException, IrregularException {
      while (batches.hasNext()) {
        take(batches.next());
      }
    }

    private void take(List<YamlBatches.Result> results) throws IrregularException {
      for (YamlBatches.Result result : results) {
        if (!names.add(result.name())) {
          throw new IrregularException(Optional.empty());
        }
        switch (result) {
          case YamlBatches.Valid valid -> {
            add(valid.hash(), valid.entry());
            added.add(valid.entry());
          }
          case YamlBatches.Invalid invalid -> problems.put(invalid.name(), invalid.problem());
        }
      }
    }
  }
}
