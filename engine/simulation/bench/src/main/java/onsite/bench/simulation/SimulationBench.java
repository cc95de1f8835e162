package onsite.bench.simulation;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.LongToDoubleFunction;
import onsite.simulation.design.Architecture;
import onsite.simulation.design.ArchitectureFile;
import onsite.simulation.run.Simulation;
import onsite.simulation.run.SimulationResult;

/// Prints millions of events per second on one core. Every simulator gets the same queue, and
/// should measure the same wait.
public final class SimulationBench {
    private static final double LOAD = 0.8;
    private static final long REQUESTS = 2_000_000;

    /// The first rounds warm up the JIT.
    private static final int ROUNDS = 4;

    private static final double BAR = 10;

    private SimulationBench() {}

    /// @param words the project's root folder
    public static void main(String[] words) throws IOException {
        Path designs = Path.of(words[0], "content/designs");
        print("simulator", "events a second", "mean wait");
        queue("plain loop", SimulationBench::plainLoop);
        queue("SSJ 3.3.1", requests -> new SsjQueue(LOAD).meanWait(requests));
        Architecture queue = read("""
                        load: {rate: %s/s}
                        run: {warmup: 0s, duration: %.0fs}
                        entry: api
                        components: {api: {servers: 1, service: exponential 1s}}
                        """.formatted(LOAD, Math.min(2_500_000, REQUESTS / LOAD)));
        double fast = onsite("Onsite", queue, "api");
        double real = onsite(
                "Onsite, a news feed", read(Files.readString(designs.resolve("news-feed/reference.yaml"))), "feed");
        System.out.printf(
                Locale.ROOT, "%nThe bar is %.0f million: %s.%n", BAR, Math.min(fast, real) >= BAR ? "held" : "missed");
    }

    private static Architecture read(String yaml) {
        return ArchitectureFile.read(yaml, (line, sentence) -> {
                    throw new IllegalArgumentException(line + ": " + sentence);
                })
                .orElseThrow();
    }

    /// A request is two events: it arrives, and it leaves.
    private static void queue(String name, LongToDoubleFunction meanWait) {
        double best = 0;
        double wait = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long began = cpuNanos();
            wait = meanWait.applyAsDouble(REQUESTS);
            best = Math.max(best, 2e3 * REQUESTS / (cpuNanos() - began));
        }
        print(name, millions(best), seconds(wait));
    }

    private static double onsite(String name, Architecture design, String component) {
        double best = 0;
        double wait = 0;
        for (int round = 0; round < ROUNDS; round++) {
            long began = cpuNanos();
            SimulationResult run = Simulation.run(design);
            best = Math.max(best, 1e3 * run.events() / (cpuNanos() - began));
            wait = run.whole().component(component).meanWait().value();
        }
        print(name, millions(best), wait < 1e-3 ? "" : seconds(wait));
        return best;
    }

    /// The minimal simulation of this queue: each wait follows from the previous one (Lindley's recursion).
    private static double plainLoop(long requests) {
        var random = new SplittableRandom(1);
        double wait = 0;
        double sum = 0;
        for (long i = 0; i < requests; i++) {
            sum += wait;
            wait = Math.max(0, wait + random.nextExponential() - random.nextExponential() / LOAD);
        }
        return sum / requests;
    }

    /// Thread CPU time, so that other programs on this machine don't count.
    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static String millions(double perMicrosecond) {
        return String.format(Locale.ROOT, "%.1f million", perMicrosecond);
    }

    private static String seconds(double wait) {
        return String.format(Locale.ROOT, "%.4f s", wait);
    }

    private static void print(String name, String speed, String wait) {
        System.out.printf("%-22s%18s%14s%n", name, speed, wait);
    }
}
