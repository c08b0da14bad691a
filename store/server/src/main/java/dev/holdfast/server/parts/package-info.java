/// The parts of which a node consists behind its ports. Each is a record whose method `open` starts
/// its components and registers their metrics. The node opens them in this order:
///
/// 1. [StoreParts] has the replica, and the followers that must see every step that it applies.
/// 2. [Controllers] has the background loops for failover, retirement and drift.
/// 3. [ClusterParts] has the connections to the other members, and the components that use them.
/// 4. [DnsParts] has the zones that DNS serves, their keys and their secondaries.
///
/// Invariant: a part uses only earlier parts, and hands everything that it starts to the [Closer]
/// of the [NodeContext]. So the node closes in the reverse order, even if its start fails halfway.
package dev.holdfast.server.parts;
