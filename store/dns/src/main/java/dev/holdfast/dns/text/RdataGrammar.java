package dev.holdfast.dns.text;

import static dev.holdfast.dns.text.NameField.asWritten;
import static dev.holdfast.dns.text.NameField.folded;
import static dev.holdfast.dns.text.NumberField.u16;
import static dev.holdfast.dns.text.NumberField.u32;
import static dev.holdfast.dns.text.NumberField.u8;

import dev.holdfast.dns.text.BinaryFields.Base64Rest;
import dev.holdfast.dns.text.BinaryFields.Digest;
import dev.holdfast.dns.text.BinaryFields.Hex;
import dev.holdfast.dns.text.BinaryFields.Salt;
import dev.holdfast.dns.text.StringFields.One;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The fields of each record type that has a text form of its own, in the order of that form.
record RdataGrammar(List<RdataField> fields) {

  private static final Map<Integer, RdataGrammar> GRAMMARS = new HashMap<>();

  private static final RdataField ALGORITHM = new NumberField("algorithm", 1, Mnemonics.ALGORITHMS);
  private static final RdataField HASH = new NumberField("hash algorithm", 1, Mnemonics.HASHES);

  private static final RdataField[] TEXT = {new StringFields.Many()};

  private static final RdataField[] DELEGATION_SIGNER = {
    u16("key tag"),
    ALGORITHM,
    new NumberField("digest type", 1, Mnemonics.DIGESTS),
    new Digest("digest", 3, Map.of(1, 20, 2, 32, 4, 48))
  };

  private static final RdataField[] CERTIFICATE_ASSOCIATION = {
    u8("usage"), u8("selector"), u8("matching type"), new Hex("data")
  };

  private static final RdataField[] SERVICE_BINDING = {
    u16("priority"), asWritten("target"), new ServiceParameters()
  };

  private static final RdataField[] SIGNATURE = {
    new TypeFields.One("type covered"),
    ALGORITHM,
    u8("labels"),
    new TimeFields.Period("original TTL"),
    new TimeFields.Moment("expiration"),
    new TimeFields.Moment("inception"),
    u16("key tag"),
    folded("signer"),
    new Base64Rest("signature", false)
  };

  static {
    addAddressesAndNames();
    addServices();
    addSecurity();
    addIdentifiers();
    addHistoric();
  }

  private static void addAddressesAndNames() {
    add(1, new AddressText.Field(4));
    add(28, new AddressText.Field(16));
    add(2, folded("name server"));
    add(5, folded("target"));
    add(12, folded("target"));
    add(39, folded("target"));
    add(
        6,
        folded("primary name server"),
        folded("mailbox"),
        u32("serial"),
        new TimeFields.Period("refresh"),
        new TimeFields.Period("retry"),
        new TimeFields.Period("expire"),
        new TimeFields.Period("minimum"));
    add(13, new One("CPU"), new StringFields.EmptyIfMissing("operating system"));
    add(15, u16("preference"), folded("mail server"));
    add(17, folded("mailbox"), folded("name of the text"));
    add(29, new LocationField());
    add(42, new AddressPrefixes());
    for (int type : new int[] {16, 56, 99, 258, 261, 262, 263}) {
      add(type, TEXT);
    }
  }

  private static void addServices() {
    add(18, u16("subtype"), folded("server"));
    add(33, u16("priority"), u16("weight"), u16("port"), folded("target"));
    add(
        35,
        u16("order"),
        u16("preference"),
        new One("flags"),
        new One("service"),
        new One("regular expression"),
        folded("replacement"));
    add(36, u16("preference"), folded("exchanger"));
    add(64, SERVICE_BINDING);
    add(65, SERVICE_BINDING);
    add(
        66,
        new TypeFields.One("type"),
        new NumberField("scheme", 1, Mnemonics.SYNC_SCHEMES),
        u16("port"),
        asWritten("target"));
    add(256, u16("priority"), u16("weight"), new StringFields.Rest("target"));
    add(
        260,
        u8("precedence"),
        new GatewayFields.RelayType(),
        new GatewayFields.Gateway(asWritten("relay")));
  }

