package dev.holdfast.agents.directory;

import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.planfile.layout.PlanLayout;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs a [CheckoutFinder] in a thread of its own, so that a repository that hangs stops nothing
/// else. It remembers the answers about the history until another commit is checked out, and those
/// about a branch until that branch moves.
final class CheckoutThread implements AutoCloseable {

  /// A longer walk through the history goes on, and answers a later call.
  private static final Duration MAX_QUESTION = Duration.ofSeconds(2);

  private static final int MAX_ANSWERS = 1000;

  private final Path path;
  private final CheckoutFinder finder;
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("plan file history").factory());
  private final Map<List<String>, CompletableFuture<Checkout.Ancestry>> ancestries =
      new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<List<String>>> ancestors = new ConcurrentHashMap<>();

  private final Map<List<String>, CompletableFuture<Boolean>> onBranch = new ConcurrentHashMap<>();
  private final Map<String, CompletableFuture<Optional<Commit>>> fetched =
      new ConcurrentHashMap<>();

  /// Where the branches were when the remembered answers about them were given. Each search reads
  /// only these refs, however many the clone has.
  private final Map<String, GitRepository.Tips> tips = new HashMap<>();

  private volatile String checkedOutBranch = "";

  private Optional<CheckoutFinder.Found> last = Optional.empty();

  /// A question that the repository could not answer. No zone has a commit until it can.
  private Optional<Consumer<GitRepository>> failed = Optional.empty();

  CheckoutThread(PlanSource source, WatchContext context) {
    this.path = source.path();
    this.finder = new CheckoutFinder(source, context.settle(), context.clock());
  }

  /// See [CheckoutFinder#find].
  CompletableFuture<CheckoutFinder.Found> find(
      PlanLayout layout, Map<DomainName, ZoneSnapshot> all, Set<DomainName> due) {
    return CompletableFuture.supplyAsync(
        () -> {
          CheckoutFinder.Found found = search(layout, all, due);
          if (last.filter(it -> it.origin().equals(found.origin())).isEmpty()
              || ancestries.size() > MAX_ANSWERS) {
            ancestries.clear();
            ancestors.clear();
            forgetBranches();
          }
          last = Optional.of(found);
          return found;
        },
        thread);
  }

  private CheckoutFinder.Found search(
      PlanLayout layout, Map<DomainName, ZoneSnapshot> all, Set<DomainName> due) {
    try {
      CheckoutFinder.Found found = finder.find(layout, all, due, last);
      if (failed.isPresent() && found.hasCommit()) {
        failed.get().accept(finder.repository());
      }
      failed = Optional.empty();
      followBranches(found);
      return found;
    } catch (UnreadableRepositoryException e) {
      finder.close();
      return CheckoutFinder.undecided(new CheckoutResult.Unreadable(e.getMessage()), all);
    } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
      CheckoutFinder.Found found =
          CheckoutFinder.undecided(
              new CheckoutResult.Unreadable(
                  path + ": finding its commit or number failed unexpectedly: " + e),
              all);
      if (last.filter(it -> it.origin().equals(found.origin())).isEmpty()) {
        DirectoryLog.defect(path, e);
      }
      return found;
    }
  }

  private void followBranches(CheckoutFinder.Found found) {
    if (found.hasCommit() && !found.isUnordered()) {
      GitRepository repository = finder.repository();
      String present = repository.checkedOutBranch();
      if (!present.equals(checkedOutBranch)
          || tips.entrySet().stream()
              .anyMatch(it -> !repository.tips(it.getKey()).equals(it.getValue()))) {
        forgetBranches();
      }
      checkedOutBranch = present;
    } else if (found.isUnordered() || found.hasNumber()) {
      checkedOutBranch = "";
    }
  }

  private void forgetBranches() {
    tips.clear();
    onBranch.clear();
    fetched.clear();
  }

  String checkedOutBranch() {
    return checkedOutBranch;
  }

  boolean isOnBranch(String own, String branch) {
    return ask(
        onBranch, List.of(own, branch), it -> watching(it, branch).isOnFollowedBranch(own, branch));
  }

  Optional<Commit> fetched(String branch) {
    return ask(fetched, branch, it -> watching(it, branch).fetched(branch));
  }

  private GitRepository watching(GitRepository repository, String branch) {
    tips.computeIfAbsent(branch, repository::tips);
    return repository;
  }

  Checkout.Ancestry ancestry(String own, String head) {
    return ask(ancestries, List.of(own, head), it -> it.ancestry(own, head));
  }

  List<String> ancestors(String own) {
    return ask(ancestors, own, it -> it.ancestors(own));
  }

  String location() {
    return finder.location();
  }

  private <K, T> T ask(
      Map<K, CompletableFuture<T>> answers, K key, Function<GitRepository, T> question) {
    try {
      return answers
          .computeIfAbsent(key, _ -> CompletableFuture.supplyAsync(() -> answer(question), thread))
          .get(MAX_QUESTION.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      answers.remove(key);
      throw e.getCause() instanceof UnreadableRepositoryException known
          ? known
          : new IllegalStateException("reading the history of " + path + " failed", e);
    } catch (TimeoutException _) {
      throw new UnreadableRepositoryException(path + ": its git history is still being read");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new UnreadableRepositoryException(path + ": reading its git history was interrupted");
    }
  }

  private <T> T answer(Function<GitRepository, T> question) {
    try {
      return question.apply(finder.repository());
    } catch (UnreadableRepositoryException e) {
      failed = Optional.of(repository -> Objects.requireNonNull(question.apply(repository)));
      throw e;
    }
  }

  @Override
  public void close() {
    if (!thread.isShutdown()) {
      thread.execute(finder::close);
      thread.shutdown();
    }
  }
}
