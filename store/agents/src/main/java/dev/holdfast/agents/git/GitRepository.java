package dev.holdfast.agents.git;

import dev.holdfast.source.Checkout.Ancestry;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Offer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheTree;
import org.eclipse.jgit.errors.AmbiguousObjectException;
import org.eclipse.jgit.errors.IncorrectObjectTypeException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.errors.RevisionSyntaxException;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.CanonicalTreeParser;

/// An open repository, for one thread at a time. Each method that reads it may throw an
/// [UnreadableRepositoryException]. Ids are in hexadecimal digits.
public final class GitRepository implements AutoCloseable {

  static {
    FixedSettings.install();
  }

  /// One name in a directory of a commit.
  public record Entry(Kind kind, String id) {}

  public enum Kind {
    FILE,
    LINK,
    DIRECTORY,
    SUBMODULE
  }

  /// A commit that git has noted in a file such as `ORIG_HEAD`, and when it did so.
  public record Noted(String id, Instant at) {}

  /// The commits at which a branch is in this clone, and at its remote as last fetched.
  public record Tips(Optional<String> local, Optional<String> remote) {}

  /// The extensions of git's format that do not hinder reading, in lower case. Git itself refuses a
  /// repository with an extension that it does not know, because any file may then mean something
  /// else.
  private static final Set<String> KNOWN_EXTENSIONS =
      Set.of(
          "compatobjectformat",
          "noop",
          "noop-v1",
          "objectformat",
          "partialclone",
          "preciousobjects",
          "refstorage",
          "relativeworktrees",
          "submodulepathconfig",
          "worktreeconfig");

  private interface Read<T> {
    T from(ObjectReader reader) throws IOException;
  }

  private final GitDirectory directory;
  private final Repository repository;
  private final References references;
  private final List<Object> identity;

  private GitRepository(GitDirectory directory, Repository repository) throws IOException {
    this.directory = directory;
    this.repository = repository;
    this.references = new References(repository);
    this.identity = identity();
  }

  /// Opens the repository in which a file or directory lies, if there is one.
  public static Optional<GitRepository> around(Path path) throws IOException {
    return GitDirectory.around(path.toRealPath()).map(GitRepository::open);
  }

  public static GitRepository open(GitDirectory directory) {
    try {
      Path metadata = directory.metadata();
      // JGit would report a missing permission as a missing repository.
      Files.newInputStream(metadata.resolve(Constants.HEAD)).close();
      Repository repository =
          new FileRepositoryBuilder()
              .setGitDir(metadata.toFile())
              .setWorkTree(directory.root().toFile())
              .setMustExist(true)
              .build();
      Optional<String> unsupported = unsupported(repository.getConfig());
      if (unsupported.isPresent()) {
        repository.close();
        throw new IOException(unsupported.get());
      }
      return new GitRepository(directory, repository);
    } catch (IOException | RuntimeException e) {
      throw new UnreadableRepositoryException(directory.root(), e);
    }
  }

  private static Optional<String> unsupported(Config config) {
    String format = config.getString("extensions", null, "objectformat");
    if (format != null && !format.equals("sha1")) {
      return Optional.of("its object format is %s, and only sha1 is supported".formatted(format));
    }
    return config.getNames("extensions").stream()
        .filter(_ -> config.getInt("core", "repositoryformatversion", 0) > 0)
        .filter(it -> !KNOWN_EXTENSIONS.contains(it.toLowerCase(Locale.ROOT)))
        .findFirst()
        .map("its extension %s is not supported"::formatted);
  }

  public GitDirectory directory() {
    return directory;
  }

  /// Whether the repository has to be opened again, because it was replaced, configured or
  /// deepened.
  public boolean isOutdated() {
    return read(_ -> !identity.equals(identity()));
  }

  private List<Object> identity() throws IOException {
    List<Object> parts = new ArrayList<>();
    parts.add(directory.metadata());
    for (Path file : List.of(common("config"), common("shallow"), common("reftable/tables.list"))) {
      if (Files.exists(file)) {
        parts.add(Files.readAttributes(file, "fileKey,lastModifiedTime,size"));
      }
    }
    return parts;
  }

  private Path common(String name) {
    return repository.getCommonDirectory().toPath().resolve(name);
  }

  /// The id of the commit that is checked out; empty on a branch that has no commit yet.
  public Optional<String> head() {
    return read(_ -> {
      Ref head = references.head();
      if (head.getObjectId() == null && !isUnborn(head.getName())) {
        throw new IOException("HEAD names no commit");
      }
      return Optional.ofNullable(head.getObjectId()).map(ObjectId::name);
    });
  }

  /// JGit gives no id for a branch whose file is lost, empty or unreadable either.
  private boolean isUnborn(String branch) {
    return Files.exists(common("reftable"))
        || (Files.notExists(common(branch)) && Files.notExists(common("logs/" + branch)));
  }

