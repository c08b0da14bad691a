package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.Protocol;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Formats;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.replica.codec.PreviousFormat;
import dev.holdfast.replica.codec.StateHash;
import dev.holdfast.replica.codec.StateReader;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.FailurePolicy;
import dev.holdfast.wanted.HealthCheck;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pool;
import dev.holdfast.wanted.PooledSet;
import dev.holdfast.wanted.ProbeOptions;
import dev.holdfast.wanted.ProbeOptions.Header;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Goal: release 0.5.0, which refuses the header `Host`, finds it in no log entry and no backup.
class StoredHostHeaderTest {

  private static final DomainName NAME = DomainName.of("www.example.");
  private static final Header HOST = new Header("Host", "www.example", false);
  private static final Header REGION = new Header("X-Region", "eu", false);

  @Test
  void aPlanWithTheHeaderNeedsFormatTen() {
    assertThat(Formats.of(stage(1, REGION))).isEqualTo(9);
    assertThat(Formats.of(Formats.fitted(stage(1, REGION, HOST), 9))).isEqualTo(10);
  }

  @Test
  void aBackupForFormatNineLacksOnlyThatHeader() throws IOException {
    assertThat(savedHeaders(10, HOST, REGION)).containsExactly(HOST, REGION);
    assertThat(savedHeaders(9, HOST, REGION)).containsExactly(REGION);
    assertThat(savedHeaders(9, HOST)).isEmpty();
  }

  private static List<Header> savedHeaders(int format, Header... headers) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PreviousFormat.write(withSealedPlan(headers), format, out);
    State read = StateReader.read(new ByteArrayInputStream(out.toByteArray()));
    assertThat(StateHash.of(read)).isEqualTo(Digest.ofContent(out.toByteArray()));
    Intent intent = read.plans().sealedNewestFirst().getFirst().contents().intent(NAME);
    return intent.definition().pooled().getFirst().check().probeOptions().headers();
  }

  private static State withSealedPlan(Header... headers) {
    PlanOrigin origin =
        new PlanOrigin(PlanOrigin.Source.FILES, "planner", new FilesVersion(1, 1), false, true);
    Request open = Request.of("ada", new Command.OpenPlan(Optional.of(origin)));
    var opened = Protocol.apply(State.begunIn(Formats.NEWEST), open, Instant.EPOCH);
    long plan = ((Outcome.PlanOpened) opened.reply().outcome()).generation();
    var staged =
        Protocol.apply(opened.state(), Request.of("ada", stage(plan, headers)), Instant.EPOCH);
    var sums = (Outcome.RecordSetsStaged) staged.reply().outcome();
    Command seal = new Command.SealPlan(plan, sums.digest(), sums.endpoints(), sums.recordSets());
    return Protocol.apply(staged.state(), Request.of("ada", seal), Instant.EPOCH).state();
  }

  private static Command stage(long plan, Header... headers) {
    RecordSet all = FormatStory.addresses(60, 1);
    Pool pool =
        new Pool("main", List.of(new Pool.Member(all.rdata().getFirst(), 1, Pool.Status.OBEY)));
    HealthCheck.Options check =
        new HealthCheck.Options(HealthCheck.Protocol.HTTP, 8080, "www.example", "/")
            .with(
                new ProbeOptions(
                    List.of(), "", List.of(headers), Optional.empty(), false, List.of()));
    PooledSet set = new PooledSet(all, List.of(pool), FailurePolicy.STANDARD, List.of(), check);
    Intent intent = Intent.of(new Definition(List.of(set), List.of()));
    return new Command.StageRecordSets(
        plan, 0, List.of(new Command.Desired(NAME, RecordSets.of(all), intent)));
  }
}
