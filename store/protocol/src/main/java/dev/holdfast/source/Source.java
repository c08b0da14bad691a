package dev.holdfast.source;

import dev.holdfast.format.Feature;
import dev.holdfast.format.Since;
import dev.holdfast.record.DomainName;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the store keeps of a source beside its zones. The lists hold the keys of [Checkout#key],
/// the newest first.
///
/// @param founder the caller that has begun the source
/// @param files as its first planner had them
/// @param retired the names that were retired last, by which an old copy of the files is recognised
/// @param lineages one for each commit or number that is a head
/// @param rejected what people have gone back from. Such a commit descends from the head, and would
///   otherwise count as newer
/// @param branch absent until planners, a job or an operator have named the production branch
/// @param formerBranches the earlier production branches, the newest first. A branch that becomes
///   the production branch again continues from its last commit
/// @param rejectedUntil the latest commit time of a head that people have gone back from. A shallow
///   clone lists no ancestors, so `rejected` may lack the commits before that head
/// @param headsLostAt the last revision at which a zone may have lost its head. In a zone without a
///   head, it takes the place of [Head#movedAt]
public record Source(
    String name,
    String founder,
    FilesSample files,
    List<DomainName> retired,
    List<Lineage> lineages,
    List<String> rejected,
    @Since(Feature.BRANCHES) Optional<Branch> branch,
    @Since(Feature.BRANCHES) List<Branch> formerBranches,
    @Since(Feature.BRANCHES) Optional<Instant> rejectedUntil,
    @Since(Feature.LOST_HEADS) long headsLostAt) {

  /// The length of the lists of commits and names.
  public static final int REMEMBERED = 1_000;

  private static final int FORMER_BRANCHES = 20;

  public static final int NAME_CHARACTERS = 64;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  public record Lineage(String key, List<String> ancestors) {}

  public static Source begun(String name, String founder, FilesSample files) {
    return new Source(
        name,
        founder,
        files,
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        0);
  }

  public static boolean isName(String text) {
    return text.length() <= NAME_CHARACTERS && NAME.matcher(text).matches();
  }

  public static void checkName(String text) {
    if (!isName(text)) {
      throw new IllegalArgumentException(
          "the name of a source begins with a letter or digit, and has up to %d letters, digits, dots, hyphens and underscores"
              .formatted(NAME_CHARACTERS));
    }
  }

  public List<String> ancestorsOf(Checkout head) {
    return lineages.stream()
        .filter(it -> it.key().equals(head.key()))
        .findFirst()
        .map(Lineage::ancestors)
        .orElse(List.of());
  }

  /// The key of `head`, followed by those of its known ancestors.
  public List<String> historyOf(Checkout head) {
    return head.isOrdered() ? joined(List.of(head.key()), ancestorsOf(head)) : List.of();
  }

  /// The key of a head that is known to be later than `checkout`. A head that people have gone back
  /// from does not count, although some zones may still have it.
  public Optional<String> successorOf(Checkout checkout) {
    String key = checkout.key();
    return lineages.stream()
        .filter(it -> it.ancestors().contains(key) && !rejected.contains(it.key()))
        .map(Lineage::key)
        .findFirst();
  }

  /// Adds to the ancestors of a head. None of them stays rejected.
  public Source withAncestors(Checkout head, List<String> more) {
    if (!head.isOrdered()) {
      return this;
    }
    Lineage next = new Lineage(head.key(), joined(ancestorsOf(head), more));
    Set<String> kept = new HashSet<>(next.ancestors());
    kept.add(head.key());
    List<Lineage> all =
        Stream.concat(lineages.stream().filter(it -> !it.key().equals(head.key())), Stream.of(next))
            .sorted(Comparator.comparing(Lineage::key))
            .toList();
    return new Source(
        name,
        founder,
        files,
        retired,
        all,
        rejected.stream().filter(key -> !kept.contains(key)).toList(),
        branch,
        formerBranches,
        rejectedUntil,
        headsLostAt);
  }

  public Source rejecting(List<String> keys) {
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages,
        joined(keys, rejected),
        branch,
        formerBranches,
        rejectedUntil,
        headsLostAt);
  }

  /// People go back from `head` at the time `now`. A wrong clock may have dated that commit in the
  /// future, which must not keep out the commits that follow.
  public Source rejectingUntil(Commit head, Instant now) {
    Instant made = head.time().isAfter(now) ? now : head.time();
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages,
        rejected,
        branch,
        formerBranches,
        rejectedUntil.filter(made::isBefore).or(() -> Optional.of(made)),
        headsLostAt);
  }

  /// Orders two commits whose ancestry a shallow clone cannot show. Unless `commit` is a head, it
  /// may be one of the commits that people have gone back over.
  public boolean isLaterByTime(Commit commit, Commit other) {
    return commit.time().isAfter(other.time())
        && (rejectedUntil.map(commit.time()::isAfter).orElse(true)
            || lineages.stream().anyMatch(it -> it.key().equals(commit.key())));
  }

  public Source keepingLineages(Set<String> keys) {
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages.stream().filter(it -> keys.contains(it.key())).toList(),
        rejected,
        branch,
        formerBranches,
        rejectedUntil,
        headsLostAt);
  }

  public Source retiring(List<DomainName> names) {
    return new Source(
        name,
        founder,
        files,
        joined(names, retired),
        lineages,
        rejected,
        branch,
        formerBranches,
        rejectedUntil,
        headsLostAt);
  }

  public Source losingHeadsAt(long revision) {
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages,
        rejected,
        branch,
        formerBranches,
        rejectedUntil,
        revision);
  }

  public Source with(Branch changed) {
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages,
        rejected,
        Optional.of(changed),
        formerBranches,
        rejectedUntil,
        headsLostAt);
  }

  /// Makes another branch the production branch.
  public Source switchedTo(String next) {
    Branch resumed =
        formerBranches.stream()
            .filter(it -> it.name().equals(next))
            .findFirst()
            .orElse(Branch.named(next));
    Stream<Branch> left = branch.flatMap(it -> it.last().map(last -> it.at(last, 0))).stream();
    List<Branch> former =
        Stream.concat(left, formerBranches.stream())
            .filter(it -> !it.name().equals(next))
            .limit(FORMER_BRANCHES)
            .toList();
    return new Source(
        name,
        founder,
        files,
        retired,
        lineages,
        rejected,
        Optional.of(resumed),
        former,
        rejectedUntil,
        headsLostAt);
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().limit(REMEMBERED).toList();
  }
}
