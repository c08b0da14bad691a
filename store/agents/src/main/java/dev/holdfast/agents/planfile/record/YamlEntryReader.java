package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.contents.PlannedEntry;
import dev.holdfast.agents.planfile.contents.PlannedRecord;
import dev.holdfast.agents.planfile.layout.RecordFilter;
import dev.holdfast.agents.planfile.layout.YamlOptions;
import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.problem.PlanRemarks;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.Idn;
import dev.holdfast.agents.planfile.yaml.YamlPath;
import dev.holdfast.agents.planfile.yaml.YamlProblem;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Reads one entry of a YAML plan file: a name with its record sets.
public final class YamlEntryReader {

  private final String file;
  private final DomainName zone;
  private final YamlOptions options;

  /// What follows a relative name in the whole one.
  private final String end;

  private PlanRemarks.OnFile remarks;

  /// Those of the entry that is being read.
  private final Map<RecordType, Integer> ptrPriorities = new HashMap<>();

  public YamlEntryReader(String file, DomainName zone, YamlOptions options) {
    this.file = file;
    this.options = options;
    this.zone = zone;
    this.end = zone.isRoot() ? "." : "." + zone;
  }

  /// A reader of the same file for another thread.
  public YamlEntryReader copy() {
    return new YamlEntryReader(file, zone, options);
  }

  /// @throws YamlProblem if the entry is invalid or not supported
  public PlannedEntry read(String name, YamlTree tree) {
    List<PlanProblem> found = new ArrayList<>(0);
    ptrPriorities.clear();
    remarks = new PlanRemarks.OnFile(file, found::add);
    String key = YamlPath.below("", name);
    try {
      DomainName owner = owner(name);
      remarkDoubledZone(owner, name, tree.line(), key);
      List<PlannedRecord> records =
          filtered(filter -> filter.leavesOutName(relative(owner), owner), key, tree)
              .map(List::of)
              .orElseGet(() -> records(owner, key, tree));
      return new PlannedEntry(
          owner,
          tree.line(),
          List.copyOf(records),
          sets(owner, records),
          List.copyOf(found),
          Map.copyOf(ptrPriorities));
    } catch (InvalidRecordException problem) {
      throw new YamlProblem(tree.line(), key, problem.getMessage());
    }
  }

  /// The endpoint of the entry with this key; empty if the key is no valid name.
  public Optional<DomainName> ownerIfValid(String name) {
    try {
      return Optional.of(owner(name));
    } catch (InvalidRecordException _) {
      return Optional.empty();
    }
  }

  /// The key under which the file has this endpoint.
  public String key(DomainName owner) {
    return YamlPath.below("", relative(owner));
  }

  private String relative(DomainName owner) {
    String name = owner.toString();
    return owner.equals(zone) ? "" : name.substring(0, name.length() - end.length());
  }

  private RecordSets sets(DomainName owner, List<PlannedRecord> records) {
    List<RecordSet> stated = new ArrayList<>();
    for (PlannedRecord record : records) {
      switch (record) {
        case PlannedRecord.Stated(RecordSet set) -> stated.add(set);
        case PlannedRecord.Pooled(var set) -> stated.add(set.stated());
        case PlannedRecord.Kept _, PlannedRecord.KeptName _ -> {
          // It is not in the file.
        }
      }
    }
    RecordSets sets = RecordSets.of(stated);
    if (owner.equals(zone) && sets.has(RecordType.CNAME)) {
      throw new InvalidRecordException(
          "the apex of a zone has SOA and NS records, so it cannot have a CNAME; write A or AAAA records");
    }
    return sets;
  }

  private DomainName owner(String name) {
    if (name.isEmpty() || name.equals("@")) {
      return zone;
    }
    if (endsInDot(name)) {
      throw new InvalidRecordException(
          "the names of a plan file are relative to its zone %s; leave out the zone and the dot"
              .formatted(zone));
    }
    // Check the name on its own first: a backslash at its end would escape the dot before the zone.
    String ascii = Idn.toAscii(name);
    if (ascii.indexOf('\\') >= 0) {
      DomainName.of(ascii);
    }
    return DomainName.of(ascii + end);
  }

