package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.backend.Reporter;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Live;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.refresh.AnswerIndex;
import dev.holdfast.protocol.refresh.Conditions;
import dev.holdfast.protocol.refresh.Refreshes;
import dev.holdfast.protocol.state.Backend;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.protocol.write.LiveDefinition;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Network;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.NameCondition;
import dev.holdfast.zone.NameState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Does the routine work of a planner, an enactor and the leader, so that a script about answers
/// needs one line for each event.
final class ScriptAgents {

  private static final String PLANNER = "planner";
  private static final Duration RENEWAL = Duration.ofSeconds(15);
  private static final int MAX_REFRESHES = 20;

  private final ScriptStore store;
  private final AnswerIndex index = new AnswerIndex();
  private final Set<HealthCheck> checks = new LinkedHashSet<>();

  /// The results of the last line `checks`, by backend.
  private final Map<String, String> results = new HashMap<>();

  ScriptAgents(ScriptStore store) {
    this.store = store;
  }

  /// Checks the backends of some [entries][ScriptFiles], and seals a plan of those entries.
  long plan(String files) {
    return plan(PlanOrigin.Source.FILES, files);
  }

  private long plan(PlanOrigin.Source source, String files) {
    List<Command.Desired> entries = ScriptFiles.parse(files);
    entries.forEach(it -> checks.addAll(it.intent().orElse(Intent.NONE).definition().checks()));
    report();
    FilesVersion version = new FilesVersion(files.hashCode(), store.state().revision());
    PlanOrigin origin = new PlanOrigin(source, PLANNER, version, false, true);
    long plan =
        store.accept(PLANNER, new Command.OpenPlan(Optional.of(origin))).state().lastGeneration();
    store.accept(PLANNER, new Command.StageRecordSets(plan, 0, entries));
    store.accept(PLANNER, ScriptCommand.parse(store.state(), "seal " + plan));
    return plan;
  }

  List<String> deploy(String files) {
    return enact(plan(files));
  }

  /// Enacts the entries as a person's plan.
  List<String> submit(String files) {
    return enact(planByHand(files));
  }

  long planByHand(String files) {
    return plan(PlanOrigin.Source.OTHER, files);
  }

  private List<String> enact(long plan) {
    Command enact = ScriptCommand.parse(store.state(), "enact %d all independent".formatted(plan));
    return StepText.lines(store.apply(new Request(Optional.empty(), "enactor", "", enact)));
  }

  /// Reports results and refreshes. In `.1,.2=down .3=unchecked .4=30 cdn.invalid.=.7,.8`, the
  /// backend `.4` reports a weight, and a lookup finds two addresses. All other backends are up, or
  /// as `all=` says.
  List<String> checks(String text) {
    report(text);
    return refresh();
  }

  void report(String text) {
    results.clear();
    results.putAll(results(text));
    report();
  }

  /// Reports the results of another planner and refreshes. In `b/team .1=down after 12`, the
  /// planner `b` of the caller `team` has begun its checks after revision 12. A planner that has
  /// just started adds `tentative` instead. It checks only the backends of live names, or of the
  /// one that follows `at` at the end.
  List<String> votes(String text) {
    String[] lineAndName = text.split(" at ");
    String line = lineAndName[0];
    String[] parts = line.split(" ", 2);
    String[] textAndRevision = parts[1].replace(" tentative", "").split(" after ");
    long after =
        textAndRevision.length == 1 ? store.state().revision() : Long.parseLong(textAndRevision[1]);
    List<Backend> backends =
        store.definedNames().stream()
            .filter(it -> lineAndName.length == 1 || it.owner().toString().equals(lineAndName[1]))
            .flatMap(it -> it.definition().checks().stream())
            .distinct()
            .flatMap(check -> result(check, results(textAndRevision[0])).stream())
            .map(it ->
                new Backend(
                    it.check(),
                    it.problem(),
                    it.weight(),
                    it.pools(),
                    it.found(),
                    after,
                    line.endsWith("tentative")))
            .toList();
    send(parts[0], backends, false);
    return refresh();
  }

  /// With `a,b 45s`, these planners renew their reports every 15 seconds for that long.
  List<String> renew(String line) {
    String[] words = line.split(" ");
    for (long turn = ScriptCommand.duration(words[1]).dividedBy(RENEWAL); turn > 0; turn--) {
      store.pass(RENEWAL);
      Stream.of(words[0].split(",")).forEach(planner -> send(planner, List.of(), true));
    }
    return refresh();
  }

  private void send(String planner, List<Backend> backends, boolean isUnchanged) {
    String[] names = planner.split("/");
    String caller = names[names.length - 1];
    store.accept(
        caller,
        new Command.ReportBackends(new Reporter(names[0], caller).key(), backends, isUnchanged));
  }

