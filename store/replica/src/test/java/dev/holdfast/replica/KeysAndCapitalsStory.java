package dev.holdfast.replica;

import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.Principal;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordType;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The steps of format 8 with imported and limited TSIG keys, and with capitals in values.
record KeysAndCapitalsStory(FormatStory story) {

  void run() {
    addKey("dhcp1.eu.example", TsigAlgorithm.HMAC_MD5, 16, Optional.empty());
    addKey("sha1", TsigAlgorithm.HMAC_SHA1, 20, Optional.empty());
    addKey(
        "_acme",
        TsigAlgorithm.HMAC_SHA224,
        28,
        Optional.of(new KeyLimit(List.of(RecordType.TXT), "_acme-challenge")));
    putAlias("\4Shop\7example\0");
    putAlias("\4SHOP\7example\0");
  }

  private void addKey(String id, TsigAlgorithm algorithm, int bytes, Optional<KeyLimit> limit) {
    byte[] secret = new byte[bytes];
    story.submit(
        new Command.AddToken(
            id,
            new Principal("updater"),
            Digest.ofContent(secret),
            Optional.of(algorithm),
            Optional.empty(),
            Optional.empty(),
            Optional.of(TsigSecret.of(secret)),
            limit));
  }

  private void putAlias(String wire) {
    byte[] written = wire.getBytes(StandardCharsets.US_ASCII);
    Rdata target = Rdata.of(DomainName.fromWire(written).toWire()).writtenAs(written);
    story.submit(
        new Command.PutRecordSets(
            List.of(
                new Command.Put(
                    FormatStory.name("capitals"), RecordSet.of(RecordType.CNAME, 60, target))),
            List.of(),
            List.of()));
  }
}
