package dev.holdfast.replica.status;

import dev.holdfast.replica.ReplicaConfig;
import dev.holdfast.replica.codec.VitalsFormat.Vitals;
import dev.holdfast.replica.storage.StorageException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks that a node with an empty directory has never run.
///
/// The configuration may still allow an empty directory when the node has run for long and has lost
/// its data. It would then vote again in terms in which it has voted, and count as a holder of
/// entries that it lost; two such nodes can lose or fork the store. The other members remember its
/// id.
public final class FirstStartCheck {

  private static final Logger LOG = LoggerFactory.getLogger(FirstStartCheck.class);

  private FirstStartCheck() {}

  /// Asks all other members, and returns if none of them has seen this node run. Members that do
  /// not answer are ignored: the first nodes of a new cluster find no others.
  ///
  /// @return the members that answered
  /// @throws StorageException if this node has run before
  public static Set<String> requireUnknown(ReplicaConfig config, MemberStatusClient caller) {
    Map<String, String> others = new TreeMap<>();
    config.members().forEach((id, member) -> others.put(id, member.raft()));
    others.remove(config.node());
    Map<String, Vitals> answers = caller.ask(others, 0);
    if (caller.isLockedOut()) {
      throw new StorageException(
          ("node '%s' was removed from cluster '%s', and its id cannot be reused; give this node a"
                  + " new id and a certificate for that id")
              .formatted(config.node(), config.cluster()));
    }
    List<String> peersThatKnow =
        answers.keySet().stream().filter(id -> hasRun(answers.get(id))).toList();
    if (!peersThatKnow.isEmpty()) {
      throw StorageException.lost(
          "data directory %s holds no data of node '%s', but %s known it to run"
              .formatted(
                  config.dataDirectory(),
                  config.node(),
                  String.join(" and ", peersThatKnow)
                      + (peersThatKnow.size() == 1 ? " has" : " have")));
    }
    LOG.info(
        answers.isEmpty()
            ? "This node starts for the first time; no other member answers that could know"
                + " otherwise"
            : "This node starts for the first time; {} do not know it either",
        String.join(" and ", answers.keySet()));
    return answers.keySet();
  }

  private static boolean hasRun(Vitals answer) {
    return answer.getKnowsCaller() || answer.hasSeen();
  }
}
