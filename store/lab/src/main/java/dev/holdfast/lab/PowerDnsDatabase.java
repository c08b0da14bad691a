package dev.holdfast.lab;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The SQLite database in which PowerDNS has its zones and keys. PowerDNS takes no updates of zone
/// files.
record PowerDnsDatabase(Path directory) {

  private static final Path SCHEMA =
      Path.of("/usr/share/pdns-backend-sqlite3/schema/schema.sqlite3.sql");

  /// Creates it with the zones' files, which are in the directory.
  void create(List<String> zones) throws IOException, InterruptedException {
    createTables();
    utility("import-tsig-key", "holdfast", "hmac-sha256", NameServer.secret());
    for (String zone : zones) {
      utility("load-zone", zone, directory.resolve(zone + "zone").toString());
      utility("set-meta", zone, "TSIG-ALLOW-AXFR", "holdfast");
      utility("set-meta", zone, "TSIG-ALLOW-DNSUPDATE", "holdfast");
    }
  }

  /// Creates the database with the zones in the directory `zones`, signed or not.
  ///
  /// @param zones their texts, by name
  void load(Map<String, String> zones) throws IOException {
    try {
      createTables();
      for (Map.Entry<String, String> zone : zones.entrySet()) {
        String name = zone.getKey().replaceFirst("\\.$", "");
        utility("load-zone", name, directory.resolve("zones").resolve(name).toString());
        if (zone.getValue().contains("RRSIG")) {
          utility("set-presigned", name);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while PowerDNS loaded its zones");
    }
  }

  /// Creates the database of an autosecondary, which has no zone yet.
  void createFor(String primary, String nameServer) throws IOException, InterruptedException {
    createTables();
    utility("add-autoprimary", primary, nameServer);
  }

  private void createTables() throws IOException, InterruptedException {
    Program.of("sqlite3", directory.resolve("database").toString(), ".read " + SCHEMA)
        .in(directory)
        .output();
  }

  private void utility(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("pdnsutil", "--config-dir=" + directory));
    command.addAll(List.of(arguments));
    Program.of(command).in(directory).output();
  }
}
