package dev.holdfast.mapping;

import dev.holdfast.contract.Limits;
import dev.holdfast.record.DomainName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Converts domain names to the texts of messages, and back.
public final class Names {

  private Names() {}

  public static DomainName read(Field field, String text) {
    if (text.isEmpty()) {
      throw field.invalid("is missing; give an absolute name such as api.example.");
    }
    return field.read(() -> DomainName.of(text));
  }

  /// An endpoint's name, which may be the side of an outer zone: `child.example.@example.`
  public static DomainName endpoint(Field field, String text) {
    if (text.isEmpty()) {
      throw field.invalid("is missing; give an absolute name such as api.example.");
    }
    return field.read(() -> DomainName.ofEndpoint(text));
  }

  /// Names of endpoints, no two equal, at most as many as one call may name.
  public static List<DomainName> readDistinct(Field field, List<String> texts, int least) {
    field.count(texts.size(), least, Limits.NAMES_PER_CALL, "names");
    Set<DomainName> seen = new HashSet<>();
    List<DomainName> names = new ArrayList<>(texts.size());
    for (int i = 0; i < texts.size(); i++) {
      DomainName name = endpoint(field.at(i), texts.get(i));
      if (!seen.add(name)) {
        throw field.at(i).invalid(name + " is given twice");
      }
      names.add(name);
    }
    return names;
  }

  public static List<String> texts(List<DomainName> names) {
    return names.stream().map(DomainName::toString).toList();
  }
}
