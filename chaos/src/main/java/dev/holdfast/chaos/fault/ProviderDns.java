package dev.holdfast.chaos.fault;

import java.io.IOException;

/// A DNS server that is not Holdfast, and the enactors that copy the run's zone to it.
public interface ProviderDns {

  int ENACTORS = 3;

  /// Reserves the server for a fault; false if another fault keeps it.
  boolean reserve() throws InterruptedException;

  /// Waits until the server has a newer plan at every name, and releases it.
  ///
  /// @throws IllegalStateException if it takes too long
  void letGo() throws InterruptedException;

  /// Ends the server as a crash does.
  void stopServer() throws InterruptedException;

  /// Starts the server after [#stopServer].
  void startServer() throws IOException, InterruptedException;

  /// Stops the server for a while with SIGSTOP.
  void pauseServer(long millis) throws IOException, InterruptedException;

  /// Ends an enactor that has read the server and is about to write.
  void killBeforeWrite(int enactor) throws InterruptedException;

  /// Starts that enactor again.
  void revive(int enactor);

  /// Replaces the addresses of one name and the marker of another, as a person would.
  void edit() throws IOException;

  /// Replaces the server's files with those from the start of the run.
  void restoreOldCopy() throws IOException, InterruptedException;
}
