package dev.holdfast.endpoint;

import dev.holdfast.record.RecordType;
import dev.holdfast.wanted.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Two neighbours in a history that want different values for one record set.
public record SetEdit(RecordType type, Live before, Live after) {

  /// The edits of a record set, newest first, as far as the history shows them.
  public static List<SetEdit> all(Endpoint endpoint, RecordType type) {
    List<SetEdit> edits = new ArrayList<>(1);
    Live later = endpoint.live();
    for (Live earlier : endpoint.history()) {
      if (!later.wanted().isSameAt(type, earlier.wanted())) {
        edits.add(new SetEdit(type, earlier, later));
      }
      later = earlier;
    }
    return edits;
  }

  public static Optional<SetEdit> last(Endpoint endpoint, RecordType type) {
    return all(endpoint, type).stream().findFirst();
  }

  /// The types that have an edit.
  public static List<RecordType> types(Endpoint endpoint) {
    Wanted live = endpoint.live().wanted();
    return endpoint.history().stream()
        .flatMap(past -> live.differing(past.wanted()).stream())
        .distinct()
        .toList();
  }

  /// The generation of the plan or command that made the edit; 0 before format 6.
  public long generation() {
    return after.change().generation();
  }
}
