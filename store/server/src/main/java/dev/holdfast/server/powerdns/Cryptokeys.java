package dev.holdfast.server.powerdns;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.holdfast.dns.text.RdataText;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Dnskey;
import dev.holdfast.v1.GetSigningRequest;
import dev.holdfast.v1.KeyState;
import dev.holdfast.v1.Signing;
import dev.holdfast.v1.SigningServiceGrpc;
import dev.holdfast.v1.SigningStage;
import dev.holdfast.v1.ZoneKey;
import java.io.IOException;
import java.util.Locale;
import org.xbill.DNS.DNSSEC;

/// The public parts of the keys with which the nodes sign a zone.
final class Cryptokeys {

  private Cryptokeys() {}

  static JsonArray of(Store store, DomainName apex) throws IOException {
    Signing signing =
        store
            .client()
            .ask(
                SigningServiceGrpc.getGetSigningMethod(),
                GetSigningRequest.newBuilder().setZone(apex.toString()).build())
            .getSigning();
    return of(apex, signing);
  }

  static JsonArray of(DomainName apex, Signing signing) {
    JsonArray keys = new JsonArray();
    signing.getKeysList().stream()
        .filter(key -> key.getState() != KeyState.KEY_STATE_OTHER_SIGNER)
        .forEach(key -> keys.add(json(apex, signing, key)));
    return keys;
  }

  private static JsonObject json(DomainName apex, Signing signing, ZoneKey key) {
    Dnskey dnskey = new Dnskey(RdataText.parse(RecordType.DNSKEY, key.getDnskey()));
    boolean onlySigns = key.getState() == KeyState.KEY_STATE_SIGNING_ONLY;
    JsonObject json = new JsonObject();
    json.addProperty("type", "Cryptokey");
    json.addProperty("id", key.getTag());
    json.addProperty("keytype", key.getRole().toLowerCase(Locale.ROOT));
    json.addProperty("active", onlySigns || key.getState() == KeyState.KEY_STATE_ACTIVE);
    json.addProperty("published", !onlySigns);
    json.addProperty("flags", dnskey.isKsk() ? Dnskey.KSK : Dnskey.ZSK);
    json.addProperty("algorithm", DNSSEC.Algorithm.string(key.getAlgorithm()));
    json.addProperty("dnskey", key.getDnskey());
    // Tools hand every DS that they get to the registrar, so they get none before its time.
    String ds = ZoneJson.content(RecordType.DS, dnskey.ds(apex));
    if (ds.equalsIgnoreCase(signing.getDs())
        && signing.getStage() != SigningStage.SIGNING_STAGE_STARTING) {
      JsonArray records = new JsonArray();
      records.add(ds);
      json.add("ds", records);
    }
    return json;
  }
}
