package dev.holdfast.tls;

import dev.holdfast.contract.DaemonThreads;
import dev.holdfast.contract.RepeatedWork;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The certificates and the key in use. They are read again whenever their files change, and new
/// connections then use and accept the new ones.
public final class ReloadingTls implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ReloadingTls.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final TlsFiles files;
  private final boolean expiredToo;
  private final AdvancedTlsX509KeyManager key = new AdvancedTlsX509KeyManager();
  private final AdvancedTlsX509TrustManager trust;
  private final ScheduledExecutorService poller =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("certificates"));
  private final ExpiryWarning nearEnd = new ExpiryWarning(InstantSource.system());
  private volatile TlsMaterial loaded;
  private List<Object> seen;
  private List<Object> loggedFailure = List.of();

  private ReloadingTls(TlsFiles files, boolean expiredToo) {
    this.files = files;
    this.expiredToo = expiredToo;
    this.seen = stamps();
    this.loaded = TlsMaterial.read(files, expiredToo);
    try {
      trust = AdvancedTlsX509TrustManager.newBuilder().build();
      use(loaded);
    } catch (GeneralSecurityException | IOException unusable) {
      throw new UnusableTlsException(
          "the certificates in %s cannot be used: %s".formatted(files.ca(), unusable), unusable);
    }
  }

  /// Reads the files, and keeps checking them for changes.
  ///
  /// @throws UnusableTlsException if they cannot be used as they are
  public static ReloadingTls open(TlsFiles files) {
    return open(files, false);
  }

  /// Like [#open], but accepts an expired certificate of its own. A node can then still start and
  /// answer DNS, although its peers and clients refuse it until the files are renewed.
  public static ReloadingTls openForNode(TlsFiles files) {
    ReloadingTls opened = open(files, true);
    opened.loaded.own().ifPresent(opened::warnOfEnd);
    return opened;
  }

  private static ReloadingTls open(TlsFiles files, boolean expiredToo) {
    ReloadingTls opened = new ReloadingTls(files, expiredToo);
    opened.poller.scheduleWithFixedDelay(
        new RepeatedWork("reloading certificates", opened::poll),
        POLL_INTERVAL.toMillis(),
        POLL_INTERVAL.toMillis(),
        TimeUnit.MILLISECONDS);
    return opened;
  }

  private void poll() {
    List<Object> now = stamps();
    if (now.equals(seen)) {
      loaded.own().ifPresent(this::warnOfEnd);
      return;
    }
    try {
      TlsMaterial read = TlsMaterial.read(files, expiredToo);
      use(read);
      // Updated last, so that unusable files are tried again: the rest may still be being written.
      loaded = read;
      seen = now;
      log.info("Certificates were reloaded: {}", files.all());
    } catch (UnusableTlsException | GeneralSecurityException | IOException unusable) {
      logFailure(now, unusable);
    }
  }

  private synchronized void warnOfEnd(TlsMaterial.Own own) {
    nearEnd
        .check(own.begin(), own.end())
        .ifPresent(warning ->
            log.warn(
                "The certificate of {} {}. Replace its files; they are reloaded automatically",
                own.chain().get(0).getSubjectX500Principal().getName(),
                warning));
  }

  /// Logs the problem once for each version of the files.
  private void logFailure(List<Object> version, Exception unusable) {
    if (!version.equals(loggedFailure)) {
      loggedFailure = version;
      log.warn(
          "The changed certificates cannot be used, so the previous ones stay in use: {}",
          unusable.getMessage());
    }
  }

  private void use(TlsMaterial read) throws GeneralSecurityException, IOException {
    trust.updateTrustCredentials(read.anchors());
    if (read.own().isPresent()) {
      TlsMaterial.Own own = read.own().get();
      key.updateIdentityCredentials(own.chain().toArray(X509Certificate[]::new), own.key());
    }
  }

  /// Values that change whenever the files do.
  private List<Object> stamps() {
    return files.all().stream().map(ReloadingTls::stamp).toList();
  }

  private static Object stamp(Path file) {
    try {
      BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return List.of(found.lastModifiedTime(), found.size(), String.valueOf(found.fileKey()));
    } catch (IOException missing) {
      return "missing";
    }
  }

  public boolean hasOwn() {
    return loaded.own().isPresent();
  }

  /// Presents the certificate in use.
  public X509ExtendedKeyManager keyManager() {
    return key;
  }

  /// Trusts what the authorities in use have signed.
  public X509ExtendedTrustManager trustManager() {
    return trust;
  }

  /// The certificate in use.
  public X509Certificate certificate() {
    return loaded.own().orElseThrow().chain().get(0);
  }

  /// The certificates of the trusted authorities.
  public List<X509Certificate> authorities() {
    return loaded.ca();
  }

  /// When the certificate in use expires.
  public Instant end() {
    return loaded.own().orElseThrow().end();
  }

  /// An object that identifies the files in use. It is replaced when they are reloaded.
  public Object version() {
    return loaded;
  }

  /// Whether a certificate that was accepted when its connection was made would still be accepted.
  /// It may have expired, or its certificate authority may have been replaced.
  public boolean stillTrusts(List<X509Certificate> chain) {
    try {
      TlsMaterial.validate(chain, loaded.ca());
      return true;
    } catch (GeneralSecurityException refused) {
      return false;
    }
  }

  @Override
  public void close() {
    poller.shutdownNow();
  }
}
