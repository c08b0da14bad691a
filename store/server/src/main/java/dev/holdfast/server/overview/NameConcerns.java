package dev.holdfast.server.overview;

import static dev.holdfast.v1.ConcernKind.CONCERN_KIND_NAMES;
import static dev.holdfast.v1.Severity.SEVERITY_CRITICAL;
import static dev.holdfast.v1.Severity.SEVERITY_NOTICE;
import static dev.holdfast.v1.Severity.SEVERITY_WARNING;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.drain.Drain;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.refresh.NameConditions;
import dev.holdfast.server.translation.ConditionMessages;
import dev.holdfast.v1.Severity;
import dev.holdfast.wanted.NameCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One concern for each condition that names have, apart from the normal one.
final class NameConcerns {

  private NameConcerns() {}

  static void add(Viewer viewer, NameConditions conditions, Concerns concerns) {
    if (conditions.isOutdated()) {
      concerns
          .add(CONCERN_KIND_NAMES, SEVERITY_WARNING, "The conditions of names are not up to date")
          .setCause("The node has not computed the newest ones.")
          .setNextStep("If this lasts, read the node's log.");
    }
    Map<NameCondition.Kind, Group> groups = new TreeMap<>(Comparator.reverseOrder());
    boolean seesAll = viewer.seesAll();
    conditions
        .abnormal()
        .forEach((owner, condition) -> {
          if (condition.kind() != NameCondition.Kind.NORMAL
              && (seesAll || viewer.seesName(owner))) {
            groups.computeIfAbsent(condition.kind(), Group::new).add(owner, condition);
          }
        });
    groups.values().forEach(group -> group.addTo(concerns));
  }

  private record Backend(RecordType type, Rdata value) {
    @Override
    public String toString() {
      return RdataText.print(type, value);
    }
  }

  private static final class Group {
    private final NameCondition.Kind kind;
    private final List<DomainName> names = new ArrayList<>();
    private final Set<Backend> down = new LinkedHashSet<>();
    private final Set<Backend> undrained = new LinkedHashSet<>();
    private final Set<Backend> drained = new LinkedHashSet<>();
    private final Set<NameCondition.Obstacle> obstacles =
        EnumSet.noneOf(NameCondition.Obstacle.class);
    private final Set<String> guards = new TreeSet<>();
    private final Set<String> nextSteps = new LinkedHashSet<>();

    Group(NameCondition.Kind kind) {
      this.kind = kind;
    }

    void add(DomainName owner, NameCondition condition) {
      names.add(owner);
      nextSteps.add(ConditionMessages.nextStep(condition));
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

    void addTo(Concerns concerns) {
      concerns
          .add(CONCERN_KIND_NAMES, severity(), title())
          .setCause(cause())
          .setNextStep(nextStep())
          .addAllNames(names.stream().limit(Concerns.EXAMPLES).map(DomainName::toString).toList())
          .addAllDownAddresses(
              undrained.stream()
                  .filter(it -> it.type().isAddress())
                  .limit(Drain.MAX_NETWORKS)
                  .map(Backend::toString)
                  .toList());
    }

    private Severity severity() {
      return switch (kind) {
        case ANSWERS_DEAD, WITHDRAWN -> SEVERITY_CRITICAL;
        case ANSWERS_DRAINED, UNCHECKED -> SEVERITY_WARNING;
        case NORMAL, DEGRADED, ON_FALLBACK ->
            undrained.isEmpty() ? SEVERITY_NOTICE : SEVERITY_WARNING;
      };
    }

    private String title() {
      String answer = Concerns.counted(names.size(), "name answers", "names answer");
      String have = Concerns.counted(names.size(), "name has", "names have");
      return switch (kind) {
        case WITHDRAWN -> have + " withdrawn a record";
        case ANSWERS_DEAD -> answer + " with dead backends";
        case ANSWERS_DRAINED -> answer + " with drained backends";
        case UNCHECKED -> have + " unchecked backends";
        case ON_FALLBACK -> answer + " from a fallback";
        case NORMAL, DEGRADED -> answer + " with fewer backends";
      };
    }

    private String cause() {
      Stream<String> facts =
          Stream.of(
              kind == NameCondition.Kind.UNCHECKED
                      && obstacles.contains(NameCondition.Obstacle.NONE)
                  ? "No planner reports a check, or an ALIAS has no addresses."
                  : "",
              down.isEmpty() ? "" : "Down: " + Concerns.few(down) + ".",
              drained.isEmpty() ? "" : "Drained: " + Concerns.few(drained) + ".");
      return Stream.concat(facts, obstacles.stream().map(this::sentence))
          .filter(text -> !text.isEmpty())
          .collect(Collectors.joining(" "));
    }

    private String sentence(NameCondition.Obstacle obstacle) {
      return switch (obstacle) {
        case NONE -> "";
        case REFRESH_DUE -> "Answers are about to change.";
        case FROZEN -> "A freeze keeps answers as they are.";
        case GUARD -> "A guard limits the removals (%s).".formatted(String.join(", ", guards));
        case POLICY -> "Too few backends are healthy, so the record's policy decides.";
        case NO_DEFINITION -> "The store does not know the checks of pools from release 0.2.0.";
        case LAST_VALUE -> "There is no healthy replacement.";
      };
    }

    private String nextStep() {
      return Stream.concat(
              nextSteps.stream().filter(it -> !it.isEmpty()),
              Stream.of("'holdfast conditions' lists the names."))
          .collect(Collectors.joining(" "));
    }
  }
}
