package dev.holdfast.replica.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Reads records of any size one after the other, and allocates no memory for bytes that are not
/// there.
class RecordStreamTest {

  @Test
  void readsRecordsOfAnySize() throws IOException {
    List<ByteString> written =
        IntStream.of(3, 100_000, 0, 16_384, 5)
            .mapToObj(octets -> ByteString.copyFrom(new byte[octets]))
            .toList();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    CodedOutputStream records = CodedOutputStream.newInstance(out);
    for (ByteString record : written) {
      records.writeBytesNoTag(record);
    }
    records.flush();

    RecordStream stream = new RecordStream(new ByteArrayInputStream(out.toByteArray()));
    List<ByteString> read = new ArrayList<>();
    while (stream.advance()) {
      CodedInputStream record = stream.record();
      read.add(ByteString.copyFrom(record.readRawBytes(record.getBytesUntilLimit())));
    }

    assertThat(read).isEqualTo(written);
  }

  @Test
  void refusesALengthBeyondTheEnd() {
    byte[] twoGibibytesLessOne = {-1, -1, -1, -1, 7, 1, 2, 3};
    assertThatThrownBy(
            () -> new RecordStream(new ByteArrayInputStream(twoGibibytesLessOne)).advance())
        .isInstanceOf(CodecException.class)
        .hasMessage("a state ends after 3 bytes of a record that has 2147483647");
    byte[] negative = {-1, -1, -1, -1, 15, 1, 2, 3};
    assertThatThrownBy(() -> new RecordStream(new ByteArrayInputStream(negative)).advance())
        .isInstanceOf(CodecException.class);
  }
}
