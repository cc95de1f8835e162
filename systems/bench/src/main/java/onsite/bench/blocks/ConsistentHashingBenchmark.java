package onsite.bench.blocks;

import java.util.List;
import java.util.stream.IntStream;
import onsite.systems.blocks.consistenthashing.Ring;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/// Ten nodes with 128 positions each.
@State(Scope.Benchmark)
public class ConsistentHashingBenchmark {
    private final Ring ring = new Ring(IntStream.range(0, 10).boxed().toList());
    private final List<String> keys =
            IntStream.range(0, 1_024).mapToObj(i -> "user:" + i).toList();
    private int next;

    @Benchmark
    public int findTheOwnerOfAKey() {
        next = (next + 1) % keys.size();
        return ring.owner(keys.get(next));
    }

    @Benchmark
    public Ring addANode() {
        return ring.with(10);
    }
}
