package dev.holdfast.dns.zonefile;

import dev.holdfast.dns.text.RdataText;
import dev.holdfast.dns.text.SignatureTtls;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Writes zone files in canonical order, with one complete record on each line: name, TTL, class,
/// type and data. A line-by-line comparison of two versions therefore shows exactly what has
/// changed.
///
/// A zone file has no weights, and a server that loads one answers with all its addresses. So a
/// weighted set is written without the addresses of weight 0, and a comment above it lists all
/// addresses with their weights.
public final class ZoneFileWriter {

  /// What the export of a zone that the nodes sign says, in its first line and to the operator.
  public static final String WITHOUT_SIGNATURES =
      "The nodes sign this zone with DNSSEC, and the file has neither keys nor signatures. Resolvers reject a server that answers from it unsigned; 'holdfast zone export-keys' exports the keys.";

  private final DomainName apex;
  private final String apexText;
  private final Appendable out;

  private ZoneFileWriter(DomainName apex, Appendable out) {
    this.apex = apex;
    this.apexText = apex.toString();
    this.out = out;
  }

  /// Writes `zone` so that [ZoneFileReader] reads the same zone back, except for weights.
  public static void write(ZoneFile zone, Appendable out) throws IOException {
    ZoneFileWriter writer = new ZoneFileWriter(zone.apex(), out);
    writer.head(zone.soa(), zone.serial());
    for (Map.Entry<DomainName, RecordSets> endpoint : zone.endpoints().entrySet()) {
      writer.endpoint(endpoint.getKey(), endpoint.getValue());
    }
  }

  /// Writes the current contents of `zone` without copying them first.
  public static void write(Zone zone, Appendable out) throws IOException {
    ZoneFileWriter writer = new ZoneFileWriter(zone.name(), out);
    if (zone.signing().isPresent()) {
      writeWithoutSignatures(out);
    }
    writer.head(zone.soa(), zone.serial().value());
    for (Map.Entry<DomainName, Endpoint> endpoint : zone.endpoints().entrySet()) {
      writer.endpoint(endpoint.getKey(), endpoint.getValue().live().contents());
    }
  }

  /// Writes [#WITHOUT_SIGNATURES] as a comment.
  public static void writeWithoutSignatures(Appendable out) throws IOException {
    out.append("; ").append(WITHOUT_SIGNATURES).append('\n');
  }

  private void head(Soa soa, long serial) throws IOException {
    out.append("$ORIGIN ").append(apexText).append('\n');
    out.append(
        """
        @ %d IN SOA %s %s (
            %d ; serial
            %d ; refresh
            %d ; retry
            %d ; expire
            %d ) ; minimum
        """
            .formatted(
                soa.ttlSeconds(),
                soa.primary(),
                soa.mailbox(),
                serial,
                soa.refreshSeconds(),
                soa.retrySeconds(),
                soa.expireSeconds(),
                soa.minimumSeconds()));
  }

  private void endpoint(DomainName owner, RecordSets contents) throws IOException {
    String name = relative(owner);
    for (RecordSet set : contents) {
      String type = " IN " + TypeText.print(set.type()) + " ";
      SignatureTtls signatures = SignatureTtls.of(set);
      if (set.isWeighted()) {
        weights(set);
      }
      if (set.hasVariants()) {
        out.append("; variants are not kept in zone files; this is the default rule\n");
      }
      for (Rdata rdata : set.flattened().rdata()) {
        out.append(name).append(' ').append(String.valueOf(signatures.of(rdata))).append(type);
        out.append(RdataText.print(set.type(), rdata)).append('\n');
      }
    }
  }

  private void weights(RecordSet set) throws IOException {
    List<Rdata> written = set.flattened().rdata();
    out.append("; weights are not kept in zone files:");
    for (int i = 0; i < set.rdata().size(); i++) {
      out.append(i == 0 ? " " : ", ")
          .append(RdataText.print(set.type(), set.rdata().get(i)))
          .append(" ")
          .append(String.valueOf(set.weights().get(i)))
          .append(written.contains(set.rdata().get(i)) ? "" : " (left out)");
    }
    out.append('\n');
  }

  private String relative(DomainName owner) {
    if (owner.equals(apex)) {
      return "@";
    }
    String text = owner.toString();
    int suffix = apex.isRoot() ? 1 : apexText.length() + 1;
    return text.substring(0, text.length() - suffix);
  }
}
