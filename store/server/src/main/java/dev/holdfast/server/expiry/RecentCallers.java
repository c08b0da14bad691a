package dev.holdfast.server.expiry;

import dev.holdfast.server.call.Authentication;
import dev.holdfast.v1.ExpiryKind;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The certificates with which callers have identified themselves at this node, in limited memory.
public final class RecentCallers implements Authentication.CertificateLog {
  static final int CERTIFICATES = 1_000;

  /// A caller that gets a new certificate for every job must not push out the others.
  static final int CERTIFICATES_OF_CALLER = 4;

  private static final Comparator<CertificateUse> LONGEST_UNUSED =
      Comparator.comparing(CertificateUse::last);
  private static final Comparator<CertificateUse> SHORT_LIVED_FIRST =
      Comparator.comparing((CertificateUse use) -> !use.validity().isShort())
          .thenComparing(LONGEST_UNUSED);

  private record Key(String caller, Validity validity) {}

  private final Map<Key, CertificateUse> uses = new ConcurrentHashMap<>();

  /// Notes a call. Of the calls with one certificate, only one in each second takes a lock.
  @Override
  public void add(String caller, X509Certificate certificate, Instant now) {
    add(caller, Validity.of(certificate), now);
  }

  void add(String caller, Validity validity, Instant now) {
    Key key = new Key(caller, validity);
    CertificateUse known = uses.get(key);
    if (known == null || known.last().getEpochSecond() < now.getEpochSecond()) {
      store(key, now);
    }
  }

  private synchronized void store(Key key, Instant now) {
    if (!uses.containsKey(key)) {
      List<CertificateUse> own =
          uses.values().stream().filter(use -> use.name().equals(key.caller())).toList();
      if (own.size() >= CERTIFICATES_OF_CALLER) {
        remove(Collections.min(own, LONGEST_UNUSED));
      } else if (uses.size() >= CERTIFICATES) {
        remove(Collections.min(uses.values(), SHORT_LIVED_FIRST));
      }
    }
    uses.merge(
        key,
        new CertificateUse(ExpiryKind.EXPIRY_KIND_CALLER, key.caller(), key.validity(), now, now),
        CertificateUse::with);
  }

  private void remove(CertificateUse use) {
    uses.remove(new Key(use.name(), use.validity()));
  }

  List<CertificateUse> all() {
    return List.copyOf(uses.values());
  }
}
