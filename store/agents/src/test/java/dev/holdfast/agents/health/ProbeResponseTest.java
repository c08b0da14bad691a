package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the responses of this test, `~` stands for the end of a line.
class ProbeResponseTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~grün",
        "content-length: 5~~grün and more",
        "Transfer-Encoding: chunked~Content-Length: 1~~2;a=b~gr~3~ün~0~X-Trailer: 1~~"
      })
  void findsTheEndOfTheBodyAndATextAcrossChunks(String rest) throws IOException {
    assertThat(response(rest).wholeBody()).isEqualTo("grün");
    assertThatCode(() -> response(rest).requireText("rü")).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({
    "Content-Length: 9~~12, the connection was closed before the end of the body",
    "Transfer-Encoding: chunked~~2~12~, the connection was closed before the end of the body",
    "Transfer-Encoding: chunked~~2~12~~, a chunk of the body lacks its size",
    "Transfer-Encoding: chunked~~-1~12~0~~, a chunk of the body lacks its size",
    "Transfer-Encoding: chunked~~1~12~0~~, a chunk of the body is longer than it says"
  })
  void refusesABodyThatIsNotWhole(String rest, String reason) {
    assertThatThrownBy(() -> response(rest).wholeBody()).hasMessage(reason);
  }

  @Test
  void looksForTheTextOnlyInTheFirst64KiBOfTheBody() {
    String filler = "x".repeat(65_534);

    assertThatThrownBy(() -> response("X-State: ok~~").requireText("ok"))
        .hasMessage("the body lacks 'ok'");
    assertThatCode(() -> unfinished("~" + filler + "ok").requireText("ok"))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> unfinished("~" + filler + "xok").requireText("ok"))
        .hasMessage("the first 65536 bytes of the body lack 'ok'");
  }

  /// Release 0.5.0 accepts each of these responses, and all have the body `ok`.
  static Stream<String> oddResponses() {
    String chunked = "HTTP/1.1 200 OK~Transfer-Encoding: chunked~~";
    return Stream.of(
        "HTTP/1.1 200 OK\nContent-Length: 2\n\nok",
        "HTTP/1.1 200~~ok",
        "HTTP/1.1 200 ~~ok",
        "HTTP/1.1 200 OK\r~ ~ok",
        "HTTP/1.1 299 Très bien\0~~ok",
        "HTTP/1.0 200 OK~Server: old~~ok",
        "HTTP/1.1 100 Continue~~HTTP/1.1 103~Link: </a>~odd~Content-Length: 1~~HTTP/1.1 200 OK~~ok",
        "HTTP/1.1 102 Processing~~".repeat(10) + "HTTP/1.1 200 OK~~ok",
        "HTTP/1.1 200 OK~no colon~nocolon~: no name~Größe: 1~A B: c~~ok",
        "HTTP/1.1 200 OK~ leading: space~A: folded~\tline~B:~C: \0\u001c\r.~Tab:\u000bx~~ok",
        "HTTP/1.1 200 OK~Set-Cookie: a~Set-Cookie: b~CONTENT-LENGTH:002 ~~ok, and more",
        "HTTP/1.1 200 OK~Content-Length: 2~Content-Length: 2~~ok",
        "HTTP/1.1 200 OK~Content-Length: 1~Content-Length: 2~~ok",
        "HTTP/1.1 200 OK~Content-Length: 2~ 0~~ok",
        "HTTP/1.1 200 OK~Content-Length: 2, 2~~ok",
        "HTTP/1.1 200 OK~Content-Length: -1~Content-Length: many~Content-Length:~~ok",
        "HTTP/1.1 200 OK~Content-Length : 1~~ok",
        "HTTP/1.1 200 OK~Transfer-Encoding: identity~~ok",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked, identity~~ok",
        "HTTP/1.1 200 OK~Content-Length: 1~Transfer-Encoding: Chunked~~2~ok~0~~",
        "HTTP/1.1 200 OK~Transfer-Encoding: chunked~Transfer-Encoding: chunked~~2~ok~0~~",
        "HTTP/1.0 200 OK~Content-Length: 1~Transfer-Encoding: identity, chunked~~2~ok~0~~",
        chunked + "1\no\n1\nk\n0\n\n",
        chunked + "02  ~ok ~000~~",
        chunked + "2 ; a=\"b;;(~ok~0;last~~",
        chunked + "2~ok~0~no trailer",
        chunked + "2~ok~0",
        "HTTP/1.1 200 OK~" + ("X: " + "x".repeat(8_188) + "~").repeat(100) + "~ok");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("oddResponses")
  void acceptsWhatAnEarlierReleaseHasAccepted(String text) throws IOException {
    ProbeResponse response = ProbeResponse.read(stream(text));

    response.requireStatus(List.of());
    response.requireText("ok");
    assertThat(ProbeResponse.read(stream(text)).wholeBody()).isEqualTo("ok");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 9~~ok",
        "Transfer-Encoding: chunked~~FFFFFFFFFF~ok",
        "Transfer-Encoding: chunked~~2~ok, and no end of the chunk"
      })
  void findsTheTextBeforeAFaultInTheBody(String rest) {
    assertThatCode(() -> unfinished(rest).requireText("ok")).doesNotThrowAnyException();
  }

  @Test
  void needsOnlyTheStatusLineWithoutAnExpectedText() throws IOException {
    unfinished("").requireStatus(List.of());
    unfinished("X: " + "x".repeat(2 * ResponseDecoder.MAX_HEADER_BYTES)).requireStatus(List.of());
    ProbeResponse.read(stream("HTTP/1.0 200 OK")).requireStatus(List.of());
  }

  @Test
  void readsHeadersUpToTheirLimitHoweverTheyAreDivided() throws IOException {
    String policy = "Content-Security-Policy: " + "x".repeat(1_000_000) + "~";
    String cookies = "Set-Cookie: a=b~".repeat(1_000);

    assertThat(response(policy + cookies + "Content-Length: 2~~ok.").wholeBody()).isEqualTo("ok");
    assertThatThrownBy(() -> unfinished(policy + cookies.repeat(4)).wholeBody())
        .hasMessage("the headers of the response are longer than 1048576 bytes");
  }

  @ParameterizedTest
  @CsvSource({
    "'', the answer is not HTTP",
    "SSH-2.0-OpenSSH~, the answer is not HTTP",
    "HTTP/1.1 OK~~, the answer is not HTTP",
    "HTTP/1.1 103 Early Hints~~, the answer is not HTTP",
    "HTTP/1.1 101 Switching Protocols~~HTTP/1.1 200 OK~~, status 101 Switching Protocols",
    "HTTP/1.1 503~~ok, status 503",
    "HTTP/1.1 204 No Content~~ok, the body lacks 'ok'",
    "HTTP/1.1 200 OK~Content-Length: 1~~ok, the body lacks 'ok'"
  })
  void saysWhyAResponseFails(String text, String reason) {
    assertThatThrownBy(
            () -> {
              ProbeResponse response = ProbeResponse.read(stream(text));
              response.requireStatus(List.of());
              response.requireText("ok");
            })
        .isInstanceOf(ProtocolException.class)
        .hasMessage(reason);
  }

  @Test
  void readsNoFurtherThanTheText() {
    assertThatCode(() -> unfinished("~ok").requireText("ok")).doesNotThrowAnyException();
  }

  @Test
  void decodesAChunkInLargePartsAndNotByteByByte() throws IOException {
    String chunk = "x".repeat(0x4000);
    ResponseDecoder decoder =
        new ResponseDecoder(
            bytes("Transfer-Encoding: chunked~~4000~%1$s~04000;a~%1$s~0~~".formatted(chunk)));
    decoder.status();
    decoder.headers();

    List<String> parts = new ArrayList<>();
    while (!decoder.hasEnded()) {
      parts.add(decoder.content());
    }

    assertThat(String.join("", parts)).isEqualTo(chunk + chunk);
    assertThat(parts).hasSizeLessThan(20);
  }

  private static ProbeResponse response(String rest) throws IOException {
    return ProbeResponse.read(bytes(rest));
  }

  private static ProbeResponse unfinished(String rest) throws IOException {
    InputStream stalled =
        new InputStream() {
          @Override
          public int read() {
            throw new AssertionError("this read would wait for ever");
          }
        };
    return ProbeResponse.read(new SequenceInputStream(bytes(rest), stalled));
  }

  private static InputStream bytes(String rest) {
    return stream("HTTP/1.1 200 OK~" + rest);
  }

  private static InputStream stream(String text) {
    return new ByteArrayInputStream(text.replace("~", "\r\n").getBytes(StandardCharsets.UTF_8));
  }
}
