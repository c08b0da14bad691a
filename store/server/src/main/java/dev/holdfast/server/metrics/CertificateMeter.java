package dev.holdfast.server.metrics;

import dev.holdfast.tls.ReloadingTls;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/// Measures the time until the node's certificate expires.
public final class CertificateMeter {

  private CertificateMeter() {}

  public static void bind(ReloadingTls tls, MeterRegistry registry) {
    Gauge.builder(
            "holdfast.certificate.end.timestamp.seconds", tls, it -> it.end().getEpochSecond())
        .description(
            "Time at which the node's certificate expires, in Unix time. A node without"
                + " TLS lacks this metric")
        .register(registry);
  }
}
