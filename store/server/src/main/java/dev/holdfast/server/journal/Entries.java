package dev.holdfast.server.journal;

import dev.holdfast.backend.Ballot;
import dev.holdfast.backend.Verdict;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.mapping.DefinitionMessages;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.delta.ZoneChange;
import dev.holdfast.protocol.delta.ZoneChange.FloorsChanged;
import dev.holdfast.protocol.delta.ZoneChange.GuardsChanged;
import dev.holdfast.protocol.delta.ZoneChange.NamesWritten;
import dev.holdfast.protocol.delta.ZoneChange.OptionsChanged;
import dev.holdfast.protocol.delta.ZoneChange.RollOutChanged;
import dev.holdfast.protocol.delta.ZoneChange.SigningChanged;
import dev.holdfast.protocol.delta.ZoneChange.SoaChanged;
import dev.holdfast.protocol.delta.ZoneChange.UsageCounted;
import dev.holdfast.protocol.delta.ZoneChange.ZoneCreated;
import dev.holdfast.protocol.delta.ZoneChange.ZoneDeleted;
import dev.holdfast.protocol.state.AuditLog;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.Routine;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.Replica;
import dev.holdfast.server.translation.cluster.AuditMessages;
import dev.holdfast.source.FileSoa;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.v1.AuditEntry;
import dev.holdfast.v1.DownBackend;
import dev.holdfast.v1.JournalChange;
import dev.holdfast.v1.NameContents;
import dev.holdfast.v1.NameMention;
import dev.holdfast.v1.SoaChange;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.zone.Aliases;
import dev.holdfast.zone.NameLookup;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Turns one applied step into the lines of its entry. Changes come from the delta of the two
/// states, so no command can change a name unseen. A line takes only names from the command, which
/// may also hold keys and tokens.
public final class Entries {
  /// A large entry has several lines, so that a search by name reads only one of them.
  static final int NAMES_PER_LINE = 1_000;

  static final int BYTES_PER_LINE = 32 << 10;

  /// See [JournalWriter#add(AuditEntry, boolean)].
  private interface Lines {
    void add(AuditEntry line, boolean isWhole) throws IOException;
  }

  private record Changed(DomainName name, Optional<Endpoint> before, Optional<Endpoint> after) {}

  private record Contents(RecordSets records, List<List<String>> letters, Definition definition) {
    static final Contents NONE = new Contents(RecordSets.NONE, List.of(), Definition.NONE);

    static Contents of(Optional<Endpoint> endpoint) {
      return endpoint
          .map(it ->
              new Contents(
                  it.live().contents(), it.live().contents().letters(), it.live().definition()))
          .orElse(NONE);
    }
  }

  /// What names have in common if they change alike.
  private record Alike(Contents before, Contents after, Optional<Change> change) {}

  private final Replica.Step step;
  private final Lines writer;
  private final AuditEntry.Builder head;
  private final List<Changed> changed = new ArrayList<>();
  private final Map<Alike, JournalChange.Builder> changes = new LinkedHashMap<>();
  private final Map<String, NameMention.Builder> mentions = new LinkedHashMap<>();
  private final List<SoaChange> soas = new ArrayList<>();

  /// A failover leaves definitions as they are, and many names may share one. Its message is built
  /// once for a line.
  private final Map<Definition, dev.holdfast.v1.Definition> definitions = new IdentityHashMap<>();

  private int names;
  private int bytes;

  private Entries(Replica.Step step, Lines writer) {
    this.step = step;
    this.writer = writer;
    this.head = head(step);
  }

  /// @param step one that has added an entry to the audit log
  static void write(Replica.Step step, JournalWriter writer) throws IOException {
    new Entries(step, writer::add).writeLines();
  }

  /// The lines that [#write] would write, for a simulation without files.
  public static List<AuditEntry> linesOf(Replica.Step step) {
    List<AuditEntry> lines = new ArrayList<>();
    try {
      new Entries(step, (line, _) -> lines.add(line)).writeLines();
    } catch (IOException impossible) {
      throw new UncheckedIOException("a list refuses a line", impossible);
    }
    return lines;
  }

  private void writeLines() throws IOException {
    step.delta().zones().changes().forEach(this::add);
    head.setChangedNameCount(changed.size());
    Map<DomainName, String> mentioned = mentioned(step.answered().orElseThrow());
    for (SoaChanged one : editedSoas(step.delta().zones().changes())) {
      flushIfFull();
      soas.add(message(one));
      bytes += soas.getLast().getSerializedSize();
    }
    for (Changed one : changed) {
      flushIfFull();
      mentioned.remove(one.name(), "");
      changes.computeIfAbsent(alike(one), it -> change(it, one)).addNames(one.name().toString());
    }
    for (Map.Entry<DomainName, String> one : mentioned.entrySet()) {
      flushIfFull();
      mentions
          .computeIfAbsent(one.getValue(), rule -> NameMention.newBuilder().setRefusedBy(rule))
          .addNames(one.getKey().toString());
    }
    writer.add(line(head), true);
  }

