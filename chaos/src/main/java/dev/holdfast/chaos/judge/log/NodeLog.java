package dev.holdfast.chaos.judge.log;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// The Raft log on one node's disk, read without the product's code: a header, then for each entry
/// its length as a varint, its data, and the CRC-32C of both; zeros after the last one.
///
/// @param entries by index; those replaced by a snapshot are missing
/// @param gone whether the node was removed, so that its log does not count for later entries
public record NodeLog(String node, NavigableMap<Long, RaftEntry> entries, boolean gone) {

  private static final int HEADER_BYTES = 8;
  private static final String OPEN = "log_inprogress_";

  // Field numbers of Ratis' LogEntryProto and StateMachineLogEntryProto.
  private static final int TERM = 1;
  private static final int INDEX = 2;
  private static final int MACHINE_ENTRY = 3;
  private static final int LOG_DATA = 1;

  /// @param dataDirectory of a node that has stopped
  /// @param earlier complete files that it may have deleted, in the order in which they were
  ///   written
  /// @throws IOException if a complete file is damaged
  static NodeLog of(String node, Path dataDirectory, List<Path> earlier) throws IOException {
    return of(
        node, Stream.concat(earlier.stream(), segments(dataDirectory).stream()).toList(), false);
  }

  /// The log of a removed node, as far as it was archived.
  static NodeLog ofGone(String node, List<Path> earlier) throws IOException {
    return of(node, earlier, true);
  }

  private static NodeLog of(String node, List<Path> segments, boolean gone) throws IOException {
    NavigableMap<Long, RaftEntry> entries = new TreeMap<>();
    for (Path segment : segments) {
      read(segment, entries);
    }
    return new NodeLog(node, entries, gone);
  }

  /// Whether its log shows what is committed at `index`, by an entry or by the lack of one.
  boolean hasSay(long index) {
    if (entries.isEmpty() || index > entries.lastKey()) {
      return !gone;
    }
    return entries.containsKey(index);
  }

  private static List<Path> segments(Path dataDirectory) throws IOException {
    Path raft = dataDirectory.resolve("raft");
    if (!Files.isDirectory(raft)) {
      return List.of();
    }
    List<Path> open = new ArrayList<>();
    List<Path> all = new ArrayList<>();
    try (Stream<Path> files = Files.walk(raft)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.startsWith(OPEN)) {
          open.add(file);
        } else if (name.matches("log_\\d+-\\d+")) {
          all.add(file);
        }
      }
    }
    // The open file was written last, and takes precedence where a file was started again.
    all.addAll(open);
    return all;
  }

  private static void read(Path segment, NavigableMap<Long, RaftEntry> entries) throws IOException {
    byte[] bytes = Files.readAllBytes(segment);
    int at = HEADER_BYTES;
    while (at < bytes.length && bytes[at] != 0) {
      CodedInputStream in = CodedInputStream.newInstance(bytes, at, Math.min(5, bytes.length - at));
      int length = in.readRawVarint32();
      int body = at + in.getTotalBytesRead();
      int end = body + length;
      if (end + Integer.BYTES > bytes.length || crc(bytes, at, end) != crcAt(bytes, end)) {
        if (segment.getFileName().toString().startsWith(OPEN)) {
          // A torn entry from a kill. It cannot have been acknowledged.
          return;
        }
        throw new IOException("%s is damaged at octet %d".formatted(segment, at));
      }
      RaftEntry entry = entry(CodedInputStream.newInstance(bytes, body, length), crcAt(bytes, end));
      entries.put(entry.index(), entry);
      at = end + Integer.BYTES;
    }
  }

  private static int crc(byte[] bytes, int from, int end) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, end - from);
    return (int) crc.getValue();
  }

  private static int crcAt(byte[] bytes, int at) {
    return ByteBuffer.wrap(bytes).getInt(at);
  }

  private static RaftEntry entry(CodedInputStream in, int checksum) throws IOException {
    long term = 0;
    long index = 0;
    ByteString command = ByteString.EMPTY;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      switch (WireFormat.getTagFieldNumber(tag)) {
        case TERM -> term = in.readUInt64();
        case INDEX -> index = in.readUInt64();
        case MACHINE_ENTRY -> command = command(in.readBytes().newCodedInput());
        default -> in.skipField(tag);
      }
    }
    return new RaftEntry(term, index, command, checksum);
  }

  private static ByteString command(CodedInputStream in) throws IOException {
    ByteString command = ByteString.EMPTY;
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (WireFormat.getTagFieldNumber(tag) == LOG_DATA) {
        command = in.readBytes();
      } else {
        in.skipField(tag);
      }
    }
    return command;
  }
}
