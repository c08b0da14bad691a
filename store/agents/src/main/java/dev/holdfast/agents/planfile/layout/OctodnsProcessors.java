package dev.holdfast.agents.planfile.layout;

import dev.holdfast.agents.planfile.yaml.Fields;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The effect of octoDNS's processors on a zone. None of the supported ones depends on their order.
///
/// @param addsDots whether a name in a value may lack its final dot
/// @param keepsNameServers whether the NS records of the apex are left out
record OctodnsProcessors(boolean addsDots, boolean keepsNameServers, List<RecordFilter> filters) {

  static final OctodnsProcessors NONE = new OctodnsProcessors(false, false, List.of());
  static final OctodnsProcessors LENIENT = new OctodnsProcessors(true, false, List.of());

  /// Returns empty if Holdfast does not implement the processor.
  ///
  /// @throws YamlProblem if its settings are invalid
  static Optional<OctodnsProcessors> of(String file, String name, String type, Fields settings) {
    return switch (type) {
      case "octodns.processor.trailing_dots.EnsureTrailingDots" -> Optional.of(LENIENT);
      case "octodns.processor.filter.IgnoreRootNsFilter",
          "octodns.processor.filter.ExcludeRootNsChanges" ->
          Optional.of(new OctodnsProcessors(false, true, List.of()));
      case "octodns.processor.filter.NameAllowlistFilter" ->
          of(RecordFilter.read(file, name, settings, /* isByType= */ false, /* allows= */ true));
      case "octodns.processor.filter.NameRejectlistFilter" ->
          of(RecordFilter.read(file, name, settings, /* isByType= */ false, /* allows= */ false));
      case "octodns.processor.filter.TypeAllowlistFilter" ->
          of(RecordFilter.read(file, name, settings, /* isByType= */ true, /* allows= */ true));
      case "octodns.processor.filter.TypeRejectlistFilter" ->
          of(RecordFilter.read(file, name, settings, /* isByType= */ true, /* allows= */ false));
      default -> Optional.empty();
    };
  }

  private static Optional<OctodnsProcessors> of(RecordFilter filter) {
    return Optional.of(new OctodnsProcessors(false, false, List.of(filter)));
  }

  OctodnsProcessors and(OctodnsProcessors others) {
    return new OctodnsProcessors(
        addsDots || others.addsDots,
        keepsNameServers || others.keepsNameServers,
        Stream.concat(filters.stream(), others.filters.stream()).toList());
  }

  YamlOptions appliedTo(YamlOptions options) {
    return new YamlOptions(
        options.defaultTtlSeconds(),
        options.isLenient() || addsDots,
        options.skipsInvalid(),
        options.replaces(),
        options.keepsNameServers() || keepsNameServers,
        options.root(),
        filters);
  }
}