  /// Leaves out the serials that only count another change of their zone. One command can write a
  /// zone once more for each ALIAS in a chain.
  private static List<SoaChanged> editedSoas(List<ZoneChange> all) {
    Set<DomainName> otherwiseChanged = new HashSet<>();
    List<SoaChanged> edited = new ArrayList<>();
    for (ZoneChange change : all) {
      if (change instanceof SoaChanged soa) {
        edited.add(soa);
      } else {
        otherwiseChanged.add(change.apex());
      }
    }
    edited.removeIf(it ->
        it.before().soa().equals(it.after().soa())
            && otherwiseChanged.contains(it.apex())
            && !it.after().serial().isAfter(it.before().serial().ahead(1 + Aliases.MAX_CHAIN)));
    return edited;
  }

  private static SoaChange message(SoaChanged change) {
    return SoaChange.newBuilder()
        .setZone(change.apex().toString())
        .setBefore(
            SoaMessages.message(new FileSoa(change.before().soa(), change.before().serial())))
        .setAfter(SoaMessages.message(new FileSoa(change.after().soa(), change.after().serial())))
        .build();
  }

  private Alike alike(Changed one) {
    return new Alike(
        Contents.of(one.before()),
        Contents.of(one.after()),
        one.after()
            .map(it -> it.live().change())
            .filter(it -> it.revision() == step.after().revision()));
  }

  /// Counts one more name, for which it begins a new line if the present one is full.
  private void flushIfFull() throws IOException {
    if (names == NAMES_PER_LINE || bytes > BYTES_PER_LINE) {
      writer.add(line(head.clone()), false);
      changes.clear();
      mentions.clear();
      soas.clear();
      definitions.clear();
      names = 0;
      bytes = 0;
    }
    names++;
  }

  private AuditEntry line(AuditEntry.Builder line) {
    changes.values().forEach(line::addChanges);
    mentions.values().forEach(line::addMentions);
    return line.addAllSoaChanges(soas).build();
  }

  private void add(ZoneChange change) {
    switch (change) {
      case NamesWritten it ->
          it.forEach(
              (owner, was, is) -> compare(step.after().zones().nameIn(it.apex(), owner), was, is));
      case ZoneCreated(Zone zone) -> {
        head.setCreatedZone(zone.name().toString());
        addWholeZone(zone);
      }
      case ZoneDeleted(Zone zone) -> {
        head.setDeletedZone(zone.name().toString());
        addWholeZone(zone);
      }
      case SoaChanged _ -> {
        // Whether it is an edit depends on the zone's other changes, so editedSoas decides.
      }
      case FloorsChanged _,
          GuardsChanged _,
          SigningChanged _,
          RollOutChanged _,
          OptionsChanged _,
          UsageCounted _ -> {
        // They change no name, and the head of the entry describes their commands.
      }
    }
  }

  /// A zone that comes or goes also hides or uncovers names of the zone around it.
  private void addWholeZone(Zone zone) {
    DomainName apex = zone.name();
    var own = zone.endpoints();
    Stream<DomainName> around =
        step.before().zones().zoneAbove(apex).stream()
            .flatMap(outer ->
                outer.endpoints().tailMap(apex, true).keySet().stream()
                    .takeWhile(it -> it.isWithin(apex)))
            .filter(it -> !own.containsKey(it));
    NameLookup was = new NameLookup(step.before().zones());
    NameLookup is = new NameLookup(step.after().zones());
    changed.add(new Changed(apex, was.at(apex).endpoint(), is.at(apex).endpoint()));
    Stream.concat(own.keySet().stream(), around)
        .filter(name -> !name.equals(apex))
        .forEach(name -> compare(name, was.at(name).endpoint(), is.at(name).endpoint()));
  }

  private void compare(DomainName name, Optional<Endpoint> before, Optional<Endpoint> after) {
    if (!Contents.of(before).equals(Contents.of(after))) {
      changed.add(new Changed(name, before, after));
    }
  }

