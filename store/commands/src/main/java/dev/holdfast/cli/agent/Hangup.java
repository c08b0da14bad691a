package dev.holdfast.cli.agent;

import dev.holdfast.contract.RepeatedWork;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Receives SIGHUP, at which the JVM would otherwise exit. A signal that arrives before [#onEach]
/// is kept for it.
final class Hangup {
  private static final Logger log = LoggerFactory.getLogger(Hangup.class);
  private static final int SIGHUP = 1;

  private final Semaphore received = new Semaphore(0);

  private Hangup() {}

  static Hangup listen() {
    Hangup hangup = new Hangup();
    try {
      stopIgnoring();
      hangup.register();
    } catch (Throwable failed) {
      log.warn("Cannot receive SIGHUP, so that signal reloads nothing", failed);
    }
    return hangup;
  }

  /// Runs `action` after each signal, in a thread of its own and until the process ends. All
  /// signals since its last start count as one.
  ///
  /// @param name of the work, for the log
  void onEach(String name, Runnable action) {
    RepeatedWork.start(
        name,
        () -> true,
        () -> {
          received.acquire();
          received.drainPermits();
          action.run();
        });
  }

  /// The JVM installs no handler for a signal that the process ignores, as it does under `nohup`
  /// and under the launcher. The harmless function `getpid` stands in as the handler for a moment,
  /// because the default action would end the process.
  @SuppressWarnings("restricted")
  private static void stopIgnoring() throws Throwable {
    Linker linker = Linker.nativeLinker();
    SymbolLookup libc = linker.defaultLookup();
    var _ =
        (MemorySegment)
            linker
                .downcallHandle(
                    libc.findOrThrow("signal"),
                    FunctionDescriptor.of(
                        ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS))
                .invokeExact(SIGHUP, libc.findOrThrow("getpid"));
  }

  /// `sun.misc.Signal` is the JDK's only API for signals (JEP 260). It is called by reflection,
  /// because the compiler's warning about it cannot be suppressed.
  private void register() throws ReflectiveOperationException {
    Class<?> signal = Class.forName("sun.misc.Signal");
    Class<?> handler = Class.forName("sun.misc.SignalHandler");
    InvocationHandler release =
        (_, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
          }
          received.release();
          return null;
        };
    signal
        .getMethod("handle", signal, handler)
        .invoke(
            null,
            signal.getConstructor(String.class).newInstance("HUP"),
            Proxy.newProxyInstance(
                Hangup.class.getClassLoader(), new Class<?>[] {handler}, release));
  }
}
