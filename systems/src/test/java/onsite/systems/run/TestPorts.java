package onsite.systems.run;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Ports for servers that only listen seconds later. They lie below those that the operating system hands out, so no
/// other test gets them by chance meanwhile.
public final class TestPorts {
    private static final int FIRST = 31_000;
    private static final int BLOCKS = 100;
    private static final int BLOCK_SIZE = 10;

    /// Starts somewhere else in each process, in case two run at once.
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() % BLOCKS));

    private TestPorts() {}

    /// The first of ten free ports in a row.
    public static int free() {
        return IntStream.generate(() -> FIRST + NEXT.getAndIncrement() % BLOCKS * BLOCK_SIZE)
                .limit(BLOCKS)
                .filter(first -> IntStream.range(first, first + BLOCK_SIZE).allMatch(RunningSystem::isFree))
                .findFirst()
                .orElseThrow();
    }
}
