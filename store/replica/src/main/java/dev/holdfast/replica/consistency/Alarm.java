package dev.holdfast.replica.consistency;

/// A reason to refuse changes that need more disk space or memory. Failover, deletions, rollback,
/// freezes, reads and DNS go on: see [AlarmGate].
///
/// @param node whose alarm it is; one voter's alarm counts for the whole cluster, because each must
///   hold what is in the log
/// @param limit bytes, or for [Kind#STATE_DIFFERS] the log index at which copies differ
/// @param figure bytes, or for [Kind#STATE_DIFFERS] how many members reported a sum
public record Alarm(String node, Kind kind, long limit, long figure) {

  /// The kind of alarm, with the rule that refuses changes.
  public enum Kind {
    DISK_SPACE("free-space-alarm"),
    MEMORY("memory-alarm"),
    STATE_SIZE("state-quota"),
    STATE_DIFFERS("state-differs");

    private final String rule;

    Kind(String rule) {
      this.rule = rule;
    }

    public String rule() {
      return rule;
    }
  }

  /// The limited resource and its owner, with the rule that refuses changes.
  public String subject() {
    String what =
        switch (kind) {
          case DISK_SPACE -> "free disk space of node " + node;
          case MEMORY -> "memory of node " + node;
          case STATE_SIZE -> "size of the store";
          case STATE_DIFFERS -> "diverged replicas";
        };
    return "%s (%s)".formatted(what, kind.rule);
  }

  public String limitText() {
    return switch (kind) {
      case DISK_SPACE -> "%s at least".formatted(sizeText(limit));
      case MEMORY -> "%s of its heap in use".formatted(sizeText(limit));
      case STATE_SIZE -> sizeText(limit);
      case STATE_DIFFERS -> "none";
    };
  }

  /// The figure, and the next step.
  public String figureText() {
    return switch (kind) {
      case DISK_SPACE -> "%s; free some disk space".formatted(sizeText(figure));
      case MEMORY -> "%s; run a cleanup, or raise its heap with -Xmx".formatted(sizeText(figure));
      case STATE_SIZE ->
          "%s; clean up old and open plans, delete names, or raise replication.state_quota"
              .formatted(sizeText(figure));
      case STATE_DIFFERS ->
          "%d at log index %d, and no majority of the members agrees; restart the unreachable members"
              .formatted(figure, limit);
    };
  }

  private static String sizeText(long bytes) {
    return bytes < 10 << 20 ? "%d bytes".formatted(bytes) : "%d MiB".formatted(bytes >> 20);
  }

  /// A sentence for people.
  @Override
  public String toString() {
    return "%s: the limit is %s, this is %s".formatted(subject(), limitText(), figureText());
  }
}
