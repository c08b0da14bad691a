package dev.holdfast.agents.planfile;

import java.util.List;

/// Recognizes octoDNS's own configuration file, which its documentation puts beside the zone files.
final class OctodnsConfiguration {

  private static final String DEFAULT_TTL = "default_ttl";

  private OctodnsConfiguration() {}

  static boolean is(YamlTree.Mapping root) {
    return !providers(root).isEmpty();
  }

  /// Adds a remark that the file is ignored, and one for each `default_ttl` that differs from
  /// Holdfast's default.
  static void remark(YamlTree.Mapping root, PlanRemarks.OnFile remarks) {
    remarks.add(root.line(), "", "this is octoDNS's configuration, not a zone; it is ignored");
    for (YamlTree.Mapping provider : providers(root)) {
      if (provider.entries().get(DEFAULT_TTL) instanceof YamlTree.Text(int line, String seconds)
          && !seconds.equals(String.valueOf(RecordReader.DEFAULT_TTL_SECONDS))) {
        remarks.add(
            line,
            DEFAULT_TTL,
            "record sets without a ttl get %d seconds here and not %s; write 'ttl: %s' there"
                .formatted(RecordReader.DEFAULT_TTL_SECONDS, seconds, seconds));
      }
    }
  }

  private static List<YamlTree.Mapping> providers(YamlTree.Mapping root) {
    return root.entries().get("providers") instanceof YamlTree.Mapping providers
        ? providers.entries().values().stream()
            .filter(YamlTree.Mapping.class::isInstance)
            .map(YamlTree.Mapping.class::cast)
            .filter(provider -> provider.entries().containsKey("class"))
            .toList()
        : List.of();
  }
}
