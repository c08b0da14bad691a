package dev.holdfast.server.journal;

import dev.holdfast.file.AtomicFile;
import dev.holdfast.server.journal.Block.Position;
import dev.holdfast.server.journal.BlockEncoder.Encoded;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A whole segment under temporary names, which readers ignore. It is synced, because no replay of
/// the log would bring its entries again.
record StagedSegment(Path data, Path index, Position first, Position last)
    implements AutoCloseable {

  /// @param name is the same each time, so that the next attempt overwrites what a crash has left
  static StagedSegment write(Path directory, String name, List<Encoded> blocks) throws IOException {
    StagedSegment staged =
        new StagedSegment(
            directory.resolve(name + ".data.tmp"),
            directory.resolve(name + ".index.tmp"),
            blocks.getFirst().first(),
            blocks.getLast().last());
    try (FileOutputStream data = new FileOutputStream(staged.data.toFile());
        FileOutputStream index = new FileOutputStream(staged.index.toFile())) {
      long offset = 0;
      for (Encoded block : blocks) {
        data.write(block.bytes());
        index.write(block.at(offset).encoded());
        offset += block.bytes().length;
      }
      data.getFD().sync();
      index.getFD().sync();
    } catch (IOException failed) {
      staged.close();
      throw failed;
    }
    return staged;
  }

  /// Gives the files their real names. A new segment appears with its data file, so its index comes
  /// first. An existing segment of this name has only the gap that this one fills. Its index is
  /// replaced last, so that the gap is copied again after a crash.
  Segment publish() throws IOException {
    Segment segment = new Segment(data.getParent(), first);
    if (Files.exists(segment.data())) {
      AtomicFile.rename(data, segment.data());
      AtomicFile.rename(index, segment.index());
    } else {
      AtomicFile.rename(index, segment.index());
      AtomicFile.rename(data, segment.data());
    }
    return segment;
  }

  /// Deletes the files, unless they were published.
  @Override
  public void close() throws IOException {
    Files.deleteIfExists(data);
    Files.deleteIfExists(index);
  }
}
