package dev.holdfast.agents.outside;

import dev.holdfast.client.HoldfastClient;
import dev.holdfast.lab.NameServer;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.TestCluster;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.xbill.DNS.Name;
import org.xbill.DNS.TSIG;

/// An enactor with its own clock, whose messages to the target go through a [MessageProxy].
final class ProxiedEnactor implements AutoCloseable {

  /// How often it compares the whole zone.
  static final Duration RECHECK = Duration.ofSeconds(2);

  private final MessageProxy proxy;
  private final DomainName zone;
  private final ShiftedClock clock = new ShiftedClock();
  private HoldfastClient client;
  private Thread thread;

  /// The time of the machine, and more or less.
  private static final class ShiftedClock extends Clock {

    private volatile Duration shift = Duration.ZERO;

    @Override
    public Instant instant() {
      return Instant.now().plus(shift);
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId ignored) {
      return this;
    }
  }

  ProxiedEnactor(NameServer server, DomainName zone) throws IOException {
    this.proxy = new MessageProxy(server.address());
    this.zone = zone;
  }

  MessageProxy proxy() {
    return proxy;
  }

  void shiftClock(Duration shift) {
    clock.shift = shift;
  }

  ProxiedEnactor start() {
    client = TestCluster.shared().client("target");
    String name = zone.toString().replaceFirst("\\..*", "");
    byte[] secret = Base64.getDecoder().decode(NameServer.secret());
    Name owner = Name.fromConstantString("holdfast.");
    TSIG tsig = new TSIG(TSIG.HMAC_SHA256, owner, new SecretKeySpec(secret, "HmacSHA256"), clock);
    Target target = new DnsUpdateTarget(name, proxy.address(), new TsigKey("holdfast", tsig));
    TargetEnactor enactor = new TargetEnactor(client, target, List.of(zone), true, RECHECK);
    thread =
        Thread.ofPlatform()
            .start(() -> {
              try {
                enactor.run();
              } catch (InterruptedException | RuntimeException end) {
                // A test that needs this enactor sees that nothing is written.
              }
            });
    return this;
  }

  /// Ends it where it is. The proxy must have lost the message that it waits for.
  void kill() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
    client.close();
  }

  @Override
  public void close() throws IOException {
    proxy.close();
    if (thread != null) {
      kill();
    }
  }
}
