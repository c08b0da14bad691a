package dev.holdfast.testing;

import java.lang.reflect.Method;

/// Lets a test start an election without waiting for the long [TestTimeouts].
public final class Elections {

  private Elections() {}

  /// Does what Ratis does when a follower's election timeout expires, and nothing at a node that is
  /// no follower. The election begins with a pre-vote, so it cannot replace a working leader. Ratis
  /// has no public method for this.
  ///
  /// @param division the `RaftServer.Division` of a node in this JVM
  public static void expireTimeout(Object division) {
    try {
      synchronized (division) {
        Object info = method(division, "getInfo").invoke(division);
        if ((boolean) info.getClass().getMethod("isFollower").invoke(info)) {
          method(division, "changeToCandidate", boolean.class).invoke(division, false);
        }
      }
    } catch (ReflectiveOperationException changed) {
      throw new IllegalStateException("cannot start an election at " + division, changed);
    }
  }

  private static Method method(Object of, String name, Class<?>... parameters)
      throws NoSuchMethodException {
    Method method = of.getClass().getDeclaredMethod(name, parameters);
    method.setAccessible(true);
    return method;
  }
}
