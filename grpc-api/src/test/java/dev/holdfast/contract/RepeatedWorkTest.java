package dev.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RepeatedWorkTest {

  private final AtomicInteger turns = new AtomicInteger();

  @Test
  void continuesAfterExceptionsAndErrors() throws InterruptedException {
    AtomicBoolean open = new AtomicBoolean(true);
    Thread thread =
        RepeatedWork.start(
            "test",
            open::get,
            () -> {
              switch (turns.incrementAndGet()) {
                case 1 -> throw new IllegalStateException("first");
                case 2 -> throw new StackOverflowError();
                case 3 -> throw new InterruptedException();
                default -> open.set(false);
              }
            });
    thread.join();
    assertThat(turns).hasValue(4);
  }

  @Test
  void namesWorkThatKeepsFailingUntilItSucceeds() {
    AtomicBoolean broken = new AtomicBoolean(true);
    RepeatedWork work =
        new RepeatedWork(
            "answering",
            () -> {
              if (broken.get()) {
                throw new IllegalStateException("no memory");
              }
            });

    work.run();
    assertThat(RepeatedWork.failing()).isEmpty();
    work.run();
    work.run();
    assertThat(RepeatedWork.failing())
        .containsExactly("answering fails: java.lang.IllegalStateException: no memory");
    broken.set(false);
    work.run();
    assertThat(RepeatedWork.failing()).isEmpty();
  }

  @Test
  void optionalWorkNeverCountsAsFailing() throws InterruptedException {
    RepeatedWork.startOptional(
            "saving memory",
            () -> turns.get() < 5,
            () -> {
              throw new IllegalArgumentException("turn " + turns.incrementAndGet());
            })
        .join();

    assertThat(turns).hasValue(5);
    assertThat(RepeatedWork.failing()).isEmpty();
  }

  @Test
  void endsWhenItsThreadIsInterrupted() {
    RepeatedWork work =
        new RepeatedWork(
            "test",
            () -> {
              turns.incrementAndGet();
              Thread.currentThread().interrupt();
              new Semaphore(0).acquire();
            });

    assertThatThrownBy(work::runUntilInterrupted).isInstanceOf(InterruptedException.class);
    assertThat(turns).hasValue(1);
  }
}
