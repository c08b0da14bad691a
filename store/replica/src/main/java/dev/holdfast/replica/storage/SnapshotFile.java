package dev.holdfast.replica.storage;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.protocol.state.State;
import dev.holdfast.replica.codec.CodecException;
import dev.holdfast.replica.codec.SnapshotFormat;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.replica.codec.StateWriter;
import dev.holdfast.replica.heap.HeapAdvice;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.FileInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.TreeMap;

/// The form of a snapshot file: sixteen bytes that name it, the header, the state as a stream of
/// records, and the [SnapshotChecksum] of everything before it. Written and read in one pass,
/// whatever its size.
final class SnapshotFile {

  private static final int BUFFER_BYTES = 1 << 16;

  /// How much of the heap a state may take while it is read: beyond that a JVM only collects
  /// garbage.
  private static final double MAX_HEAP_SHARE = 0.95;

  private SnapshotFile() {}

  static void write(Path file, SnapshotHeader header, State state, WritePace pace)
      throws IOException {
    AtomicFile.replaceOwn(file, out -> write(pace.over(out), header, state));
  }

  private static void write(OutputStream file, SnapshotHeader header, State state)
      throws IOException {
    SnapshotChecksum kind = SnapshotChecksum.of(header);
    SnapshotChecksum.Running checksum = kind.begin();
    OutputStream out = new BufferedOutputStream(new Summed(file, checksum), BUFFER_BYTES);
    out.write(kind.magic());
    encode(header).writeDelimitedTo(out);
    StateWriter.write(state, out);
    out.flush();
    file.write(checksum.result());
  }

  /// The header of a file whose checksum is right.
  ///
  /// @throws DamagedSnapshotException if it is not
  /// @throws StorageException if the file is of a version this software does not read
  static SnapshotHeader verify(Path file) {
    try (InputStream in = open(file)) {
      long size = Files.size(file);
      if (size < SnapshotChecksum.MAGIC_BYTES) {
        throw damaged(file, "it has only %d bytes".formatted(size));
      }
      SnapshotChecksum kind = readMagic(file, in);
      SnapshotChecksum.Running checksum = kind.begin();
      checksum.update(kind.magic(), 0, SnapshotChecksum.MAGIC_BYTES);
      byte[] buffer = new byte[BUFFER_BYTES];
      for (long left = size - SnapshotChecksum.MAGIC_BYTES - kind.bytes();
          left > 0;
          left -= buffer.length) {
        checksum.update(buffer, 0, in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
      }
      String expected = HexFormat.of().formatHex(in.readNBytes(kind.bytes()));
      String found = HexFormat.of().formatHex(checksum.result());
      if (!found.equals(expected)) {
        throw damaged(
            file, "its %s is %s where %s is expected".formatted(kind.word(), found, expected));
      }
    } catch (IOException e) {
      throw new StorageException("snapshot %s cannot be read: %s".formatted(file, e), e);
    }
    return header(file);
  }

  /// The state in a file that has been verified.
  ///
  /// @param maxHeap bytes of heap there can be
  /// @throws StorageException if the state does not fit into it
  static State state(Path file, long maxHeap) {
    try (FileInputStream bytes = new FileInputStream(file.toFile());
        DataInputStream in = new DataInputStream(new BufferedInputStream(bytes, BUFFER_BYTES))) {
      int format = readHeader(file, in).formatVersion();
      State read =
          StateReader.read(
              in,
              heap -> {
                if (heap > MAX_HEAP_SHARE * maxHeap) {
                  throw tooLarge(file, heap, bytes, maxHeap);
                }
              });
      return read.with(Rules.of(format));
    } catch (IOException | CodecException e) {
      throw damaged(file, "its checksum is right, but " + e.getMessage());
    }
  }

  /// The rest of the file is assumed to need as much heap as the part read so far.
  private static StorageException tooLarge(
      Path file, long heap, FileInputStream bytes, long maxHeap) {
    try {
      double read = (double) bytes.getChannel().position() / Files.size(file);
      return new StorageException(
          HeapAdvice.text("the store in snapshot " + file, (long) (heap / read), maxHeap));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SnapshotHeader header(Path file) {
    try (DataInputStream in = new DataInputStream(open(file))) {
      return readHeader(file, in);
    } catch (IOException e) {
      throw damaged(file, "its header cannot be read: " + e.getMessage());
    }
  }

  private static SnapshotChecksum readMagic(Path file, InputStream in) throws IOException {
    return SnapshotChecksum.of(in.readNBytes(SnapshotChecksum.MAGIC_BYTES))
        .orElseThrow(() -> damaged(file, "it does not begin as one"));
  }

  private static SnapshotHeader readHeader(Path file, DataInputStream in) throws IOException {
    readMagic(file, in);
    SnapshotFormat.SnapshotHeader header = SnapshotFormat.SnapshotHeader.parseDelimitedFrom(in);
    int version = header == null ? 0 : header.getFormatVersion();
    if (version < Formats.OLDEST || version > Formats.NEWEST) {
      throw new StorageException(
          ("snapshot %s has format version %d, and this software reads versions %d to %d; "
                  + "run the release that wrote it")
              .formatted(file, version, Formats.OLDEST, Formats.NEWEST));
    }
    return decode(header);
  }

  private static SnapshotFormat.SnapshotHeader encode(SnapshotHeader header) {
    SnapshotFormat.SnapshotHeader.Builder encoded =
        SnapshotFormat.SnapshotHeader.newBuilder()
            .setFormatVersion(header.formatVersion())
            .setCluster(header.cluster())
            .setTerm(header.at().term())
            .setIndex(header.at().index());
    header
        .members()
        .forEach((id, address) -> encoded.addMembersBuilder().setId(id).setAddress(address));
    return encoded.build();
  }

  private static SnapshotHeader decode(SnapshotFormat.SnapshotHeader encoded) {
    TreeMap<String, String> members = new TreeMap<>();
    encoded.getMembersList().forEach(member -> members.put(member.getId(), member.getAddress()));
    return new SnapshotHeader(
        encoded.getFormatVersion(),
        encoded.getCluster(),
        new LogPosition(encoded.getTerm(), encoded.getIndex()),
        members);
  }

  private static InputStream open(Path file) throws IOException {
    return new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES);
  }

  private static DamagedSnapshotException damaged(Path file, String how) {
    return new DamagedSnapshotException("snapshot %s is damaged: %s".formatted(file, how));
  }

  /// Adds all that is written to a checksum.
  private static final class Summed extends FilterOutputStream {

    private final SnapshotChecksum.Running checksum;

    Summed(OutputStream file, SnapshotChecksum.Running checksum) {
      super(file);
      this.checksum = checksum;
    }

    @Override
    public void write(int octet) throws IOException {
      write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      checksum.update(bytes, offset, length);
      out.write(bytes, offset, length);
    }
  }
}
