package dev.holdfast.server.console;

import dev.holdfast.dns.zonefile.ZoneFileWriter;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.call.Authentication;
import dev.holdfast.server.call.UnexpectedFailure;
import dev.holdfast.server.gateway.ApiBridge;
import dev.holdfast.server.gateway.ApiJson;
import dev.holdfast.server.http.HttpExchange;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.v1.GetZoneRequest;
import dev.holdfast.v1.ZoneServiceGrpc;
import dev.holdfast.zone.Zone;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/// Sends a zone as the file that `holdfast zone export` writes. The file comes from one immutable
/// version of the zone, and is sent in parts, so a large zone needs no more memory than a small
/// one.
record ZoneDownload(Supplier<State> states, ApiBridge api) {

  private static final int PART_CHARACTERS = 64 << 10;

  /// @param json a request of `GetZone`. That call checks the caller's role, which is the same as
  ///   for `ExportZone`, and waits until this node is as current as the request demands
  void send(byte[] json, Authentication.Shown caller, HttpExchange exchange) throws IOException {
    var request = (GetZoneRequest) ApiJson.parse(json, GetZoneRequest.getDefaultInstance());
    String name = api.ask(ZoneServiceGrpc.getGetZoneMethod(), request, caller).getZone().getName();
    Zone zone = Lookups.zone(states.get(), DomainName.of(name));
    exchange.header("Content-Type", "text/dns");
    exchange.begin(200);
    try (Writer out = new BufferedWriter(new Parts(exchange), PART_CHARACTERS)) {
      ZoneFileWriter.write(zone, out);
    } catch (RuntimeException failed) {
      // Only a broken connection tells the browser that the file is incomplete.
      throw new IOException(UnexpectedFailure.explain("The export of " + name, failed));
    }
  }

  private static final class Parts extends Writer {

    private final HttpExchange exchange;

    Parts(HttpExchange exchange) {
      this.exchange = exchange;
    }

    @Override
    public void write(char[] text, int offset, int length) throws IOException {
      exchange.write(new String(text, offset, length).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void flush() {
      // Each part is sent at once.
    }

    @Override
    public void close() {
      // The connection ends the response.
    }
  }
}
