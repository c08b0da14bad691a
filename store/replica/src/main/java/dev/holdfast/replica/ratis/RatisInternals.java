package dev.holdfast.replica.ratis;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;

/// Calls the package-private methods of Ratis that the patches for changes of the members need.
///
/// The constructor looks all of them up. So a release of Ratis that lacks one stops every node at
/// its start, and not in the middle of a change.
final class RatisInternals {

  private final Method state = method("RaftServerImpl", "getState");
  private final Method role = method("RaftServerImpl", "getRole");
  private final Method follow =
      method(
          "RaftServerImpl",
          "changeToFollowerAndPersistMetadata",
          long.class,
          boolean.class,
          Object.class);
  private final Method lastEntry = method("ServerState", "getLastEntry");
  private final Method votedFor = method("ServerState", "getVotedFor");
  private final Method grantVote = method("ServerState", "grantVote", RaftPeerId.class);
  private final Method persist = method("ServerState", "persistMetadata");
  private final Method setConf = method("ServerState", "setRaftConf", RaftConfiguration.class);
  private final Method pause = method("RoleInfo", "setLeaderElectionPause", boolean.class);
  private final Method catchUp = method("FollowerInfoImpl", "catchUp");

  /// The last entry of the log, or of the snapshot if the log is empty.
  Optional<TermIndex> lastEntry(RaftServer.Division raft) {
    return Optional.ofNullable((TermIndex) call(lastEntry, call(state, raft)));
  }

  Optional<RaftPeerId> votedFor(RaftServer.Division raft) {
    return Optional.ofNullable((RaftPeerId) call(votedFor, call(state, raft)));
  }

  /// Moves the node to `term`, and syncs its vote. The caller holds the monitor of `raft`.
  void vote(RaftServer.Division raft, long term, RaftPeerId candidate) {
    boolean allowListener = true;
    call(follow, raft, term, allowListener, "candidate:" + candidate);
    call(grantVote, call(state, raft), candidate);
    call(persist, call(state, raft));
  }

  /// Ratis' public request for this fails at a node that started in the middle of its own change.
  void pauseElections(RaftServer.Division raft, boolean paused) {
    call(pause, call(role, raft), paused);
  }

  void addConfiguration(RaftServer.Division raft, RaftConfiguration configuration) {
    call(setConf, call(state, raft), configuration);
  }

  void markCaughtUp(FollowerInfo follower) {
    call(catchUp, follower);
  }

  private static Method method(String type, String name, Class<?>... parameters) {
    try {
      Method method =
          Class.forName("org.apache.ratis.server.impl." + type).getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("This version of Ratis lacks %s.%s".formatted(type, name), e);
    }
  }

  private static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("Ratis failed in " + method.getName(), e);
    }
  }
}
