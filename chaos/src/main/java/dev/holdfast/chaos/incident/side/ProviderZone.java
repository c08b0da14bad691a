package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.chaos.cluster.TemporaryDirectory;
import dev.holdfast.lab.NameServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The region's zone on a DNS server that is not Holdfast, empty at first.
record ProviderZone(TemporaryDirectory directory, NameServer server, TsigKey key)
    implements AutoCloseable {

  static ProviderZone start(NameServer.Kind kind) throws IOException, InterruptedException {
    TemporaryDirectory directory = TemporaryDirectory.create("incident-target");
    Path key = Files.writeString(directory.path().resolve("key"), NameServer.KEY);
    NameServer server = NameServer.start(kind, directory.path(), List.of(Region.ZONE), "");
    return new ProviderZone(directory, server, TsigKey.read(key));
  }

  InetSocketAddress address() {
    return server.address();
  }

  @Override
  public void close() {
    server.close();
    directory.delete();
  }
}