  private static void addSecurity() {
    for (int type : new int[] {43, 59, 32768, 32769}) {
      add(type, DELEGATION_SIGNER);
    }
    for (int type : new int[] {48, 60}) {
      add(
          type,
          new KeyFields.Flags(),
          new NumberField("protocol", 1, Mnemonics.KEY_PROTOCOLS),
          ALGORITHM,
          new KeyFields.PublicKey());
    }
    add(
        37,
        new NumberField("certificate type", 2, Mnemonics.CERTIFICATES),
        u16("key tag"),
        ALGORITHM,
        new Base64Rest("certificate", false));
    add(
        44,
        u8("algorithm"),
        u8("fingerprint type"),
        new Digest("fingerprint", 1, Map.of(1, 20, 2, 32)));
    add(
        45,
        u8("precedence"),
        new GatewayFields.Type(),
        u8("algorithm"),
        new GatewayFields.Gateway(asWritten("gateway")),
        new Base64Rest("public key", true));
    add(46, SIGNATURE);
    add(47, asWritten("next name"), new TypeFields.Bitmap(false));
    add(49, new Base64Rest("identifier", false));
    add(
        50,
        HASH,
        u8("flags"),
        u16("iterations"),
        new Salt("salt"),
        new KeyFields.NextHash(),
        new TypeFields.Bitmap(true));
    add(51, HASH, u8("flags"), u16("iterations"), new Salt("salt"));
    add(52, CERTIFICATE_ASSOCIATION);
    add(53, CERTIFICATE_ASSOCIATION);
    add(61, new Base64Rest("public key", false));
    add(62, u32("serial"), u16("flags"), new TypeFields.Bitmap(true));
    add(
        63,
        u32("serial"),
        u8("scheme"),
        u8("hash algorithm"),
        new Digest("digest", 5, Map.of(1, 48, 2, 64)));
    add(257, u8("flags"), new StringFields.Tag("tag"), new StringFields.Rest("value"));
  }

  private static void addIdentifiers() {
    add(55, new HostIdentity());
    add(67, new Base64Rest("host identity tag", false));
    add(68, new Base64Rest("identifier", false));
    add(104, u16("preference"), GroupsField.half("node identifier"));
    add(105, u16("preference"), new AddressText.Field(4));
    add(106, u16("preference"), GroupsField.half("locator"));
    add(107, u16("preference"), asWritten("name of the locators"));
    add(108, GroupsField.eui(6, "00-00-5e-00-53-2a"));
    add(109, GroupsField.eui(8, "00-00-5e-ef-10-00-00-2a"));
    add(264, new NumberField.Large("number"));
  }

  private static void addHistoric() {
    for (int type : new int[] {3, 4, 7, 8, 9, 23}) {
      add(type, folded("name"));
    }
    add(11, new AddressText.Field(4), new WellKnownServices());
    add(14, folded("mailbox of the owner"), folded("mailbox for errors"));
    add(19, new HistoricFields.X25());
    add(20, new One("address"), new StringFields.Optional("subaddress"));
    add(21, u16("preference"), folded("host"));
    add(22, new HistoricFields.Nsap());
    add(24, SIGNATURE);
    for (int type : new int[] {25, 57}) {
      add(
          type,
          new KeyFields.Flags(),
          new NumberField("protocol", 1, Mnemonics.KEY_PROTOCOLS),
          ALGORITHM,
          new Base64Rest("public key", true));
    }
    add(26, u16("preference"), folded("name"), folded("X.400 name"));
    add(27, new One("longitude"), new One("latitude"), new One("altitude"));
    add(30, folded("next name"), new TypeFields.OldBitmap());
    add(31, new Hex("identifier"));
    add(32, new Hex("locator"));
    add(34, new HistoricFields.Atma());
    add(38, new HistoricFields.A6());
    add(40, u8("coding"), u8("subcoding"), u8("class"), new Base64Rest("data", true));
    add(58, asWritten("previous name"), asWritten("next name"));
    add(
        259,
        u32("enterprise"),
        u32("type"),
        u8("location"),
        new One("media type"),
        new HistoricFields.DoaData());
  }

