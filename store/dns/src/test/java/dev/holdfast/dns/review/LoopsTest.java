package dev.holdfast.dns.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.record.DomainName;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoopsTest {

  @Test
  void followsEachNameOfALongLoopOnce() {
    List<DomainName> names =
        IntStream.range(0, 100_000).mapToObj(i -> DomainName.of(i + ".")).toList();
    AtomicInteger lookups = new AtomicInteger();

    var loops =
        Loops.among(
            names,
            name -> {
              assertThat(lookups.incrementAndGet()).isLessThanOrEqualTo(names.size());
              return List.of(
                  names.get(
                      (Integer.parseInt(name.toString().replace(".", "")) + 1) % names.size()));
            });

    assertThat(loops).containsOnlyKeys(names.getLast());
  }
}
