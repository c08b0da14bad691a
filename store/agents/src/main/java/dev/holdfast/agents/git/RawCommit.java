package dev.holdfast.agents.git;

import dev.holdfast.source.Commit;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.util.RawParseUtils;

/// A commit as git stores it. JGit's `RevWalk` hides the parents at the edge of a shallow clone,
/// although their ids prove the order of two commits.
final class RawCommit {
  private static final int TREE_AT = "tree ".length();
  private static final byte[] PARENT = "parent ".getBytes(StandardCharsets.US_ASCII);

  /// The end of the year 9999, after which the API has no times.
  private static final long LATEST_SECOND = 253_402_300_799L;

  /// More than a [Commit] keeps of an author or a subject.
  private static final int MAX_TEXT = 2000;

  private final ObjectId id;
  private final byte[] bytes;

  RawCommit(ObjectReader reader, ObjectId id) throws IOException {
    this.id = id;
    this.bytes = reader.open(id, Constants.OBJ_COMMIT).getCachedBytes();
  }

  ObjectId tree() {
    return ObjectId.fromString(bytes, TREE_AT);
  }

  List<ObjectId> parents() {
    List<ObjectId> parents = new ArrayList<>(1);
    for (int at = RawParseUtils.nextLF(bytes, 0);
        RawParseUtils.match(bytes, at, PARENT) >= 0;
        at = RawParseUtils.nextLF(bytes, at)) {
      parents.add(ObjectId.fromString(bytes, at + PARENT.length));
    }
    return parents;
  }

  /// The committer's time, or 0 if the commit has none.
  long seconds() {
    int at = RawParseUtils.committer(bytes, 0);
    return at < 0
        ? 0
        : Math.clamp(
            RawParseUtils.parseLongBase10(bytes, RawParseUtils.nextLF(bytes, at, '>'), null),
            0,
            LATEST_SECOND);
  }

  Commit describe() {
    String author = line(RawParseUtils.author(bytes, 0)).split("<", 2)[0].strip();
    return new Commit(
        id.name(),
        Instant.ofEpochSecond(seconds()),
        author,
        line(RawParseUtils.commitMessage(bytes, 0)));
  }

  private String line(int at) {
    return at < 0
        ? ""
        : new String(bytes, at, Math.min(MAX_TEXT, bytes.length - at), encoding())
            .strip()
            .split("\n", 2)[0]
            .strip();
  }

  private Charset encoding() {
    try {
      return RawParseUtils.parseEncoding(bytes);
    } catch (IllegalArgumentException _) {
      // Git stores any name as the encoding. The text is only for people.
      return StandardCharsets.UTF_8;
    }
  }
}