  private static void add(int type, RdataField... fields) {
    GRAMMARS.put(type, new RdataGrammar(List.of(fields)));
  }

  /// The codes of all types that have a grammar, in ascending order.
  static List<Integer> codes() {
    return GRAMMARS.keySet().stream().sorted().toList();
  }

  static Optional<RdataGrammar> of(int type) {
    return Optional.ofNullable(GRAMMARS.get(type));
  }

  /// The rdata written in `text`, whose names without final dot end in `origin`.
  Rdata parse(String text, DomainName origin) {
    return parse(ValueWords.of(text, origin));
  }

  List<String> relativeNames(String text) {
    ValueWords words = ValueWords.of(text, DomainName.ROOT);
    parse(words);
    return words.relativeNames();
  }

  private Rdata parse(ValueWords words) {
    WireWriter out = new WireWriter();
    for (RdataField field : fields) {
      field.parse(words, out);
    }
    words.end();
    return out.toRdata();
  }

  /// Reads all octets of `in` and returns their text.
  String print(WireReader in) {
    StringBuilder text = new StringBuilder();
    for (RdataField field : fields) {
      field.print(in, text);
    }
    in.end();
    return text.isEmpty() ? "" : text.substring(1);
  }

  /// Words that zone files may have instead of numbers.
  private static final class Mnemonics {

    /// DNSSEC algorithms (RFC 4034, appendix A.1, and its successors).
    static final Map<String, Integer> ALGORITHMS =
        Map.ofEntries(
            Map.entry("RSAMD5", 1),
            Map.entry("DH", 2),
            Map.entry("DSA", 3),
            Map.entry("RSASHA1", 5),
            Map.entry("NSEC3DSA", 6),
            Map.entry("DSA-NSEC3-SHA1", 6),
            Map.entry("NSEC3RSASHA1", 7),
            Map.entry("RSA-NSEC3-SHA1", 7),
            Map.entry("RSASHA1-NSEC3-SHA1", 7),
            Map.entry("RSASHA256", 8),
            Map.entry("RSASHA512", 10),
            Map.entry("ECCGOST", 12),
            Map.entry("ECC-GOST", 12),
            Map.entry("ECDSA256", 13),
            Map.entry("ECDSAP256SHA256", 13),
            Map.entry("ECDSA384", 14),
            Map.entry("ECDSAP384SHA384", 14),
            Map.entry("ED25519", 15),
            Map.entry("ED448", 16),
            Map.entry("INDIRECT", 252),
            Map.entry("PRIVATEDNS", 253),
            Map.entry("PRIVATEOID", 254));

    /// Types of certificates (RFC 4398, section 2.1).
    static final Map<String, Integer> CERTIFICATES =
        Map.of(
            "PKIX", 1, "SPKI", 2, "PGP", 3, "IPKIX", 4, "ISPKI", 5, "IPGP", 6, "ACPKIX", 7,
            "IACPKIX", 8, "URI", 253, "OID", 254);

    /// Digests of DS.
    static final Map<String, Integer> DIGESTS =
        Map.of(
            "SHA-1", 1, "SHA1", 1, "SHA-256", 2, "SHA256", 2, "GOST", 3, "SHA-384", 4, "SHA384", 4);

    /// Hashes of NSEC3.
    static final Map<String, Integer> HASHES = Map.of("SHA-1", 1, "SHA1", 1);

    /// Protocols of keys (RFC 2535, section 3.1.3).
    static final Map<String, Integer> KEY_PROTOCOLS =
        Map.of("NONE", 0, "TLS", 1, "EMAIL", 2, "DNSSEC", 3, "IPSEC", 4, "ALL", 255, "ANY", 255);

    /// Schemes of DSYNC (RFC 9859).
    static final Map<String, Integer> SYNC_SCHEMES = Map.of("NOTIFY", 1);

    private Mnemonics() {}
  }
}
