package dev.holdfast.access;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.Excerpt;
import dev.holdfast.record.RecordType;
import java.util.List;
import java.util.Locale;

/// Narrows what a TSIG key may change within the roles of its principal. A key with a limit acts as
/// its principal only in DNS updates. The node that verifies the signature enforces the limit.
///
/// @param types empty for all types
/// @param firstLabel the leftmost label of each name that the key may change; empty for all names
public record KeyLimit(List<RecordType> types, String firstLabel) {

  public static final int MAX_TYPES = 64;

  /// @throws IllegalArgumentException if `firstLabel` is not one label
  public KeyLimit {
    types = types.stream().distinct().sorted().toList();
    if (!firstLabel.matches("[A-Za-z0-9_-]{0,63}")) {
      throw new IllegalArgumentException(
          "'%s' is not one label of up to 63 of a-z, 0-9, '_' and '-', such as _acme-challenge"
              .formatted(Excerpt.of(firstLabel)));
    }
    firstLabel = firstLabel.toLowerCase(Locale.ROOT);
  }

  public boolean allows(RecordType type) {
    return types.isEmpty() || types.contains(type);
  }

  public boolean allows(DomainName name) {
    return firstLabel.isEmpty() || name.plain().beginsWith(firstLabel + ".");
  }
}
