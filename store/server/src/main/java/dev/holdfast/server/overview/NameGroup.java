package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_DRAIN;
import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_NAMES;
import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.drain.Drain;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.translation.FreezeText;
import dev.holdfast.server.translation.health.ConditionMessages;
import dev.holdfast.v1.Concern;
import dev.holdfast.v1.OperatorAction;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.UndrainRequest;
import dev.holdfast.wanted.NameCondition;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The names and drains that make up one concern, and the text of that concern.
final class NameGroup {

  /// By condition, the worst first.
  private final SortedMap<NameCondition.Kind, List<DomainName>> names =
      new TreeMap<>(Comparator.reverseOrder());

  private final List<Drain> drains = new ArrayList<>();
  private final Set<Backend> down = new LinkedHashSet<>();
  private final Set<Backend> undrained = new LinkedHashSet<>();
  private final Set<Backend> drained = new LinkedHashSet<>();
  private final Set<NameCondition.Obstacle> obstacles =
      EnumSet.noneOf(NameCondition.Obstacle.class);
  private final Set<String> guards = new TreeSet<>();

  /// Each next step, with the first name that needs it.
  private final Map<String, DomainName> nextSteps = new LinkedHashMap<>();

  private record Backend(RecordType type, Rdata value) {
    @Override
    public String toString() {
      return RdataText.print(type, value);
    }
  }

  void add(Drain drain) {
    drains.add(drain);
  }

  void add(DomainName owner, NameCondition condition) {
    names.computeIfAbsent(condition.kind(), _ -> new ArrayList<>()).add(owner);
    nextSteps.putIfAbsent(ConditionMessages.nextStep(condition), owner);
    obstacles.add(condition.obstacle());
    if (!condition.guard().isEmpty()) {
      guards.add(condition.guard());
    }
    for (NameCondition.Value value : condition.values()) {
      Backend backend = new Backend(value.type(), value.value());
      if (value.fact().isDown()) {
        down.add(backend);
      }
      if (value.fact().isDrained()) {
        drained.add(backend);
      } else if (value.fact().isDown()) {
        undrained.add(backend);
      }
    }
  }

  boolean isEmpty() {
    return names.isEmpty() && drains.isEmpty();
  }

  void addTo(Concerns concerns, Viewer viewer) {
    Concern.Builder concern =
        concerns
            .add(isPlainDrain() ? CONCERN_KIND_DRAIN : CONCERN_KIND_NAMES, severity(), title())
            .setCause(cause())
            .setNextStep(nextStep())
            .addAllDownAddresses(
                undrained.stream()
                    .filter(it -> it.type().isAddress())
                    .limit(Drain.MAX_NETWORKS)
                    .map(Backend::toString)
                    .toList());
    if (!names.isEmpty()) {
      names.firstEntry().getValue().stream()
          .limit(Concerns.EXAMPLES)
          .forEach(name -> concern.addNames(name.toString()));
    }
    if (down.isEmpty() && !drains.isEmpty()) {
      concern.setSince(TimeMessages.message(drains.getFirst().by().at()));
    }
    for (Drain drain : drains) {
      concern.addAllActions(
          viewer.permitted(
              OperatorAction.newBuilder()
                  .setUndrain(UndrainRequest.newBuilder().setId(drain.id()))));
    }
  }

  /// Whether this is a drain of working backends that all names have followed.
  private boolean isPlainDrain() {
    return !drains.isEmpty() && down.isEmpty() && severity() == SEVERITY_NOTICE;
  }

  private Severity severity() {
    boolean isHeld =
        obstacles.contains(NameCondition.Obstacle.FROZEN)
            || obstacles.contains(NameCondition.Obstacle.GUARD);
    return switch (names.isEmpty() ? NameCondition.Kind.NORMAL : names.firstKey()) {
      case ANSWERS_DEAD, WITHDRAWN -> SEVERITY_CRITICAL;
      case ANSWERS_DRAINED, STATIC, UNCHECKED -> SEVERITY_WARNING;
      case NORMAL, DEGRADED, ON_FALLBACK ->
          undrained.isEmpty() && !isHeld ? SEVERITY_NOTICE : SEVERITY_WARNING;
    };
  }

  private String title() {
    if (isPlainDrain()) {
      return are(drains.getFirst().networks(), "drained");
    }
    return (down.isEmpty() ? "" : are(down, "down") + ", and ") + counted(names.firstKey());
  }

  private static String are(Collection<?> subjects, String state) {
    return Concerns.few(subjects) + (subjects.size() == 1 ? " is " : " are ") + state;
  }

  private String counted(NameCondition.Kind kind) {
    int count = names.get(kind).size();
    String answer = Concerns.counted(count, "name answers", "names answer");
    String have = Concerns.counted(count, "name has", "names have");
    return switch (kind) {
      case WITHDRAWN -> have + " withdrawn a record";
      case ANSWERS_DEAD -> answer + " with dead backends";
      case ANSWERS_DRAINED -> answer + " with drained backends";
      case STATIC -> have + " stopped failing over";
      case UNCHECKED -> have + " unchecked backends";
      case ON_FALLBACK -> answer + " from a fallback";
      case NORMAL, DEGRADED -> answer + " with fewer backends";
    };
  }

  /// One line each for the obstacles, for the names that the title leaves out, and for every drain.
  private String cause() {
    List<String> lines = new ArrayList<>();
    lines.add(joined(" ", obstacles.stream().map(this::sentence)));
    lines.add(
        joined(
            " ",
            names.keySet().stream().skip(isPlainDrain() ? 0 : 1).map(kind -> counted(kind) + ".")));
    if (drains.isEmpty() && !drained.isEmpty()) {
      lines.add(are(drained, "drained."));
    }
    for (Drain drain : drains) {
      String subject =
          isPlainDrain() ? "" : are(drain.networks(), "drained (drain %d). ".formatted(drain.id()));
      lines.add(subject + Concerns.by(drain.by()));
    }
    return joined("\n", lines.stream());
  }

  private String sentence(NameCondition.Obstacle obstacle) {
    return switch (obstacle) {
      case NONE ->
          names.containsKey(NameCondition.Kind.UNCHECKED)
              ? "No planner reports a check, or an ALIAS has no addresses."
              : "";
      case REFRESH_DUE -> "Answers are about to change.";
      case FROZEN -> FreezeText.ANSWERS_STAY;
      case GUARD -> "A guard limits the removals (%s).".formatted(String.join(", ", guards));
      case POLICY -> "Too few backends are healthy, so the failure policy decides.";
      case NO_DEFINITION -> "The store does not know the checks of pools from release 0.2.0.";
      case LAST_VALUE -> "There is no healthy replacement.";
    };
  }

  private String nextStep() {
    List<String> steps = new ArrayList<>();
    nextSteps.forEach((step, name) -> steps.add(Advice.of(step).with("NAME", name).text()));
    if (severity() == SEVERITY_CRITICAL && steps.stream().allMatch(String::isEmpty)) {
      steps.add("Repair the backends, or give these names working ones.");
    }
    if (!names.isEmpty()) {
      steps.add("'holdfast conditions' lists the names.");
    }
    for (Drain drain : drains) {
      steps.add("'holdfast undrain %d' ends the drain.".formatted(drain.id()));
      drain
          .until()
          .ifPresent(end ->
              steps.add("It ends by itself at %s.".formatted(end.truncatedTo(ChronoUnit.SECONDS))));
    }
    return joined(" ", steps.stream());
  }

  private static String joined(String separator, Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).collect(Collectors.joining(separator));
  }
}
