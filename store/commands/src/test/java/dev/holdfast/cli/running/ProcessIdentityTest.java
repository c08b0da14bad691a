package dev.holdfast.cli.running;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProcessIdentityTest {

  @Test
  void aProcessIsFoundByItsIdentity() throws IOException {
    ChildProcess process = Program.of("sleep", "60").start();
    try {
      ProcessIdentity identity = ProcessIdentity.of(process.handle()).orElseThrow();
      assertThat(identity.process()).contains(process.handle());
      assertThat(ProcessIdentity.of(process.pid())).contains(identity);
    } finally {
      process.kill();
    }
  }

  @Test
  void doesNotMatchAnotherProcessWithTheSameId() throws IOException {
    ChildProcess process = Program.of("sleep", "60").start();
    try {
      ProcessIdentity earlier = new ProcessIdentity(process.pid(), "another boot/1");
      assertThat(earlier.process()).isEmpty();
    } finally {
      process.kill();
    }
  }

  @Test
  void doesNotFindAProcessThatHasEnded() throws Exception {
    ChildProcess process = Program.of("sleep", "60").start();
    ProcessIdentity identity = ProcessIdentity.of(process.handle()).orElseThrow();
    process.kill();
    assertThat(identity.process()).isEmpty();
  }
}
