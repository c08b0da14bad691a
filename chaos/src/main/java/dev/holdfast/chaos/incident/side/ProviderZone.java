package dev.holdfast.chaos.incident.side;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.chaos.cluster.TemporaryFolder;
import dev.holdfast.lab.NameServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The region's zone on a DNS server that is not Holdfast, empty at first.
record ProviderZone(TemporaryFolder folder, NameServer server, TsigKey key)
    implements AutoCloseable {

  static ProviderZone start(NameServer.Kind kind) throws IOException, InterruptedException {
    TemporaryFolder folder = TemporaryFolder.create("incident-target");
    Path key = Files.writeString(folder.path().resolve("key"), NameServer.KEY);
    NameServer server = NameServer.start(kind, folder.path(), List.of(Region.ZONE), "");
    return new ProviderZone(folder, server, TsigKey.read(key));
  }

  InetSocketAddress address() {
    return server.address();
  }

  @Override
  public void close() {
    server.close();
    folder.delete();
  }
}
