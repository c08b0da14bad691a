package dev.holdfast.server;

import com.google.protobuf.ByteString;
import dev.holdfast.testing.TestTimeouts;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.TsigAlgorithm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import javax.crypto.spec.SecretKeySpec;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/// A program that sends signed updates. The zone of an update is the last label of its name.
record Updater(TSIG key) {

  static Updater withNewKey(RunningNode node, String caller) {
    byte[] secret = new byte[32];
    AccessServiceGrpc.newBlockingStub(node.channel())
        .addToken(
            AddTokenRequest.newBuilder()
                .setTokenId(caller)
                .setPrincipal(caller)
                .setSecretSha256(ByteString.copyFrom(secret))
                .setTsigAlgorithm(TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256)
                .build());
    return new Updater(
        new TSIG(
            TSIG.HMAC_SHA256,
            Name.fromConstantString(caller + "."),
            new SecretKeySpec(secret, "HmacSHA256")));
  }

  static Update delete(String name) {
    Name owner = Name.fromConstantString(name);
    Update update = new Update(new Name(owner, owner.labels() - 2));
    update.delete(owner);
    return update;
  }

  /// Replaces all records of the name.
  static Update put(String name, String type, String value) {
    Update update = delete(name);
    try {
      update.add(Name.fromConstantString(name), Type.value(type), 60, value);
    } catch (IOException invalid) {
      throw new UncheckedIOException(invalid);
    }
    return update;
  }

  static InetSocketAddress address(RunningNode node) {
    return new InetSocketAddress("127.0.0.1", node.config().self().dns().port());
  }

  byte[] signed(int id, Update update) {
    update.getHeader().setID(id);
    update.setTSIG(key);
    return update.toWire(Message.MAXLENGTH);
  }

  /// Returns the response code.
  String send(RunningNode node, Update update) {
    SimpleResolver resolver = new SimpleResolver(address(node));
    resolver.setTimeout(TestTimeouts.WAIT);
    resolver.setTSIGKey(key);
    try {
      return Rcode.string(resolver.send(update).getRcode());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
