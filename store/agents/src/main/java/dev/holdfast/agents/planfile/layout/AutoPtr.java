package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.problem.PlanProblem;
import dev.holdfast.agents.planfile.yaml.Fields;
import dev.holdfast.agents.planfile.yaml.YamlTree;
import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/// How PTR records are derived from addresses. The options are those of octoDNS's `auto_arpa`.
///
/// @param ttlSeconds is empty if a PTR record takes the TTL of its address record
/// @param maxNames the most names that one address gets
/// @param wildcardLabel replaces the `*` of a wildcard. Without it, wildcards give no PTR records
public record AutoPtr(OptionalInt ttlSeconds, int maxNames, Optional<String> wildcardLabel) {

  /// The default of octoDNS for `max_auto_arpa`.
  public static final int MAX_NAMES = 999;

  static final AutoPtr DEFAULT = withTtl(YamlOptions.DEFAULT_TTL_SECONDS);

  /// The name of the source in a configuration of octoDNS.
  static final String SOURCE = "auto-arpa";

  private static final String KEY = "auto_arpa";
  private static final String TTL = "ttl";
  private static final String INHERIT_TTL = "inherit_ttl";
  private static final String MAX = "max_auto_arpa";
  private static final String WILDCARD = "wildcard_replacement";
  private static final String REPLACE = "populate_should_replace";

  static AutoPtr withTtl(int seconds) {
    return new AutoPtr(OptionalInt.of(seconds), MAX_NAMES, Optional.empty());
  }

  /// Reads the key `auto_arpa` of octoDNS's `manager`. The result is empty if it is switched off.
  static Optional<AutoPtr> read(Fields manager, String file, Consumer<PlanProblem> remarks) {
    if (!(manager.find(KEY).orElse(null) instanceof YamlTree.Mapping)) {
      return Optional.of(DEFAULT).filter(_ -> manager.flag(KEY));
    }
    Fields options = manager.child(KEY);
    options.allowOnly(List.of(TTL, INHERIT_TTL, MAX, WILDCARD, REPLACE), "'auto_arpa'");
    if (options.flag(REPLACE)) {
      remarks.accept(
          options
              .problem(REPLACE, "it has no effect here, because a PTR record in a file always wins")
              .in(file));
    }
    int ttl = options.number(TTL).orElse(YamlOptions.DEFAULT_TTL_SECONDS);
    Optional<String> label = Optional.of(options.text(WILDCARD, "")).filter(it -> !it.isEmpty());
    if (label.filter(it -> !it.matches("[A-Za-z0-9_-]{1,63}")).isPresent()) {
      throw options.problem(
          WILDCARD,
          "'%s' is not a label; write up to 63 letters, digits and hyphens".formatted(label.get()));
    }
    return Optional.of(
        new AutoPtr(
            options.flag(INHERIT_TTL) ? OptionalInt.empty() : OptionalInt.of(ttl),
            Math.min(options.number(MAX, 1, Integer.MAX_VALUE).orElse(MAX_NAMES), MAX_NAMES),
            label));
  }

  /// The name to which the addresses of `owner` point back, if there is one.
  public Optional<DomainName> target(DomainName owner) {
    if (!owner.isWildcard()) {
      return Optional.of(owner);
    }
    return wildcardLabel
        .filter(label -> owner.wireLength() - 1 + label.length() <= DomainName.MAX_WIRE_OCTETS)
        .map(label -> DomainName.of(label + owner.toString().substring(1)));
  }
}
