package dev.holdfast.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The head is the commit `c`, whose parent is `b`.
class CommitOrderTest {

  private final CommitOrder order = new CommitOrder(commit("c", 30, "b"));
  private long head = CommitOrder.FIRST;

  private static Fields commit(String key, int second, String ancestor) {
    return fields(
        "{key: %s, time: '2026-01-01T00:00:%dZ', ancestors: [%s]}"
            .formatted(key, second, ancestor));
  }

  private static Fields fields(String json) {
    return new Fields(1, "commit", JsonParser.parseString(json).getAsJsonObject());
  }

  /// @param flag the one member of the zone that is true
  private boolean passes(Fields commit, String ancestry, String flag) {
    Fields zone = fields("{ancestry: %s}".formatted(ancestry));
    for (String member : List.of("on_branch", "accepted", "left_by_all")) {
      zone.object().addProperty(member, member.equals(flag));
    }
    long number = order.accept(commit, zone);
    boolean passes = number >= head;
    head = Math.max(head, number);
    return passes;
  }

  @Test
  void aDescendantAndTheHeadItselfPass() {
    assertThat(passes(commit("c", 30, "b"), "unknown", "")).isTrue();
    assertThat(passes(commit("d", 20, "c"), "after", "")).isTrue();
  }

  @Test
  void anAncestorDoesNotPassWhateverItsCloneSays() {
    assertThat(passes(commit("b", 40, "a"), "after", "on_branch")).isFalse();
    assertThat(passes(commit("a", 40, ""), "before", "on_branch")).isFalse();
  }

  @Test
  void aShallowCloneIsOrderedByCommitTimes() {
    assertThat(passes(commit("x", 20, ""), "unknown", "")).isFalse();
    assertThat(passes(commit("y", 40, ""), "unknown", "")).isTrue();
  }

  @Test
  void aDivergedCommitPassesOnlyFromTheProductionBranch() {
    assertThat(passes(commit("x", 40, "b"), "apart", "")).isFalse();
    assertThat(passes(commit("x", 40, "b"), "apart", "on_branch")).isTrue();
    assertThat(passes(commit("c", 30, "b"), "apart", "on_branch")).isFalse();
  }

  @Test
  void filesWithoutACommitDoNotFollowOne() {
    assertThat(passes(fields("{key: ''}"), "unknown", "")).isFalse();
  }

  @Test
  void peopleMayGoBack() {
    assertThat(passes(commit("b", 20, "a"), "before", "left_by_all")).isTrue();
    assertThat(passes(commit("a", 10, ""), "before", "accepted")).isTrue();
  }
}
