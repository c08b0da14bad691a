package dev.holdfast.replica.status;

import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.codec.VitalsFormat;
import dev.holdfast.replica.codec.VitalsFormat.Vitals;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.storage.DirectoryState;
import dev.holdfast.replica.storage.LogPosition;
import dev.holdfast.replica.storage.NodeDirectory;
import dev.holdfast.replica.storage.StorageException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Refuses to start a node from an old copy of its directory, such as a file backup or a snapshot
/// of a virtual machine.
///
/// Such a node has lost votes that it gave and entries that it acknowledged: together with a member
/// that lags, it could elect a leader without them. Its directory looks complete; only the other
/// members know that there was a later one.
public final class StaleDirectoryCheck {

  private static final Logger LOG = LoggerFactory.getLogger(StaleDirectoryCheck.class);

  /// How long after its start a node may still stop because of a late answer. Members that start
  /// together find each other in that time. Later the others may have relied on this node, and
  /// without it they might lack a majority that agrees.
  private static final Duration MAY_LEAVE = Duration.ofMinutes(1);

  private final ReplicaConfig config;
  private final DirectoryState held;
  private final DirectoryState begun;
  private final Set<String> others;
  private final Set<String> heard = ConcurrentHashMap.newKeySet();
  private final long startNanos = System.nanoTime();
  private volatile boolean isOld;

  private StaleDirectoryCheck(
      ReplicaConfig config,
      DirectoryState held,
      DirectoryState begun,
      Set<String> others,
      Set<String> heard) {
    this.config = config;
    this.held = held;
    this.begun = begun;
    this.others = Set.copyOf(others);
    this.heard.addAll(heard);
  }

  /// Asks the other members for the newest state they have seen of this node's directory, and
  /// counts a new start, which they store before this returns. Members that do not answer are
  /// checked later.
  ///
  /// @param end the last entry that the directory holds
  /// @param applied the last entry that is known to be committed; later ones may still be replaced,
  ///   so the others do not store them
  /// @param strangers members that have never seen this node run
  /// @return a check for members that answer later
  /// @throws StorageException if one of them has seen more than the directory holds
  public static StaleDirectoryCheck begin(
      ReplicaConfig config,
      NodeDirectory directory,
      Configuration known,
      MemberStatusClient caller,
      Optional<LogPosition> end,
      Optional<LogPosition> applied,
      Set<String> strangers)
      throws IOException {
    DirectoryState held = directory.state(index(end));
    Map<String, String> others = new TreeMap<>();
    known.members().forEach((id, member) -> others.put(id, member.raft()));
    others.remove(config.node());
    Set<String> ids = Set.copyOf(others.keySet());
    if (directory.isNew()) {
      // A new node was checked by FirstStartCheck, and it may still fail to take part.
      directory.countStart();
      return new StaleDirectoryCheck(config, held, directory.state(index(applied)), ids, strangers);
    }
    DirectoryState current = directory.state(index(applied));
    caller.sendDirectoryState(() -> current);
    Map<String, Vitals> answers = caller.ask(others, 0);
    StaleDirectoryCheck before =
        new StaleDirectoryCheck(config, held, DirectoryState.NONE, ids, Set.of());
    before
        .old(answers)
        .ifPresent(found -> {
          throw StorageException.lost(found);
        });
    directory.countStart();
    DirectoryState begun = directory.state(index(applied));
    caller.sendDirectoryState(() -> begun);
    others.keySet().retainAll(answers.keySet());
    caller.ask(others, 0);
    return new StaleDirectoryCheck(config, held, begun, ids, answers.keySet());
  }

  /// Whether every other member has answered, and none has seen more of this directory than it
  /// holds: then no vote and no acknowledged entry is missing from it.
  public boolean lostNothing() {
    return heard.containsAll(others) && !isOld;
  }

  /// Checks the first answer of each member that was silent at the start.
  ///
  /// @param outOfService takes this node out of service for good
  public void look(Map<String, Vitals> answers, Consumer<String> outOfService) {
    old(answers)
        .ifPresent(found -> {
          if (System.nanoTime() - startNanos < MAY_LEAVE.toNanos()) {
            outOfService.accept(found);
          } else {
            LOG.error(
                "This node goes on, but {}. See 'Copies of a data directory' in docs/tasks/operating.md",
                found);
          }
        });
  }

  private Optional<String> old(Map<String, Vitals> answers) {
    Optional<String> found = Optional.empty();
    for (Map.Entry<String, Vitals> answer : answers.entrySet()) {
      DirectoryState seen = decode(answer.getValue().getSeen());
      if (!heard.contains(answer.getKey())
          && answer.getValue().hasSeen()
          && !seen.isOfStart(begun)
          && held.isBehind(seen)) {
        isOld = true;
        found = Optional.of(text(answer.getKey(), seen));
      }
      heard.add(answer.getKey());
    }
    return found;
  }

  private String text(String node, DirectoryState seen) {
    return ("data directory %s is an old copy of that of node '%s': it holds %s, and %s has seen %s."
            + " Votes and acknowledged changes may be missing from it. The newest directory may be"
            + " put back if there is one")
        .formatted(config.dataDirectory(), config.node(), held, node, seen);
  }

  private static long index(Optional<LogPosition> position) {
    return position.map(LogPosition::index).orElse(-1L);
  }

  static DirectoryState decode(VitalsFormat.DirectoryState state) {
    return new DirectoryState(
        state.getStart(), state.getStartId(), state.getTerm(), state.getIndex());
  }

  static VitalsFormat.DirectoryState encode(DirectoryState state) {
    return VitalsFormat.DirectoryState.newBuilder()
        .setStart(state.start())
        .setStartId(state.startId())
        .setTerm(state.term())
        .setIndex(state.index())
        .build();
  }
}
