package onsite.bench.blocks;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import onsite.systems.blocks.ids.ShortCodeGenerator;
import onsite.systems.blocks.ids.TimeOrderedIds;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

@State(Scope.Benchmark)
public class IdsBenchmark {
    private final ShortCodeGenerator codes = new ShortCodeGenerator("secret".getBytes(StandardCharsets.UTF_8), 0, 0);
    private final TimeOrderedIds ids = new TimeOrderedIds(Clock.systemUTC(), 0);

    @Benchmark
    public ShortCodeGenerator.Code issueACodeThatNobodyCanGuess() {
        return codes.next();
    }

    @Benchmark
    public long issueAnIdThatSortsByTime() {
        return ids.next();
    }
}