  List<String> verdicts() {
    List<String> lines = new ArrayList<>();
    store
        .state()
        .verdicts()
        .byCheck()
        .forEach((check, ballots) ->
            ballots.forEach(it ->
                lines.add(
                    "%s is %s%s; votes: %s"
                        .formatted(
                            check,
                            it.verdict().isDown() ? "down" : "up",
                            it.isOld(check, store.state().backends(), store.now()) ? " (old)" : "",
                            it.votes().stream()
                                .map(vote ->
                                    Reporter.of(vote.planner()).planner()
                                        + (vote.isDown() ? " down" : " up"))
                                .toList()))));
    return lines;
  }

  private static Map<String, String> results(String text) {
    Map<String, String> results = new HashMap<>();
    if (!text.equals("pass")) {
      for (String word : text.split(" ")) {
        String[] parts = word.split("=");
        Stream.of(parts[0].split(",")).forEach(backend -> results.put(backend, parts[1]));
      }
    }
    return results;
  }

  private void report() {
    LiveDefinition inherited = new LiveDefinition(store.state());
    for (NameState name : store.definedNames()) {
      checks.addAll(name.definition().checks());
      checks.addAll(inherited.onTrial(name).checks());
    }
    List<Backend> backends =
        checks.stream().flatMap(check -> result(check, results).stream()).toList();
    store.accept(PLANNER, new Command.ReportBackends(PLANNER, backends));
  }

  private static Optional<Backend> result(HealthCheck check, Map<String, String> results) {
    String backend =
        switch (check.target()) {
          case HealthCheck.Target.Address it ->
              Network.addressText(Rdata.of(it.address().getAddress()));
          case HealthCheck.Target.Name it -> it.name().toString();
          case HealthCheck.Target.Lookup it -> it.name().toString();
        };
    String result = results.getOrDefault(backend, results.getOrDefault("all", "up"));
    if (result.contains(".")) {
      List<Rdata> found =
          Stream.of(result.split(",")).map(it -> ScriptCommand.rdata(RecordType.A, it)).toList();
      return Optional.of(new Backend(check.key(), "", 0, List.of(), Optional.of(found)));
    }
    return switch (result) {
      case "unchecked" -> Optional.empty();
      case "up" -> Optional.of(new Backend(check.key(), "", List.of()));
      case "down" -> Optional.of(new Backend(check.key(), "timeout", List.of()));
      default -> Optional.of(new Backend(check.key(), "", Integer.parseInt(result), List.of()));
    };
  }

  /// Applies the refreshes that are due. Returns each new answer, and then all conditions.
  List<String> refresh() {
    List<DomainName> owners = store.definedNames().stream().map(NameState::owner).toList();
    State previewed = Refreshes.preview(store.state(), owners, store.now());
    List<String> lines = new ArrayList<>();
    int refreshes = 0;
    for (var due = nextRefresh(); due.isPresent(); due = nextRefresh()) {
      assertThat(++refreshes).as("refreshes in a row").isLessThan(MAX_REFRESHES);
      assertThat(index.dueCount()).isEqualTo(due.get().names().size());
      for (Event event : store.accept(AnswerWriter.AUTHOR, due.get()).events()) {
        if (event instanceof Event.EndpointChanged changed) {
          assertThat(changed.endpoint().live().change().revision())
              .isEqualTo(store.state().revision());
          lines.add(answer(changed.owner(), changed.endpoint().live()));
        }
      }
    }
    for (DomainName owner : owners) {
      assertThat(previewed.zones().contents(owner))
          .as("the preview of %s", owner)
          .isEqualTo(store.state().zones().contents(owner));
      lines.add(condition(owner));
    }
    return lines;
  }

  private Optional<Command.Refresh> nextRefresh() {
    index.moveTo(store.state(), store.now());
    return index.nextRefresh();
  }

  private static String answer(DomainName owner, Live live) {
    return "%s -> %s (%s: %s)"
        .formatted(
            owner,
            StepText.contents(live.contents()),
            StepText.word(live.change().cause().orElseThrow()),
            live.change().reason());
  }

  private String condition(DomainName owner) {
    NameCondition condition = Conditions.of(store.state(), owner, store.now()).orElseThrow();
    assertThat(index.abnormal().get(owner))
        .as("the index at %s", owner)
        .isEqualTo(condition.isNormal() ? null : condition);
    List<String> steps = condition.choices().stream().map(it -> it.step().text()).toList();
    String kind =
        owner
            + " "
            + StepText.word(condition.kind())
            + (steps.stream().allMatch(Set.of("first-pool", "alias")::contains)
                ? ""
                : " by " + String.join(" / ", steps));
    return condition.obstacle() == NameCondition.Obstacle.NONE
        ? kind
        : "%s, obstacle: %s %s"
            .formatted(kind, StepText.word(condition.obstacle()), condition.guard())
            .strip();
  }
}
