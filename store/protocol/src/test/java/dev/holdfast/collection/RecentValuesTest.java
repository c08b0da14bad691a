package dev.holdfast.collection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Recent values behave like a sorted map, with any gaps between their places.
class RecentValuesTest {

  private static final int CHANGES = 3_000;

  @Test
  @Tag("thorough")
  void behavesLikeATreeMapUnderRandomChanges() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      TreeMap<Long, String> model = new TreeMap<>();
      RecentValues<String> recent = RecentValues.empty();
      long next = random.nextInt(100);
      for (int i = 0; i < CHANGES; i++) {
        if (model.isEmpty() || random.nextInt(100) < ((i / 500) % 2 == 0 ? 80 : 30)) {
          next += 1 + (random.nextInt(20) == 0 ? random.nextInt(1_000) : 0);
          model.put(next, "value " + i);
          recent = recent.plus(next, "value " + i);
        } else {
          model.pollFirstEntry();
          recent = recent.withoutFirst();
        }
        String when = "seed %d, change %d".formatted(seed, i);
        assertThat(recent.size()).as(when).isEqualTo(model.size());
        if (i % 50 == 0) {
          assertSame(recent, model, random, when);
        }
      }
    }
  }

  private static void assertSame(
      RecentValues<String> recent, TreeMap<Long, String> model, Random random, String when) {
    assertThat(List.copyOf(recent.entrySet())).as(when).isEqualTo(List.copyOf(model.entrySet()));
    assertThat(recent).as(when).isEqualTo(RecentValues.copyOf(model)).hasSameHashCodeAs(model);
    if (!model.isEmpty()) {
      assertThat(recent.firstPlace()).as(when).isEqualTo(model.firstKey());
      assertThat(recent.lastPlace()).as(when).isEqualTo(model.lastKey());
      long spread = model.lastKey() - model.firstKey() + 10;
      for (int i = 0; i < 20; i++) {
        long place = model.firstKey() - 5 + random.nextLong(spread);
        assertThat(recent.get(place)).as(when).isEqualTo(model.get(place));
        assertThat(List.copyOf(recent.after(place).entrySet()))
            .as(when)
            .isEqualTo(List.copyOf(model.tailMap(place, false).entrySet()));
        assertThat(recent.after(place)).as(when).hasSize(model.tailMap(place, false).size());
      }
    }
  }

  @Test
  void changesDoNotAffectEarlierVersions() {
    List<RecentValues<Integer>> rows = new ArrayList<>();
    rows.add(RecentValues.empty());
    for (int i = 0; i < 500; i++) {
      RecentValues<Integer> last = rows.getLast();
      rows.add(i % 3 == 2 ? last.withoutFirst() : last.plus(i, i));
    }
    RecentValues<Integer> again = RecentValues.empty();
    for (int i = 0; i < 500; i++) {
      assertThat(rows.get(i)).isEqualTo(again);
      again = i % 3 == 2 ? again.withoutFirst() : again.plus(i, i);
    }
  }

  @Test
  void differencesAreTheValuesRemovedAndAdded() {
    RecentValues<String> before =
        RecentValues.<String>empty().plus(1, "a").plus(2, "b").plus(100, "c");
    RecentValues<String> after = before.withoutFirst().plus(101, "d").withoutFirst().plus(500, "e");

    assertThat(differences(before, after)).containsExactly("-1 a", "-2 b", "+101 d", "+500 e");
    assertThat(differences(before, before)).isEmpty();
    assertThat(differences(RecentValues.empty(), before)).containsExactly("+1 a", "+2 b", "+100 c");
    assertThat(differences(before, RecentValues.empty())).containsExactly("-1 a", "-2 b", "-100 c");
    assertThat(differences(before, RecentValues.<String>empty().plus(200, "f")))
        .containsExactly("-1 a", "-2 b", "-100 c", "+200 f");
  }

  private static List<String> differences(RecentValues<String> before, RecentValues<String> after) {
    List<String> changes = new ArrayList<>();
    before.differences(
        after,
        (place, was, is) -> {
          was.ifPresent(value -> changes.add("-%d %s".formatted(place, value)));
          is.ifPresent(value -> changes.add("+%d %s".formatted(place, value)));
        });
    return changes;
  }

  @Test
  void refusesPlacesThatDoNotIncrease() {
    RecentValues<String> row = RecentValues.<String>empty().plus(7, "a");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> row.plus(7, "b"))
        .withMessage("place 7 is not behind place 7");
    assertThatIllegalArgumentException().isThrownBy(() -> RecentValues.empty().plus(-1, "b"));
  }

  @Test
  void anEmptyRowHasNoFirstOrLastPlace() {
    assertThat(RecentValues.empty()).isEmpty();
    assertThatExceptionOfType(NoSuchElementException.class)
        .isThrownBy(() -> RecentValues.empty().firstPlace());
    assertThatExceptionOfType(NoSuchElementException.class)
        .isThrownBy(() -> RecentValues.empty().lastPlace());
    assertThatExceptionOfType(NoSuchElementException.class)
        .isThrownBy(() -> RecentValues.empty().withoutFirst());
  }

  @Test
  void findsValuesAcrossBlocksAndGaps() {
    TreeMap<Long, String> model = new TreeMap<>();
    List.of(0L, 1L, 62L, 64L, 70L, 300L, 301L, 1000L)
        .forEach(place -> model.put(place, "value " + place));
    RecentValues<String> recent = RecentValues.copyOf(model);
    while (!model.isEmpty()) {
      assertSame(recent, model, new Random(1), "from " + model.firstKey());
      assertThat(recent.containsKey(64L)).isEqualTo(model.containsKey(64L));
      model.pollFirstEntry();
      recent = recent.withoutFirst();
    }
    assertThat(recent).isEmpty();
  }
}
