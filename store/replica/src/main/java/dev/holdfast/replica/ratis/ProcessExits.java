package dev.holdfast.replica.ratis;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;

/// Keeps Ratis from ending the process.
///
/// The defect is that `GrpcServicesImpl.startImpl` calls `System.exit` through `ExitUtils` if its
/// port is taken. `ExitUtils` also installs a default handler that exits after an uncaught
/// exception in any thread of the process.
final class ProcessExits {

  private ProcessExits() {}

  static synchronized void keepToOurselves() {
    Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
    ExitUtils.disableSystemExit();
    ExitUtils.setTerminateOnUncaughtException(false);
    Thread.setDefaultUncaughtExceptionHandler(before);
  }

  /// Starts `server`. Ratis would end the process if it cannot listen at `address`; this throws
  /// instead.
  static void start(RaftServer server, String address) throws IOException {
    try {
      server.start();
    } catch (ExitUtils.ExitException exit) {
      ExitUtils.clear();
      throw new IOException(
          "it cannot listen at %s: %s".formatted(address, root(exit).getMessage()), exit);
    } catch (CompletionException | IllegalStateException failure) {
      throw new IOException(
          "Raft could not start from its files: " + root(failure).getMessage(), failure);
    }
  }

  private static Throwable root(Throwable failure) {
    return failure.getCause() == null ? failure : root(failure.getCause());
  }
}
