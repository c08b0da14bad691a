package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the scripts in `src/test/resources/golden` and compares their outcomes to the letter. The
/// scripts are examples of the protocol; read them beside `docs/explanations/protocol.md`.
///
/// A line such as `> ada: freeze store` is one [command][ScriptCommand] of a caller. The lines
/// `plan`, `plan-by-hand`, `deploy`, `submit`, `checks`, `votes`, `renew` and `refresh` stand for
/// [several commands][ScriptAgents]. In every line, `.1` is short for `192.0.2.1`.
///
/// [ScriptSources] has the lines for planners that have a source.
///
/// After an intended change: run with `-Dgolden.rewrite=true` and read the difference.
final class GoldenScriptTest {

  private static final Path SCRIPTS = Path.of("src/test/resources/golden");

  private static final Pattern SHORT_ADDRESS = Pattern.compile("(?<=[ ,=])\\.(?=\\d)");

  private final ScriptStore store = new ScriptStore();
  private final ScriptAgents agents = new ScriptAgents(store);
  private final ScriptSources sources = new ScriptSources(store);

  static Stream<Path> scripts() throws IOException {
    List<Path> scripts;
    try (Stream<Path> files = Files.list(SCRIPTS)) {
      scripts = files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
    assertThat(scripts).hasSizeGreaterThanOrEqualTo(8);
    return scripts.stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("scripts")
  void eachScriptHasItsRecordedOutcomes(Path script) throws IOException {
    String expected = Files.readString(script);
    String played = play(expected.lines().toList());
    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(script, played);
    }
    assertThat(played).isEqualTo(expected);
  }

  /// The script with its outcomes replaced by those of this run. Lines of outcomes are indented;
  /// all others are kept.
  private String play(List<String> script) {
    List<String> played = new ArrayList<>();
    for (String line : script) {
      if (line.startsWith("> ")) {
        played.add(line);
        String command = withWholeAddresses(line.substring(2));
        carryOut(command).forEach(outcome -> played.add("  " + outcome));
      } else if (!line.startsWith("  ")) {
        played.add(line);
      }
    }
    return String.join("\n", played) + "\n";
  }

  static String withWholeAddresses(String line) {
    return SHORT_ADDRESS.matcher(line).replaceAll("192.0.2.");
  }

  private List<String> carryOut(String line) {
    String[] parts = line.split(" ", 2);
    return switch (parts[0]) {
      case "wait" -> {
        store.pass(ScriptCommand.duration(parts[1]));
        yield List.of();
      }
      case "format" -> {
        store.format(Integer.parseInt(parts[1]));
        yield List.of();
      }
      case "limit" -> {
        String[] words = parts[1].split(" ");
        store.limit(Limit.valueOf(words[0]), Long.parseLong(words[1]));
        yield List.of();
      }
      case "show" -> show(parts[1]);
      case "plan" -> List.of("plan %d sealed".formatted(agents.plan(parts[1])));
      case "deploy" -> agents.deploy(parts[1]);
      case "submit" -> agents.submit(parts[1]);
      case "plan-by-hand" -> List.of("plan %d sealed".formatted(agents.planByHand(parts[1])));
      case "diff" -> ScriptViews.diff(store.state(), parts[1]);
      case "missing" -> ScriptViews.missing(store.state(), parts[1]);
      case "preview" ->
          ScriptViews.preview(
              store.state(), (Command.EnactPlan) ScriptCommand.parse(store.state(), parts[1]));
      case "status" -> ScriptViews.status(store.state(), DomainName.of(parts[1]));
      case "checks" -> agents.checks(parts[1]);
      case "votes" -> agents.votes(parts[1]);
      case "renew" -> agents.renew(parts[1]);
      case "verdicts" -> agents.verdicts();
      case "join" -> sources.join(List.of(parts[1].split(" ")));
      case "files" -> sources.files(parts[1]);
      case "finish" -> sources.finish(List.of(parts[1].split(" ")));
      case "accept" -> sources.accept(List.of(parts[1].split(" ")));
      case "accept-files" -> sources.acceptFiles(parts[1]);
      case "branch" -> sources.showBranch(parts[1]);
      case "read-heads" -> sources.read(List.of(parts[1].split(" ")));
      case "heads" -> sources.heads();
      case "review" -> sources.review(List.of(parts[1].split(" ")));
      case "restore" -> {
        store.restore();
        yield List.of();
      }
      case "refresh" -> agents.refresh();
      case "preview-orphans" ->
          ScriptRetirement.preview(store.state(), List.of(parts[1].split(" ")));
      default -> apply(line);
    };
  }

  private List<String> apply(String line) {
    String[] parts = line.split(": ", 2);
    String[] caller = parts[0].split(" #", 2);
    Optional<Request.Key> key =
        caller.length == 2
            ? Optional.of(
                new Request.Key(
                    caller[1], Digest.ofContent(parts[1].getBytes(StandardCharsets.UTF_8))))
            : Optional.empty();
    Command command = ScriptCommand.parse(store.state(), parts[1]);
    Step step = store.apply(new Request(key, caller[0], "", command));
    List<String> lines = new ArrayList<>(StepText.lines(step));
    if (command instanceof Command.ReportOrphans report
        && step.reply().outcome() instanceof Outcome.OrphansReported) {
      lines.addAll(ScriptRetirement.remaining(store.state(), report));
    }
    return lines;
  }

  private List<String> show(String what) {
    State state = store.state();
    if (what.equals("plans")) {
      return state.plans().all().stream().map(GoldenScriptTest::plan).toList();
    }
    if (what.equals("rejections")) {
      return ScriptViews.rejections(state);
    }
    if (what.equals("effects")) {
      return ScriptViews.effects(state);
    }
    if (what.startsWith("charges ")) {
      return ScriptViews.charges(state, DomainName.of(what.substring(8)));
    }
    if (what.equals("audit")) {
      return ScriptViews.audit(state);
    }
    if (what.equals("planners")) {
      return ScriptPlanners.show(state.planners(), store.now());
    }
    if (what.startsWith("source ")) {
      return sources.show(what.substring(7));
    }
    if (what.startsWith("rollout ")) {
      return ScriptViews.rollOut(state, DomainName.of(what.substring(8)));
    }
    if (what.startsWith("change ")) {
      return ScriptViews.change(state, DomainName.of(what.substring(7)));
    }
    if (what.startsWith("budgets ")) {
      return ScriptViews.budgets(state, DomainName.of(what.substring(8)));
    }
    if (what.startsWith("zone ")) {
      Optional<Zone> zone = state.zones().find(DomainName.of(what.substring(5)));
      return List.of(zone.map(StepText::zone).orElse("no such zone"));
    }
    DomainName owner = DomainName.of(what);
    Optional<Endpoint> endpoint =
        state.zones().enclosing(owner).flatMap(zone -> zone.endpoint(owner));
    return List.of(endpoint.map(found -> StepText.endpoint(owner, found)).orElse("unknown"));
  }

  private static String plan(Plan plan) {
    return "%d %s by %s"
        .formatted(
            plan.generation(),
            plan.getClass().getSimpleName().toLowerCase(Locale.ROOT),
            plan.opened().author());
  }
}