  /// The local branch that is checked out; empty if `HEAD` is detached.
  public String checkedOutBranch() {
    String name = read(_ -> references.head()).getName();
    return name.startsWith(Constants.R_HEADS) ? name.substring(Constants.R_HEADS.length()) : "";
  }

  public Tips tips(String branch) {
    return read(_ -> new Tips(references.localTip(branch), references.remoteTip(branch)));
  }

  /// Whether the clone of a job shows that a commit is on a branch.
  ///
  /// If the clone has remote refs, only they count, so a commit that was not pushed is on no
  /// branch. Otherwise the local branch counts, and with a detached `HEAD` also the branch as
  /// `FETCH_HEAD` has it. A commit that was fetched by its id or by a tag may be that of any pull
  /// request. Only in a linked worktree, as git-sync makes it, is it taken to be on the branch,
  /// because that program was told which branch to fetch.
  public boolean isOnBranch(String commit, String branch) {
    Tips tips = tips(branch);
    if (hasRemoteRefs(tips)) {
      return contains(tips.remote(), commit);
    }
    return contains(tips.local(), commit)
        || (checkedOutBranch().isEmpty()
            && (references.isLinkedWorktree()
                || contains(read(_ -> references.fetchedTip(branch)).filter(this::has), commit)));
  }

  /// Whether the clone of a planner counts as having a commit of the branch. Unlike that of a job,
  /// it may have any detached commit if no ref says otherwise, because the program that updates it
  /// was set up to follow that branch.
  public boolean isOnFollowedBranch(String commit, String branch) {
    Tips tips = tips(branch);
    if (hasRemoteRefs(tips)) {
      return contains(tips.remote(), commit);
    }
    boolean isFetchedWithoutRef =
        checkedOutBranch().isEmpty() && (tips.local().isEmpty() || references.isLinkedWorktree());
    return isFetchedWithoutRef || contains(tips.local(), commit);
  }

  private boolean hasRemoteRefs(Tips tips) {
    return tips.remote().isPresent() || read(_ -> references.hasRemoteRefs());
  }

  /// Whether `HEAD` is detached, and the clone has remote refs but no ref of this branch.
  public boolean hasOnlyOtherBranches(String branch) {
    Tips tips = tips(branch);
    return tips.remote().isEmpty()
        && tips.local().isEmpty()
        && checkedOutBranch().isEmpty()
        && hasRemoteRefs(tips);
  }

  /// The name of the remote to fetch from, which is `origin` if the clone has that one.
  public Optional<String> remote() {
    Set<String> remotes = read(_ -> repository.getRemoteNames());
    return remotes.contains(Constants.DEFAULT_REMOTE_NAME)
        ? Optional.of(Constants.DEFAULT_REMOTE_NAME)
        : remotes.stream().sorted().findFirst();
  }

  private boolean contains(Optional<String> tip, String commit) {
    return tip.filter(it -> ancestry(it, commit) == Ancestry.AFTER).isPresent();
  }

  /// The commit of the branch's remote ref, unless the checked-out commit contains it.
  public Optional<Commit> fetched(String branch) {
    return tips(branch).remote().filter(it -> has(it) && !contains(head(), it)).map(this::commit);
  }

  public Commit commit(String id) {
    return read(reader -> new RawCommit(reader, ObjectId.fromString(id)).describe());
  }

  /// Finds the commit of a revision such as `HEAD`, `origin/main~2`, a tag or the start of an id.
  /// It is empty unless the revision names exactly one commit of this clone.
  public Optional<Commit> resolve(String revision) {
    Optional<ObjectId> found =
        read(_ -> {
          try {
            return Optional.ofNullable(repository.resolve(withOwnHead(revision) + "^{commit}"));
          } catch (RevisionSyntaxException
              | AmbiguousObjectException
              | IncorrectObjectTypeException
              | MissingObjectException _) {
            return Optional.empty();
          }
        });
    return found.map(id -> commit(id.name()));
  }

  private String withOwnHead(String revision) {
    return references.hasOwnTable()
        ? revision.replaceFirst("^(HEAD|@)(?=$|[~^])", head().orElse(ObjectId.zeroId().name()))
        : revision;
  }

  /// How `own` stands to `head`. As in git, a commit counts as its own ancestor.
  public Ancestry ancestry(String own, String head) {
    if (own.equals(head)) {
      return Ancestry.AFTER;
    }
    if (!ObjectId.isId(own) || !ObjectId.isId(head)) {
      return Ancestry.APART;
    }
    return read(reader ->
        new AncestryWalk(reader, Files.exists(common("shallow")))
            .between(ObjectId.fromString(own), ObjectId.fromString(head)));
  }

