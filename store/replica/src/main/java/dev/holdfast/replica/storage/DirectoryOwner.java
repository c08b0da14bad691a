package dev.holdfast.replica.storage;

import java.util.Collections;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;

/// The owner of a data directory: a node, its cluster, and the cluster's members.
///
/// @param members id and address of each
public record DirectoryOwner(String cluster, String node, SortedMap<String, String> members) {

  static final String FORMAT = "1";

  /// The format of a directory that may have snapshots with a CRC. An earlier release would take
  /// them for damaged, so this format makes it refuse the directory instead.
  static final String FORMAT_WITH_CRCS = "2";

  private static final String MEMBER = "member.";

  public DirectoryOwner {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /// The marker file's text.
  String toText(String format) {
    StringBuilder text =
        new StringBuilder(
            """
            # Says that this directory holds the data of a node that has taken part in its cluster.
            # Without it the node refuses to start; do not edit it, and do not copy it to another node.
            """);
    line(text, "format", format);
    line(text, "cluster", cluster);
    line(text, "node", node);
    members.forEach((id, address) -> line(text, MEMBER + id, address));
    return text.toString();
  }

  private static void line(StringBuilder text, String key, String value) {
    text.append(key.replace(" ", "\\ ")).append('=').append(value).append('\n');
  }

  /// The membership in a marker file's properties.
  static DirectoryOwner of(Properties marker) {
    String format = marker.getProperty("format");
    if (!FORMAT.equals(format) && !FORMAT_WITH_CRCS.equals(format)) {
      throw new StorageException(
          "its format is %s, and this software reads %s and %s only; run the release that wrote it"
              .formatted(format, FORMAT, FORMAT_WITH_CRCS));
    }
    SortedMap<String, String> members = new TreeMap<>();
    for (Map.Entry<Object, Object> entry : marker.entrySet()) {
      if (entry.getKey() instanceof String key && key.startsWith(MEMBER)) {
        members.put(key.substring(MEMBER.length()), (String) entry.getValue());
      }
    }
    return new DirectoryOwner(
        marker.getProperty("cluster", ""), marker.getProperty("node", ""), members);
  }
}
