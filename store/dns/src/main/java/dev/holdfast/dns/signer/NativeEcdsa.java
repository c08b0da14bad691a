package dev.holdfast.dns.signer;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Provider;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Signs with a P-256 key in native code, several times as fast as Bouncy Castle. The signatures
/// are randomized. The library is included only for Linux on x86-64. Safe for use by several
/// threads.
final class NativeEcdsa {
  private static final Logger LOG = LoggerFactory.getLogger(NativeEcdsa.class);

  /// Unpacking and testing the library takes about a second, for which no query should wait.
  static final CompletableFuture<Optional<Provider>> PROVIDER =
      CompletableFuture.supplyAsync(
          NativeEcdsa::load, Thread.ofPlatform().name("loading native ECDSA").daemon()::start);

  private final Provider provider;
  private final ECPrivateKey key;

  private NativeEcdsa(Provider provider, BigInteger secret) {
    this.provider = provider;
    try {
      AlgorithmParameters curve = AlgorithmParameters.getInstance("EC");
      curve.init(new ECGenParameterSpec("secp256r1"));
      var spec = new ECPrivateKeySpec(secret, curve.getParameterSpec(ECParameterSpec.class));
      this.key = (ECPrivateKey) KeyFactory.getInstance("EC", provider).generatePrivate(spec);
    } catch (GeneralSecurityException failed) {
      throw new IllegalStateException("the native library refuses a P-256 key", failed);
    }
  }

  /// Returns empty while the library is loading, and if it cannot be loaded.
  static Optional<NativeEcdsa> of(byte[] secret) {
    return PROVIDER
        .getNow(Optional.empty())
        .map(provider -> new NativeEcdsa(provider, new BigInteger(1, secret)));
  }

  private static Optional<Provider> load() {
    try {
      AmazonCorrettoCryptoProvider provider = AmazonCorrettoCryptoProvider.INSTANCE;
      provider.assertHealthy();
      new NativeEcdsa(provider, BigInteger.TWO).sign(new byte[1]);
      return Optional.of(provider);
    } catch (RuntimeException | LinkageError unusable) {
      LOG.info(
          "Answers for names that do not exist are signed in Java, which is slower, because the native library does not load: {}",
          Objects.requireNonNullElse(unusable.getCause(), unusable).toString());
      return Optional.empty();
    }
  }

  byte[] sign(byte[] data) {
    try {
      Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format", provider);
      signature.initSign(key);
      signature.update(data);
      return signature.sign();
    } catch (GeneralSecurityException failed) {
      throw new IllegalStateException("the native library cannot sign", failed);
    }
  }
}
