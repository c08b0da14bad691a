package dev.holdfast.replica.storage;

import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import java.io.IOException;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The last committed members that this node knows, synced to disk.
///
/// Ratis keeps them in a file of its own, which a power cut can set back to an older version. Once
/// the log is purged no other copy is left, and a node that fell back to the members of its first
/// start could elect a leader with the wrong ones.
public final class MembersFile {

  private static final String VOTER = "voter.";
  private static final String LEARNER = "learner.";

  /// A node cannot start without the Raft addresses. [Member#raftAddress] checks the range of the
  /// port.
  private static final Pattern RAFT_ADDRESS = Pattern.compile(".+:\\d{1,5}");

  private final SmallFile file;

  MembersFile(SmallFile file) {
    this.file = file;
  }

  /// The content of the file.
  ///
  /// @param index the log entry that set the configuration
  public record Known(long index, Configuration configuration) {}

  /// The content written last; empty where there is none.
  ///
  /// @throws StorageException if the file cannot be read
  public Optional<Known> read() {
    if (!file.exists()) {
      return Optional.empty();
    }
    try {
      return Optional.of(known(file.properties()));
    } catch (IOException | IllegalArgumentException e) {
      throw new StorageException(
          "members file %s cannot be read (%s); restore it from this node's own disk, or %s"
              .formatted(file.path(), e.getMessage(), StorageException.RECOVERY_HINT),
          e);
    }
  }

  /// Keeps `known` from here on.
  public void write(Known known) throws IOException {
    file.write(text(known));
  }

  private static String text(Known known) {
    Configuration configuration = known.configuration();
    StringBuilder text =
        new StringBuilder(
            """
            # The members of the cluster as this node last knew them. Written by the node; do not edit.
            # To change the members: holdfast cluster --help
            """);
    line(text, "index", Long.toString(known.index()));
    line(text, "version", Long.toString(configuration.version()));
    configuration.voters().values().forEach(it -> line(text, VOTER + it.id(), addresses(it)));
    configuration.learners().values().forEach(it -> line(text, LEARNER + it.id(), addresses(it)));
    configuration
        .promoting()
        .ifPresent(it -> line(text, "promoting", it.id() + " " + addresses(it)));
    line(text, "removed", String.join(",", configuration.removed()));
    return text.toString();
  }

  private static String addresses(Member member) {
    return String.join(",", member.raft(), member.grpc(), member.dns(), member.http());
  }

  private static void line(StringBuilder text, String key, String value) {
    text.append(key.replace(" ", "\\ ")).append('=').append(value).append('\n');
  }

  private static Known known(Properties properties) {
    SortedMap<String, Member> voters = new TreeMap<>();
    SortedMap<String, Member> learners = new TreeMap<>();
    for (String key : properties.stringPropertyNames()) {
      if (key.startsWith(VOTER)) {
        put(voters, key.substring(VOTER.length()), properties.getProperty(key));
      } else if (key.startsWith(LEARNER)) {
        put(learners, key.substring(LEARNER.length()), properties.getProperty(key));
      }
    }
    if (voters.isEmpty()) {
      throw new IllegalArgumentException("it names no voter");
    }
    TreeSet<String> removed = new TreeSet<>();
    for (String id : properties.getProperty("removed", "").split(",")) {
      if (!id.isEmpty()) {
        removed.add(id);
      }
    }
    return new Known(
        number(properties, "index"),
        new Configuration(
            number(properties, "version"), voters, learners, promoting(properties), removed));
  }

  private static Optional<Member> promoting(Properties properties) {
    return Optional.ofNullable(properties.getProperty("promoting"))
        .map(text -> {
          String[] parts = text.split(" ", 2);
          return member(parts[0], parts.length == 2 ? parts[1] : "");
        });
  }

  private static long number(Properties properties, String key) {
    return Long.parseLong(properties.getProperty(key, "").trim());
  }

  private static void put(SortedMap<String, Member> members, String id, String addresses) {
    members.put(id, member(id, addresses));
  }

  private static Member member(String id, String addresses) {
    String[] parts = addresses.split(",", -1);
    if (parts.length != 4) {
      throw new IllegalArgumentException("the addresses of %s are not 4".formatted(id));
    }
    if (!RAFT_ADDRESS.matcher(parts[0]).matches()) {
      throw new IllegalArgumentException(
          "'%s' is no host:port where %s could be reached".formatted(parts[0], id));
    }
    Member member = new Member(id, parts[0], parts[1], parts[2], parts[3]);
    member.raftAddress();
    return member;
  }
}
