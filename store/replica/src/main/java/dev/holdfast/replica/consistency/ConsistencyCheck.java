package dev.holdfast.replica.consistency;

import dev.holdfast.replica.codec.StateSum;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/// The result of the last check of a node and its cluster.
///
/// @param sum the checksum of this node's state at `index`; absent while it is being computed
/// @param comparedIndex the last log index at which a majority of the members had this node's sum;
///   -1 before the first
/// @param differing members whose copy differed in the last comparison
/// @param miscounts full recounts that disagreed with the running checksum
/// @param freeOctets free space on the disk of the data directory
/// @param alarms of all members that answered lately, this node's first
public record ConsistencyCheck(
    long index,
    Optional<StateSum> sum,
    long comparedIndex,
    SortedSet<String> differing,
    long miscounts,
    long freeOctets,
    List<Alarm> alarms) {

  public ConsistencyCheck {
    alarms = List.copyOf(alarms);
  }

  /// The size of this node's state, each item encoded by itself; 0 while it is being computed.
  public long stateBytes() {
    return sum.map(StateSum::octets).orElse(0L);
  }
}
