package dev.holdfast.agents.planfile.yaml;

/// The path to a value in a YAML file: `www.values[1]`.
public final class YamlPath {

  private YamlPath() {}

  public static String below(String key, String name) {
    String shown = name.isEmpty() ? "''" : name;
    return key.isEmpty() ? shown : key + "." + shown;
  }

  public static String item(String key, int index) {
    return key + "[" + index + "]";
  }
}