  private static AuditEntry.Builder head(Replica.Step step) {
    AuditLog audit = step.after().audit();
    AuditEntry.Builder head = AuditMessages.builder(audit.entries().get(audit.last()));
    step.before().plans().find(head.getEnactedPlan()).ifPresent(plan -> addPlan(plan, head));
    if (step.answered().orElseThrow().request().command() instanceof Command.SetRollOutPolicy set) {
      // The parameters of a gate's URL may hold a token.
      set.policy()
          .map(it -> it.gate().url())
          .filter(url -> url.contains("?"))
          .ifPresent(url ->
              head.setResult(
                  head.getResult().replace(url, url.substring(0, url.indexOf('?')) + "?...")));
    }
    return head;
  }

  private static void addPlan(Plan plan, AuditEntry.Builder head) {
    head.setPlanAuthor(plan.opened().author()).setPlanReason(plan.opened().reason());
    plan.stated()
        .flatMap(PlanOrigin::sourceFiles)
        .map(SourceFiles::checkout)
        .filter(it -> it.commit().isPresent())
        .ifPresent(
            it -> head.setCommit(VersionMessages.message(it).getCommit()).setBranch(it.branch()));
  }

  private JournalChange.Builder change(Alike alike, Changed example) {
    JournalChange.Builder message =
        JournalChange.newBuilder()
            .setBefore(message(alike.before()))
            .setAfter(message(alike.after()));
    bytes += message.getBefore().getSerializedSize() + message.getAfter().getSerializedSize();
    alike
        .change()
        .ifPresent(change -> {
          message.setGeneration(
              change.generation() > 0
                  ? change.generation()
                  : example.after().orElseThrow().live().generation());
          change.cause().map(EndpointMessages::cause).ifPresent(message::setCause);
          message.setReason(change.isRefresh() ? change.reason() : "");
        });
    for (PooledSet set : alike.after().definition().pooled()) {
      set.checks()
          .forEach((value, check) ->
              problem(check, example.name())
                  .ifPresent(problem ->
                      message.addDown(
                          DownBackend.newBuilder()
                              .setValue(RdataText.print(set.type(), value))
                              .setProblem(problem))));
    }
    return message;
  }

  private NameContents message(Contents contents) {
    NameContents.Builder message =
        NameContents.newBuilder().addAllRecordSets(RecordSetMessages.messages(contents.records()));
    if (!contents.definition().isEmpty()) {
      message.setDefinition(
          definitions.computeIfAbsent(contents.definition(), DefinitionMessages::message));
    }
    return message.build();
  }

  private Optional<String> problem(HealthCheck check, DomainName name) {
    State state = step.after();
    return state
        .verdicts()
        .ballot(check.key(), caller -> PlannerScope.ofCaller(state, caller).covers(name))
        .map(Ballot::verdict)
        .filter(Verdict::isDown)
        .map(Verdict::problem);
  }

  /// The names of the command and of its refusals, each with the rule that has refused it or an
  /// empty text.
  private static Map<DomainName, String> mentioned(Replica.Answered answered) {
    Map<DomainName, String> rules = new LinkedHashMap<>();
    for (DomainName name : named(answered.request().command())) {
      rules.put(name, "");
    }
    if (answered.reply().outcome() instanceof Outcome.GivenBack given) {
      given.names().forEach(name -> rules.put(name, ""));
    }
    for (Refusal refusal : answered.reply().outcome().refusals()) {
      if (!Routine.isOutOfTurn(refusal)) {
        refusal.endpoint().ifPresent(name -> rules.put(name, refusal.rule()));
      }
    }
    return rules;
  }

  /// The names that a caller has singled out. Plans and refreshes list many that they leave alone.
  private static List<DomainName> named(Command command) {
    return switch (command) {
      case Command.PutRecordSets it -> it.puts().stream().map(Command.Put::owner).toList();
      case Command.DeleteRecordSets it ->
          it.deletions().stream().map(Command.Deletion::owner).toList();
      case Command.Transact it ->
          Stream.concat(it.then().owners(), it.otherwise().owners()).toList();
      case Command.RollBack it
          when it.selection() instanceof Command.Selection.Endpoints(var all) ->
          all;
      case Command.Freeze it -> held(it.held());
      case Command.Unfreeze it -> held(it.held());
      case Command.GiveBack it -> it.names();
      case Command.GrantOverride it -> it.endpoints();
      case Command.SetGuards it -> List.of(it.endpoint().orElse(it.zone()));
      case Command _ -> List.of();
    };
  }

  private static List<DomainName> held(Command.Held held) {
    return switch (held) {
      case Command.Held.Endpoints it -> it.endpoints();
      case Command.Held.WholeZone it -> List.of(it.zone());
      case Command.Held.WholeStore _ -> List.of();
    };
  }
}
