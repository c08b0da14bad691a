package dev.holdfast.server.journal;

import com.google.protobuf.util.JsonFormat;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.v1.JournalGap;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// One file of the journal, and its index. The file is a series of gzip members, one for each
/// [Block], which `zcat` reads as one text. Lines count only once the index has their block, and
/// only up to the sequence at which the next segment begins.
///
/// @param first is in the names of both files, so that a search need not open them all
record Segment(Path directory, Position first) {
  private static final Pattern NAME = Pattern.compile("([0-9]{18})-([0-9]{1,15})\\.jsonl\\.gz");

  /// The segments in `directory`, oldest first.
  static List<Segment> allIn(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .sorted()
          .map(file -> NAME.matcher(file.getFileName().toString()))
          .filter(Matcher::matches)
          .map(name ->
              new Segment(
                  directory,
                  new Position(Long.parseLong(name.group(1)), Long.parseLong(name.group(2)))))
          .toList();
    }
  }

  Path data() {
    return file("jsonl.gz");
  }

  Path index() {
    return file("index");
  }

  private Path file(String ending) {
    return directory.resolve(
        String.format(Locale.ROOT, "%018d-%d.%s", first.sequence(), first.millis(), ending));
  }

  long bytes() {
    return data().toFile().length() + index().toFile().length();
  }

  /// The blocks up to the last whole entry of the index.
  List<Block> blocks() throws IOException {
    List<Block> blocks = new ArrayList<>();
    try {
      ByteBuffer index = ByteBuffer.wrap(Files.readAllBytes(index()));
      for (var next = Block.decode(index); next.isPresent(); next = Block.decode(index)) {
        blocks.add(next.get());
      }
    } catch (NoSuchFileException _) {
      return blocks;
    }
    while (!blocks.isEmpty() && blocks.getLast().kind() == Block.Kind.PART) {
      blocks.removeLast();
    }
    return blocks;
  }

  /// The blocks that count if the next segment begins after `end`. A gap whose end has been copied
  /// is shortened.
  List<Block> blocksUpTo(Position end) throws IOException {
    return blocks().stream()
        .filter(it -> it.first().sequence() <= end.sequence())
        .map(it ->
            it.kind() == Block.Kind.GAP && it.last().sequence() > end.sequence()
                ? new Block(it.kind(), it.first(), end, it.offset(), it.length(), it.keys())
                : it)
        .toList();
  }

  BlockEncoder.Encoded encoded(Block block) throws IOException {
    byte[] packed = new byte[block.length()];
    try (RandomAccessFile file = new RandomAccessFile(data().toFile(), "r")) {
      file.seek(block.offset());
      file.readFully(packed);
    }
    return new BlockEncoder.Encoded(
        block.kind(), block.first(), block.last(), block.keys(), packed);
  }

  JournalGap readGap(Block block) throws IOException {
    JournalGap.Builder gap = JournalGap.newBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(read(block), gap);
    return block.first().gapTo(block.last(), gap.getCause());
  }

  /// @throws IOException also if the checksum of the lines is wrong
  String read(Block block) throws IOException {
    byte[] packed = encoded(block).bytes();
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(packed), packed.length)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// Cuts off what a crash or a failed write has left unfinished, and returns the last entry. A
  /// segment without any whole entry is deleted.
  Optional<Position> repair() throws IOException {
    List<Block> blocks = blocks();
    while (!blocks.isEmpty()
        && (blocks.getLast().kind() == Block.Kind.PART || !isIntact(blocks.getLast()))) {
      blocks.removeLast();
    }
    if (blocks.isEmpty()) {
      delete();
      return Optional.empty();
    }
    cutBehind(blocks);
    return Optional.of(blocks.getLast().last());
  }

  /// @param kept the first blocks, at least one
  void cutBehind(List<Block> kept) throws IOException {
    truncate(index(), kept.stream().mapToLong(Block::indexBytes).sum());
    truncate(data(), kept.getLast().offset() + kept.getLast().length());
  }

  private boolean isIntact(Block block) throws IOException {
    try {
      return !read(block).isEmpty();
    } catch (EOFException | ZipException _) {
      return false;
    }
  }

  private static void truncate(Path file, long size) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(size);
    }
  }

  void delete() throws IOException {
    Files.deleteIfExists(index());
    Files.deleteIfExists(data());
  }
}