  /// Whether the name's last dot ends a label and is not, as `\.`, part of one.
  private static boolean endsInDot(String name) {
    return name.endsWith(".") && name.replaceAll("\\\\.", "-").endsWith(".");
  }

  private void remarkDoubledZone(DomainName owner, String name, int line, String key) {
    if (!zone.isRoot() && ("." + Idn.toAscii(name) + ".").toLowerCase(Locale.ROOT).endsWith(end)) {
      remarks.add(
          line,
          key,
          "names are relative to the zone, so this is %s; %s if that is not meant"
              .formatted(
                  owner,
                  owner.labelCount() == 2 * zone.labelCount()
                      ? "write '' for the apex"
                      : "leave out the zone"));
    }
  }

  private List<PlannedRecord> records(DomainName owner, String key, YamlTree tree) {
    return switch (tree) {
      case YamlTree.Sequence sequence -> {
        List<PlannedRecord> records = new ArrayList<>();
        for (int i = 0; i < sequence.items().size(); i++) {
          YamlTree item = sequence.items().get(i);
          records.add(record(owner, YamlPath.item(key, i), item));
        }
        yield records;
      }
      case YamlTree.Mapping mapping -> List.of(record(owner, key, mapping));
      case YamlTree.Text _, YamlTree.Nothing _ ->
          throw new YamlProblem(
              tree.line(),
              key,
              "it is %s; write {type: ..., ttl: ..., values: [...]}, or [] to retire the name"
                  .formatted(tree.kind()));
    };
  }

  private PlannedRecord record(DomainName owner, String key, YamlTree tree) {
    if (tree instanceof YamlTree.Mapping mapping
        && mapping.entries().get("type") instanceof YamlTree.Text type) {
      Optional<PlannedRecord> leftOut =
          filtered(filter -> filter.leavesOutType(type.text()), key, tree);
      if (leftOut.isPresent()) {
        return leftOut.get();
      }
    }
    YamlOptions own = OctodnsOptions.isLenient(key, tree) ? options.lenient() : options;
    PlannedRecord record = RecordReader.read(zone, owner, key, tree, remarks, own);
    OctodnsOptions.ptrPriority(tree)
        .ifPresent(priority ->
            RecordReader.typesIfKnown(Fields.of(tree, key))
                .forEach(type -> ptrPriorities.put(type, priority)));
    return record;
  }

  /// Returns what takes the place of the record sets in `tree` if a filter leaves them out. Their
  /// values are not read, so they may be of a kind that Holdfast lacks.
  private Optional<PlannedRecord> filtered(
      Predicate<RecordFilter> leavesOut, String key, YamlTree tree) {
    if (options.filters().isEmpty()) {
      return Optional.empty();
    }
    List<RecordFilter> filters = options.filters().stream().filter(leavesOut).toList();
    Optional<RecordFilter> keeping = filters.stream().filter(RecordFilter::keepsLive).findFirst();
    if (keeping.isPresent()) {
      remarks.add(
          tree.line(),
          key,
          "the processor '%s' leaves it out, and the live records stay"
              .formatted(keeping.get().processor()));
      return Optional.of(
          keeping.get().isByType()
              ? new PlannedRecord.Kept(RecordReader.typesIfKnown(Fields.of(tree, key)))
              : new PlannedRecord.KeptName());
    }
    if (filters.isEmpty()) {
      return Optional.empty();
    }
    remarks.add(
        tree.line(),
        key,
        "the processor '%s' leaves it out, as if it were not in the file"
            .formatted(filters.getFirst().processor()));
    return Optional.of(new PlannedRecord.Kept(List.of()));
  }
}
