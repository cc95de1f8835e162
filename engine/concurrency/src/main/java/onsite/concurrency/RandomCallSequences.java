package onsite.concurrency;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/// Random single-threaded sequences of a test program's calls. They find logic errors that need no concurrency, such as
/// refilling a token at the wrong time.
///
/// The same program always gets the same sequences. The explorers run them on the submission and on the reference
/// solution, and compare the results.
///
/// @param all the sequences, as indices into the program's calls
/// @param interrupts whether a blocked call is interrupted, so that the sequence can continue
record RandomCallSequences(List<List<Integer>> all, boolean interrupts) {
    /// The number of sequences for a single-threaded program, whose calls can come in any order.
    private static final int MANY = 60;

    /// The number of sequences for a multi-threaded program. Its calls can depend on each other (`unlockRead`
    /// follows `lockRead`, and `first` runs only once), so whole threads are shuffled.
    private static final int FEW = 8;

    private static final int CALLS_MAX = 14;

    private static final RandomCallSequences NONE = new RandomCallSequences(List.of(), false);

    RandomCallSequences {
        all = List.copyOf(all);
    }

    static RandomCallSequences of(Kata.Program program) {
        if (program.prints().isPresent()) {
            return NONE; // the reference can't make these calls one after another
        }
        if (program.depth() != Kata.Depth.FULL) {
            return NONE;
        }
        List<List<Integer>> parts = parts(program);
        var random = new Random(1);
        var all = new ArrayList<List<Integer>>();
        for (int i = 0; i < (program.isSequential() ? MANY : FEW); i++) {
            Collections.shuffle(parts, random);
            var calls = new ArrayList<Integer>();
            parts.forEach(calls::addAll);
            while (program.isSequential() && calls.size() < CALLS_MAX) {
                calls.addAll(parts.get(random.nextInt(parts.size())));
            }
            if (!all.contains(calls)) {
                all.add(calls);
            }
        }
        return new RandomCallSequences(all, program.interrupts());
    }

    /// Returns the units to shuffle: single calls, or each thread's calls as a group.
    private static List<List<Integer>> parts(Kata.Program program) {
        var parts = new ArrayList<List<Integer>>();
        int position = 0;
        for (List<String> calls : program.inOrder().values()) {
            var part = new ArrayList<Integer>();
            for (String call : calls) {
                if (!call.startsWith(Kata.Program.INTERRUPT)) {
                    part.add(position);
                }
                position++;
            }
            if (program.isSequential()) {
                part.forEach(call -> parts.add(List.of(call)));
            } else if (!part.isEmpty()) {
                parts.add(part);
            }
        }
        return parts;
    }

    /// Such as `0 3 3 1;2 0 1 1`.
    String text() {
        return all.stream()
                .map(calls -> calls.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(";"));
    }

    /// Wraps a failing sequence as a one-thread program, for display.
    ///
    /// @param calls the sequence's calls, in order
    static Kata.Program shown(Kata.Program program, List<String> calls) {
        var all = new ArrayList<>(List.of(program.create()));
        all.addAll(calls);
        Map<String, List<String>> threads = new LinkedHashMap<>(Map.of("T", all));
        return new Kata.Program(
                "One thread makes these calls, one after another.",
                program.create(),
                threads,
                List.of(),
                program.prints(),
                program.depth(),
                program.promises(),
                program.words());
    }
}
