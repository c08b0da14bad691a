package dev.holdfast.agents.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the responses of this test, `~` stands for the end of a line.
class HttpResponseTest {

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
    "Transfer-Encoding: chunked~~2~12~, a chunk of the body lacks its size",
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

  @Test
  void readsNoFurtherThanTheText() {
    assertThatCode(() -> unfinished("~ok").requireText("ok")).doesNotThrowAnyException();
  }

  private static HttpResponse response(String rest) throws IOException {
    return HttpResponse.read(bytes(rest));
  }

  private static HttpResponse unfinished(String rest) throws IOException {
    InputStream stalled =
        new InputStream() {
          @Override
          public int read() {
            throw new AssertionError("this read would wait for ever");
          }
        };
    return HttpResponse.read(new SequenceInputStream(bytes(rest), stalled));
  }

  private static InputStream bytes(String rest) {
    String text = ("HTTP/1.1 200 OK~" + rest).replace("~", "\r\n");
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }
}