  /// The [keys][Commit#key] of as many ancestors as an [Offer] takes, the nearest first.
  public List<String> ancestors(String id) {
    return read(reader -> {
      Set<ObjectId> found = new LinkedHashSet<>();
      Deque<ObjectId> queue = new ArrayDeque<>(List.of(ObjectId.fromString(id)));
      while (!queue.isEmpty() && found.size() < Offer.MAX_ANCESTORS) {
        ObjectId next = queue.remove();
        if (reader.has(next)) {
          new RawCommit(reader, next).parents().stream().filter(found::add).forEach(queue::add);
        }
      }
      return found.stream()
          .limit(Offer.MAX_ANCESTORS)
          .map(it -> it.name().substring(0, Commit.KEY_DIGITS))
          .toList();
    });
  }

  /// Names a path of the work tree in the same way in all clones of one origin. It is empty without
  /// a remote.
  public String location(Path real) {
    Config config = read(_ -> repository.getConfig());
    return Stream.concat(Stream.of("origin"), config.getSubsections("remote").stream().sorted())
        .map(remote -> config.getString("remote", remote, "url"))
        .filter(Objects::nonNull)
        .findFirst()
        .map(url -> hostAndPath(url) + "//" + directory.root().relativize(real))
        .orElse("");
  }

  /// Leaves out the scheme, the credentials, the port and the query, which differ between clones.
  private static String hostAndPath(String url) {
    String rest = url.replaceFirst("^.*?://", "");
    if (!rest.startsWith("/")) {
      String[] parts =
          rest.replaceFirst("(/[^?#@]*)[?#].*", "$1")
              .replaceFirst(".*@", "")
              .split(url.contains("://") ? "(:\\d*)?/+" : ":/*", 2);
      parts[0] = parts[0].toLowerCase(Locale.ROOT);
      rest = String.join("/", parts);
    }
    return rest.replace("/./", "/").replaceFirst("/*(\\.git)?/*$", "");
  }

  /// Whether the index is missing, or has exactly the files of another commit than `head`.
  ///
  /// Git writes the files, then the index, and moves `HEAD` last, with no lock between the last two
  /// steps. A checkout leaves the id of its tree in the index, whereas `git add` removes that id.
  /// So a staged edit does not count here.
  public boolean hasIndexOfOtherCommit(String head) {
    String tree = treeOf(head);
    return read(_ -> {
      DirCacheTree cached = index().getCacheTree(false);
      return !repository.getIndexFile().exists()
          || (cached != null && cached.isValid() && !cached.getObjectId().name().equals(tree));
    });
  }

  private DirCache index() {
    try {
      return repository.readDirCache();
    } catch (IOException e) {
      throw new UnreadableRepositoryException(
          "%s: git's index is damaged, split or sparse, so edited files are not supported; commit or restore them"
              .formatted(directory.root()),
          e);
    }
  }

  /// Reads `ORIG_HEAD` or `FETCH_HEAD`. It is empty if the file or its commit is gone.
  public Optional<Noted> noted(String name) {
    return read(_ -> {
      Path file = repository.getDirectory().toPath().resolve(name);
      String id = Files.exists(file) ? GitDirectory.firstLine(file).split("\t", 2)[0] : "";
      Optional<Commit> commit = ObjectId.isId(id) ? resolve(id) : Optional.empty();
      return commit.isEmpty()
          ? Optional.empty()
          : Optional.of(new Noted(commit.get().id(), Files.getLastModifiedTime(file).toInstant()));
    });
  }

  boolean has(String id) {
    return read(reader -> reader.has(ObjectId.fromString(id)));
  }

  String treeOf(String commit) {
    return read(reader -> new RawCommit(reader, ObjectId.fromString(commit)).tree().name());
  }

  Map<String, Entry> entries(String tree) {
    return read(reader -> {
      Map<String, Entry> entries = new HashMap<>();
      for (var parser = new CanonicalTreeParser(null, reader, ObjectId.fromString(tree));
          !parser.eof();
          parser.next(1)) {
        Kind kind =
            switch (parser.getEntryRawMode() & FileMode.TYPE_MASK) {
              case FileMode.TYPE_TREE -> Kind.DIRECTORY;
              case FileMode.TYPE_SYMLINK -> Kind.LINK;
              case FileMode.TYPE_GITLINK -> Kind.SUBMODULE;
              default -> Kind.FILE;
            };
        entries.put(
            new String(
                parser.getEntryPathBuffer(),
                0,
                parser.getEntryPathLength(),
                StandardCharsets.UTF_8),
            new Entry(kind, parser.getEntryObjectId().name()));
      }
      return entries;
    });
  }

  /// JGit reports some kinds of damage with unchecked exceptions.
  private <T> T read(Read<T> read) {
    try (ObjectReader reader = repository.newObjectReader()) {
      return read.from(reader);
    } catch (UnreadableRepositoryException described) {
      throw described;
    } catch (IOException | RuntimeException e) {
      throw new UnreadableRepositoryException(directory.root(), e);
    }
  }

  @Override
  public void close() {
    repository.close();
  }
}
