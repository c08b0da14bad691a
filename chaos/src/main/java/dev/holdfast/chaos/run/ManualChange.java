package dev.holdfast.chaos.run;

import dev.holdfast.agents.outside.TsigKey;
import dev.holdfast.chaos.run.client.Zone;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// Changes records that enactors maintain: the addresses of one planned name, and the marker with
/// the generations of all.
record ManualChange(InetSocketAddress server, TsigKey key) {

  private static final long TTL = 60;

  void send() throws IOException {
    Name zone = Name.fromString(Zone.NAME);
    Name name = Name.fromString(Zone.PLANNED.getFirst());
    Name marker = Name.fromString("_holdfast._holdfast", zone);
    Update update = new Update(zone);
    update.delete(name, Type.A);
    update.add(new ARecord(name, DClass.IN, TTL, InetAddress.ofLiteral("198.51.100.66")));
    update.delete(marker, Type.TXT);
    update.add(new TXTRecord(marker, DClass.IN, TTL, "999999999 @"));
    SimpleResolver resolver = new SimpleResolver(server);
    resolver.setTCP(true);
    resolver.setTSIGKey(key.tsig());
    Message answer = resolver.send(update);
    if (answer.getRcode() != Rcode.NOERROR) {
      throw new IOException("the edit was refused: " + Rcode.string(answer.getRcode()));
    }
  }
}
