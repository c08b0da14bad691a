package dev.holdfast.replica.ratis;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;

/// Reaches the private fields and methods of Ratis. No other class uses reflection on Ratis.
///
/// The constructor looks up all methods that changes of the members need. So a release of Ratis
/// that lacks one stops every node at its start, and not in the middle of a change.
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

  /// Reads a private field of `target`.
  static Object field(Object target, String name) {
    try {
      Field field = target.getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(target);
    } catch (ReflectiveOperationException e) {
      throw lacks(target.getClass().getSimpleName(), name, e);
    }
  }

  /// Writes a private field that `type` declares.
  static void set(Class<?> type, Object target, String name, Object value) {
    try {
      Field field = type.getDeclaredField(name);
      field.setAccessible(true);
      field.set(target, value);
    } catch (ReflectiveOperationException e) {
      throw lacks(type.getSimpleName(), name, e);
    }
  }

  private static Method method(String type, String name, Class<?>... parameters) {
    try {
      return method(Class.forName("org.apache.ratis.server.impl." + type), name, parameters);
    } catch (ClassNotFoundException e) {
      throw lacks(type, name, e);
    }
  }

  static Method method(Class<?> type, String name, Class<?>... parameters) {
    try {
      Method method = type.getDeclaredMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (NoSuchMethodException e) {
      throw lacks(type.getSimpleName(), name, e);
    }
  }

  private static IllegalStateException lacks(String type, String name, Exception cause) {
    return new IllegalStateException(
        "This version of Ratis lacks %s.%s".formatted(type, name), cause);
  }

  static Object call(Method method, Object target, Object... arguments) {
    try {
      return method.invoke(target, arguments);
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new IllegalStateException("Ratis failed in " + method.getName(), e);
    }
  }
}
