package dev.holdfast.agents.planfile;

/// The path to a value in a YAML file: `www.values[1]`.
final class YamlPath {

  private YamlPath() {}

  static String below(String key, String name) {
    String shown = name.isEmpty() ? "''" : name;
    return key.isEmpty() ? shown : key + "." + shown;
  }

  static String item(String key, int index) {
    return key + "[" + index + "]";
  }
}
