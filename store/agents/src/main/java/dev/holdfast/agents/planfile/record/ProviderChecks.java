package dev.holdfast.agents.planfile.record;

import dev.holdfast.agents.planfile.yaml.YamlTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Translates the health check settings of octoDNS's providers into the keys below `holdfast`.
///
/// The translation is only advice. These settings are part of files that are already live, and
/// following them would change running checks at an upgrade, when the planners of two releases
/// would also disagree about the same commit.
final class ProviderChecks {

  private final YamlTree.Mapping settings;
  private final List<String> options = new ArrayList<>();

  private ProviderChecks(YamlTree.Mapping settings) {
    this.settings = settings;
  }

  /// The mapping to write below `holdfast`; empty if no setting has an equivalent.
  ///
  /// @param value what stands under the provider's name below `octodns`
  static Optional<String> equivalent(String provider, YamlTree value) {
    return value instanceof YamlTree.Mapping mapping
            && mapping.entries().get(HealthCheckReader.KEY) instanceof YamlTree.Mapping settings
        ? new ProviderChecks(settings).translate(provider)
        : Optional.empty();
  }

  private Optional<String> translate(String provider) {
    switch (provider) {
      case "route53" -> {
        add("interval", number("request_interval"), "s");
        add("fall", number("failure_threshold"), "");
        add("rise", number("failure_threshold"), "");
      }
      case "ns1" -> {
        add("interval", number("frequency"), "s");
        // NS1 waits 2 seconds for the connection by default, and then 10 for the response.
        Optional<Integer> connect = number("connect_timeout");
        Optional<Integer> response = number("response_timeout");
        add(
            "timeout",
            connect.or(() -> response).map(_ -> connect.orElse(2) + response.orElse(10)),
            "s");
      }
      case "azuredns" -> {
        add("interval", number("interval"), "s");
        add("timeout", number("timeout"), "s");
        // Azure counts the failures that it tolerates.
        add("fall", number("num_failures").map(tolerated -> tolerated + 1), "");
      }
      default -> {}
    }
    return Optional.of("{" + String.join(", ", options) + "}").filter(_ -> !options.isEmpty());
  }

  private void add(String key, Optional<Integer> value, String unit) {
    value.ifPresent(it -> options.add(key + ": " + it + unit));
  }

  private Optional<Integer> number(String key) {
    return settings.entries().get(key) instanceof YamlTree.Text(_, String text)
            && text.matches("[0-9]{1,4}")
        ? Optional.of(Integer.parseInt(text))
        : Optional.empty();
  }
}
