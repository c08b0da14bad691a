package dev.holdfast.dns.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.dns.Seed;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordType;
import java.util.HexFormat;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Text becomes the exact octets of the rdata and is printed as text that reads back as equal. No
/// part of it is ignored.
class RdataTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A      | 192.0.2.1
          AAAA   | 2001:db8::1
          AAAA   | ::
          AAAA   | ::ffff:c000:201
          NS     | ns1.example.
          CNAME  | target.example.
          PTR    | host.example.
          DNAME  | other.example.
          MX     | 10 mail.example.
          SRV    | 1 2 443 host.example.
          TXT    | "v=DKIM1; k=rsa; p=abc" "second \\"quoted\\" \\\\ string"
          TXT    | ""
          CAA    | 0 issue "ca.example"
          HTTPS  | 1 . alpn=h2,h3 port=8443 ipv4hint=192.0.2.1
          HTTPS  | 0 target.example.
          SVCB   | 1 target.example. mandatory=port port=53
          NAPTR  | 100 10 "u" "E2U+sip" "!^.*$!sip:info@example.com!" .
          SSHFP  | 4 2 123456789abcdef67890123456789abcdef67890123456789abcdef123456789
          TLSA   | 3 1 1 d2abde240d7cd3ee6b4b28c54df034b97983a1d16e8a410e4561cb106618e971
          LOC    | 42 21 54.000 N 71 6 18.000 W -24.00m 30.00m 10000.00m 10.00m
          DS     | 60485 5 1 2bb183af5f22588179a53b0a98631fad1a292118
          URI    | 10 1 "ftp://ftp1.example.com/public"
          """)
  void aValueReadsBackAsTheSameOctets(String mnemonic, String text) {
    RecordType type = TypeText.parse(mnemonic);

    Rdata rdata = RdataText.parse(type, text);
    String printed = RdataText.print(type, rdata);

    assertThat(printed).doesNotStartWith("\\#");
    assertThat(RdataText.parse(type, printed)).isEqualTo(rdata);
    assertThat(RdataText.ofWire(type, rdata.toBytes())).isEqualTo(rdata);
  }

  @ParameterizedTest
  @CsvSource({"A, 0102", "MX, 000a", "NS, 034e5331074558414d504c4500", "TXT, 05", "AXFR, 00"})
  void octetsAreReadLikeTheirGenericForm(String mnemonic, String hex) {
    RecordType type = mnemonic.equals("AXFR") ? RecordType.of(252) : TypeText.parse(mnemonic);
    String generic = "\\# %d %s".formatted(hex.length() / 2, hex);

    assertThat(result(() -> RdataText.ofWire(type, HexFormat.of().parseHex(hex))))
        .isEqualTo(result(() -> RdataText.parse(type, generic)));
  }

  /// The rdata, or why it is invalid.
  private static String result(Supplier<Rdata> reading) {
    try {
      return reading.get().toString();
    } catch (InvalidRecordException invalid) {
      return invalid.getMessage();
    }
  }

  @Test
  void anIpv6AddressIsWrittenShort() {
    Rdata rdata = RdataText.parse(RecordType.AAAA, "2001:0DB8:0:0:0:0:0:1");

    assertThat(RdataText.print(RecordType.AAAA, rdata)).isEqualTo("2001:db8::1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NS", "CNAME", "PTR", "DNAME"})
  void namesThatDifferInCaseAloneAreTheSameValue(String mnemonic) {
    RecordType type = RecordType.of(mnemonic);

    assertThat(RdataText.parse(type, "Host.EXAMPLE."))
        .isEqualTo(RdataText.parse(type, "host.example."))
        .isEqualTo(Rdata.of(DomainName.of("host.example.").toWire()));
  }

  @Test
  void lowerCasesNamesAfterNumbers() {
    assertThat(RdataText.parse(RecordType.MX, "10 Mail.Example."))
        .isEqualTo(RdataText.parse(RecordType.MX, "10 mail.example."));
    assertThat(RdataText.parse(RecordType.SRV, "1 2 3 Host.Example."))
        .isEqualTo(RdataText.parse(RecordType.SRV, "1 2 3 host.example."));
  }

  @Test
  void keepsTheCaseOfNamesThatSignaturesCoverAsWritten() {
    for (String value :
        new String[] {
          "HTTPS 1 Host.Example. alpn=h2",
          "SVCB 0 Host.Example.",
          "IPSECKEY 10 3 2 Gateway.Example. AQID",
          "HIP 2 0001 AQID Server.Example.",
          "NSEC Next.Example. A"
        }) {
      String[] words = value.split(" ", 2);
      RecordType type = TypeText.parse(words[0]);
      assertThat(RdataText.print(type, RdataText.parse(type, words[1]))).isEqualTo(words[1]);
    }
  }

  @Test
  void keepsTheCaseOfText() {
    assertThat(RdataText.print(RecordType.TXT, RdataText.parse(RecordType.TXT, "\"Hello\"")))
        .isEqualTo("\"Hello\"");
  }

  @Test
  void namesWithoutFinalDotEndInTheOrigin() {
    DomainName origin = DomainName.of("example.com.");

    assertThat(RdataText.parse(RecordType.CNAME, "www", origin))
        .isEqualTo(RdataText.parse(RecordType.CNAME, "www.example.com."));
    assertThat(RdataText.parse(RecordType.CNAME, "@", origin))
        .isEqualTo(RdataText.parse(RecordType.CNAME, "example.com."));
    assertThat(RdataText.parse(RecordType.CNAME, "www.example.com"))
        .isEqualTo(RdataText.parse(RecordType.CNAME, "www.example.com."));
  }

  @Test
  void readsTheGenericFormOfAnyType() {
    RecordType unknown = RecordType.of("TYPE65280");

    Rdata rdata = RdataText.parse(unknown, "\\# 3 C0FFEE");

    assertThat(rdata.toBytes()).isEqualTo(HexFormat.of().parseHex("c0ffee"));
    assertThat(RdataText.print(unknown, rdata)).isEqualTo("\\# 3 c0ffee");
    assertThat(RdataText.print(unknown, RdataText.parse(unknown, "\\# 0"))).isEqualTo("\\# 0");
    assertThat(RdataText.parse(RecordType.A, "\\# 4 c0000201"))
        .isEqualTo(RdataText.parse(RecordType.A, "192.0.2.1"));
  }

  @Test
  void unicodeInQuotesIsKeptOctetForOctet() {
    Rdata rdata = RdataText.parse(RecordType.TXT, "\"Zürich 🏔\"");

    byte[] expected = "Zürich 🏔".getBytes(java.nio.charset.StandardCharsets.UTF_8);
    assertThat(rdata.length()).isEqualTo(expected.length + 1);
    assertThat(java.util.Arrays.copyOfRange(rdata.toBytes(), 1, rdata.length()))
        .isEqualTo(expected);
    assertThat(RdataText.parse(RecordType.TXT, RdataText.print(RecordType.TXT, rdata)))
        .isEqualTo(rdata);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          A     | 192.0.2.256           | '192.0.2.256' is not an IPv4 address; write four numbers
          A     | 2001:db8::1           | '2001:db8::1' is an IPv6 address; AAAA records have those
          A     | 192.0.2.1 192.0.2.2   | '192.0.2.2' is not expected
          A     | ``                    | the value is missing
          A     | \\# 3 c00002           | not valid for the type: the octets end too early
          A     | \\# 4 c00002           | announces 4 octets and has 6
          AAAA  | 192.0.2.1             | '192.0.2.1' is an IPv4 address; A records have those
          AAAA  | 2001:db8:::1          | '2001:db8:::1' is not an IPv6 address
          MX    | mail.example.         | preference 'mail.example.' is not a number in 0..65535
          MX    | 10                    | the mail server is missing
          MX    | 70000 mail.example.   | preference '70000' is not a number in 0..65535
          MX    | -1 mail.example.      | preference '-1' is not a number in 0..65535
          MX    | 10 a..example.        | name 'a..example.': it has an empty label, number 2
          SRV   | 1 2 x host.example.   | port 'x' is not a number in 0..65535
          TXT   | v=DKIM1; k=rsa        | what follows ';' would be taken for a comment
          TXT   | "open                 | a quote is opened and not closed
          TXT   | "a\\300b"              | the escape '\\300' is not three digits in 000..255
          TXT   | "a\\19b"               | the escape '\\19' is not three digits in 000..255
          TXT   | ``                    | the value is missing
          CNAME | ( a.example.          | its parentheses do not match
          CNAME | a..example.           | empty label
          CNAME | straße.example.       | if it is a name, write 'xn--strae-oqa.example.'
          CNAME | a\\256.example.       | the escape '\\256' is not three digits in 000..255
          CNAME | a\\                  | a backslash stands at the end
          CNAME | bücher.example.       | write 'xn--bcher-kva.example.'
          CAA   | 0 issue               | the value is missing
          CAA   | 0 is-sue ca.example   | tag 'is-sue' is not made of letters and digits
          DS    | 1 8 2 abcd            | the digest has 2 octets; one of type 2 has 32
          DS    | 1 8 2 abc             | the digest has an odd number of hexadecimal digits, 3
          DS    | 1 NOSUCH 2 ab         | algorithm 'NOSUCH' is not a number in 0..255
          SSHFP | 1 1 xyz               | the fingerprint 'xyz' is not hexadecimal
          TLSA  | 3 1 1                 | the data is missing
          TLSA  | 3 1 1 0               | the data has an odd number of hexadecimal digits, 1
          DNSKEY | 257 3 13 0           | the public key '0' is not Base64
          DNSKEY | 257 3 13 A?          | the public key 'A?' is not Base64
          RRSIG | A 8 2 60 20301331000000 1 1 e. AAAA | expiration '20301331000000' is not a time
          CSYNC | 1 3 A NOSUCH          | record type 'NOSUCH' is unknown
          EUI48 | 00-00-5e-00-53        | identifier '00-00-5e-00-53' is not like 00-00-5e-00-53-2a
          APL   | 192.0.2.0/24          | range '192.0.2.0/24' is not like 1:192.0.2.0/24
          APL   | 1:192.0.2.0/33        | prefix length '33' is not a number in 0..32
          LOC   | 91 N 5 E 0            | latitude '91' is not a number in 0..90
          LOC   | 52 5 E 0              | latitude ends in 'E'; write N or S there
          LOC   | 52 N 5 E              | the altitude is missing
          AMTRELAY | 10 0 0 a.example.  | relay 'a.example.' has type 0, which is none; write '.'
          HTTPS | 1 . port=abc          | parameter port: value 'abc' is not a number in 0..65535
          HTTPS | 1 . mandatory=port    | mandatory names port, which is missing
          HTTPS | 1 . port=1 port=2     | parameter 'port' is there twice
          HTTPS | 1 . alpn=h2,,h3       | parameter alpn: an item of the list is empty
          HTTPS | 1 . no-default-alpn   | no-default-alpn leaves no protocol; add alpn=...
          HTTPS | 1 . ipv4hint          | parameter ipv4hint: '' is not an IPv4 address
          HTTPS | 1 . prot=1            | parameter 'prot' is unknown; write its number as key123
          A     | \\# four c0000201       | the number of octets
          A     | \\# 4 c000020g         | not hexadecimal
          HTTPS | 1 . ech=AB%D          | parameter ech: the value 'AB%D' is not Base64
          TYPE65280 | c0ffee            | write \\# <octets> <hex>
          ANY   | 192.0.2.1             | type ANY is for queries
          """)
  void reportsWhyAValueIsInvalid(String mnemonic, String text, String reason) {
    RecordType type = TypeText.parse(mnemonic);

    assertThatThrownBy(() -> RdataText.parse(type, text))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageStartingWith(mnemonic + " value '" + text)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("<none>");
  }

  @Test
  void reportsTheLengthOfANameThatIsTooLong() {
    String label = "a".repeat(64) + ".example.";
    String name = "%s.".formatted("a".repeat(60)).repeat(4) + "example.com.";

    assertThatThrownBy(() -> RdataText.parse(RecordType.CNAME, label))
        .hasMessageEndingWith("label 1 has 64 octets; the limit is 63");
    assertThatThrownBy(() -> RdataText.parse(RecordType.MX, "10 " + name))
        .hasMessageEndingWith("a name has 257 octets; the limit is 255");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TXT", "SPF", "RESINFO"})
  void textOfMoreThan255OctetsIsCutIntoStrings(String mnemonic) {
    RecordType type = TypeText.parse(mnemonic);
    String first = "x".repeat(254) + ";";
    String second = "\\\"" + "y".repeat(254);

    Rdata rdata = RdataText.parse(type, "\"" + first + second + "z\" \"end\"");

    assertThat(rdata)
        .isEqualTo(RdataText.parse(type, "\"%s\" \"%s\" \"z\" \"end\"".formatted(first, second)));
    assertThat(rdata.length()).isEqualTo(256 + 256 + 2 + 4);
  }

  @Test
  void refusesAStringOfMoreThan255OctetsInHinfo() {
    assertThatThrownBy(
            () -> RdataText.parse(TypeText.parse("HINFO"), "\"%s\" x".formatted("x".repeat(256))))
        .hasMessageEndingWith("the CPU has 256 octets; the limit is 255");
  }

  @Test
  void readsQuotedWordsLikeUnquotedOnes() {
    assertThat(RdataText.parse(RecordType.MX, "\"10\" \"mail.example.\""))
        .isEqualTo(RdataText.parse(RecordType.MX, "10 mail.example."));
  }

  @Test
  void namesOfNewerTypesKeepTheirCase() {
    RecordType type = TypeText.parse("LP");

    assertThat(RdataText.print(type, RdataText.parse(type, "10 A\\066c\\.D", DomainName.of("e."))))
        .isEqualTo("10 ABc\\.D.e.");
  }

  @Test
  void refusesAValueOfSeveralLines() {
    assertThatThrownBy(() -> RdataText.parse(RecordType.A, "192.0.2.1\n192.0.2.2"))
        .isInstanceOf(InvalidRecordException.class)
        .hasMessageContaining("more than one line");
  }

  @Test
  void readsTypesAsMnemonicsOrNumbers() {
    assertThat(TypeText.parse("https")).isEqualTo(RecordType.HTTPS);
    assertThat(TypeText.parse("TYPE1")).isEqualTo(RecordType.A);
    assertThat(TypeText.print(TypeText.parse("type29"))).isEqualTo("LOC");
    assertThat(TypeText.print(new RecordType(65280))).isEqualTo("TYPE65280");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "NOSUCH", "1", "TYPE0", "TYPE65536", "TYPE99999999999", "A A"})
  void refusesInvalidTypes(String text) {
    assertThatThrownBy(() -> TypeText.parse(text)).isInstanceOf(InvalidRecordException.class);
  }

  /// Rdata may come from a transfer or another program, so any octets of any type need a text.
  @Test
  void printsAnyOctetsAsTextThatReadsBack() {
    long seed = Seed.draw();
    Random random = new Random(seed);
    for (int round = 0; round < 20_000; round++) {
      RecordType type = new RecordType(1 + random.nextInt(round % 4 == 0 ? 0xfeff : 70));
      byte[] octets = new byte[random.nextInt(40)];
      random.nextBytes(octets);
      if (octets.length > 1) {
        octets[0] = (byte) random.nextInt(octets.length);
      }
      Rdata rdata = Rdata.of(octets);

      String text = RdataText.print(type, rdata);

      assertThat(text).as("-Dholdfast.seed=%d, round %d, %s", seed, round, type).isNotBlank();
      if (!text.startsWith("\\#")) {
        assertThat(RdataText.parse(type, text))
            .as("-Dholdfast.seed=%d, %s", seed, text)
            .isEqualTo(rdata);
      }
    }
  }
}
