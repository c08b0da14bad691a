package dev.holdfast.agents.planfile.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Goal: a zone with a slash has a file name that Kubernetes accepts as the key of a ConfigMap.
class PlanFileNameTest {

  @Test
  void twoDotsStandForASlashOnlyBetweenDigits() {
    assertThat(PlanFileName.of(Path.of("0..26.2.0.192.in-addr.arpa.yaml")).map(PlanFileName::zone))
        .contains(DomainName.of("0/26.2.0.192.in-addr.arpa."));
    assertThatThrownBy(() -> PlanFileName.zone("eu..example"))
        .isInstanceOf(InvalidRecordException.class);
  }
}
