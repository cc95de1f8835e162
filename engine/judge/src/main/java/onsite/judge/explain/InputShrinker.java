package onsite.judge.explain;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import onsite.catalog.JsonSignatureValidator;
import onsite.exercise.Signature;
import onsite.judge.tests.BrokenPackageException;
import onsite.runner.wire.Json;

/// Shrinks a failing input: generates a batch of simpler candidates, tries them all, continues from the simplest that
/// fails, and stops when none fails.
///
/// A form of delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002), with
/// batches instead of single trials, because starting a process costs more than a thousand small tests. Deterministic
/// unless time runs out.
///
/// At most a few megabytes of candidates exist at a time. An input longer than [#LONG] is first cut down, a few
/// candidates at a time, until it's short enough for full batches. If that fails, it stays as it is: nobody reads a
/// long counterexample.
final class InputShrinker {
    private static final int GUESSES_MAX = 500;
    private static final long CHARACTERS_MAX = 1 << 20;

    /// The length in characters above which an input is first cut into pieces.
    private static final int LONG = 16_000;

    private static final int ROUNDS_MAX = 3;
    private static final int GENERATIONS_MAX = 300;

    private final Signature signature;
    private final ShrinkCandidateGenerator reductions;
    private final ShrinkCandidateRunner oracle;
    private final BooleanSupplier outOfTime;
    private final Set<Long> tried = new HashSet<>();

    /// A failing input found while shrinking.
    record Found(String input, int size) {}

    /// @param outOfTime checked before each batch
    InputShrinker(Signature signature, ShrinkCandidateRunner oracle, BooleanSupplier outOfTime) {
        this.signature = signature;
        this.reductions = new ShrinkCandidateGenerator(signature);
        this.oracle = oracle;
        this.outOfTime = outOfTime;
    }

    /// The number of elements in an input.
    static int size(Signature signature, String input) {
        return InputSimplicityOrder.of(signature, parsed(input)).size();
    }

    static boolean isSimpler(Signature signature, String input, String other) {
        return InputSimplicityOrder.of(signature, parsed(input))
                        .compareTo(InputSimplicityOrder.of(signature, parsed(other)))
                < 0;
    }

    /// Sorts inputs, the simplest first.
    static List<String> simplestFirst(Signature signature, List<String> inputs) {
        return inputs.stream()
                .map(input -> InputSimplicityOrder.of(signature, parsed(input)))
                .sorted()
                .map(InputSimplicityOrder::text)
                .toList();
    }

    static JsonNode parsed(String input) {
        try {
            return Json.MAPPER.readTree(input);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no canonical JSON: " + input, e);
        }
    }

    /// @param input on which the submission fails
    /// @return increasingly simple failing inputs, starting with the given one
    List<Found> from(String input) throws IOException, InterruptedException, BrokenPackageException {
        JsonNode best = parsed(input);
        var found = new ArrayList<Found>();
        found.add(new Found(input, size(signature, input)));
        while (found.getLast().input().length() > LONG) {
            Optional<Found> piece = piece(best);
            if (piece.isEmpty()) {
                return found;
            }
            found.add(piece.get());
            best = parsed(piece.get().input());
        }
        int stage = 0;
        int again = 0; // rounds without success on what thinning left over
        ShrinkCandidateGenerator.Stage[] stages = ShrinkCandidateGenerator.Stage.values();
        for (int i = 0; i < GENERATIONS_MAX && stage < stages.length; i++) {
            if (outOfTime.getAsBoolean()) {
                break;
            }
            List<InputSimplicityOrder> guesses = guesses(best, stages[stage]);
            Optional<Found> simpler = simplest(guesses);
            if (simpler.isPresent()) {
                found.add(simpler.get());
                best = parsed(simpler.get().input());
                stage = 0;
                again = 0;
            } else if (guesses.size() < GUESSES_MAX / 2 || ++again == ROUNDS_MAX) {
                stage++;
                again = 0;
            }
        }
        return found;
    }

    /// Finds a piece of a long input that still fails: the smallest one among those tried.
    private Optional<Found> piece(JsonNode input) throws IOException, InterruptedException, BrokenPackageException {
        InputSimplicityOrder bound = InputSimplicityOrder.of(signature, input);
        var batch = new TreeSet<InputSimplicityOrder>();
        long characters = 0;
        for (int cut = 0; cut < ShrinkIndexSubsets.CUTS && !outOfTime.getAsBoolean(); cut++) {
            for (JsonNode guess : reductions.cut(input, cut)) {
                if (JsonSignatureValidator.inputMismatch(signature, guess).isEmpty()) {
                    InputSimplicityOrder simplicity = InputSimplicityOrder.of(signature, guess);
                    if (simplicity.compareTo(bound) < 0 && batch.add(simplicity)) {
                        characters += simplicity.text().length();
                    }
                }
                if (characters > CHARACTERS_MAX) {
                    Optional<Found> found = simplest(List.copyOf(batch));
                    if (found.isPresent()) {
                        return found;
                    }
                    batch.clear();
                    characters = 0;
                }
            }
        }
        return simplest(List.copyOf(batch));
    }

    private Optional<Found> simplest(List<InputSimplicityOrder> guesses)
            throws IOException, InterruptedException, BrokenPackageException {
        List<Optional<ShrinkCandidateRunner.Failing>> outcomes =
                oracle.of(guesses.stream().map(InputSimplicityOrder::text).toList());
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i).isPresent()) {
                InputSimplicityOrder guess = guesses.get(i);
                return Optional.of(new Found(guess.text(), guess.size()));
            }
        }
        return Optional.empty();
    }

    /// The untried candidates, simplest first. If there are too many, takes an even sample.
    private List<InputSimplicityOrder> guesses(JsonNode input, ShrinkCandidateGenerator.Stage stage) {
        InputSimplicityOrder bound = InputSimplicityOrder.of(signature, input);
        var ordered = new TreeSet<InputSimplicityOrder>();
        for (JsonNode guess : reductions.of(input, stage)) {
            if (JsonSignatureValidator.inputMismatch(signature, guess).isEmpty()) {
                InputSimplicityOrder simplicity = InputSimplicityOrder.of(signature, guess);
                if (simplicity.compareTo(bound) < 0 && !tried.contains(fingerprint(simplicity.text()))) {
                    ordered.add(simplicity);
                }
            }
        }
        List<InputSimplicityOrder> chosen = thinned(List.copyOf(ordered));
        chosen.forEach(guess -> tried.add(fingerprint(guess.text())));
        return chosen;
    }

    /// A hash that stands in for the text, to save memory. A collision only skips one candidate.
    private static long fingerprint(String text) {
        long print = 7;
        for (int i = 0; i < text.length(); i++) {
            print = print * 0x100000001b3L ^ text.charAt(i);
        }
        return print;
    }

    private static List<InputSimplicityOrder> thinned(List<InputSimplicityOrder> guesses) {
        long characters =
                guesses.stream().mapToLong(guess -> guess.text().length()).sum();
        double tooMany = Math.max((double) guesses.size() / GUESSES_MAX, (double) characters / CHARACTERS_MAX);
        if (tooMany <= 1) {
            return guesses;
        }
        var chosen = new ArrayList<InputSimplicityOrder>();
        for (double place = 0; place < guesses.size() - 1; place += tooMany) {
            chosen.add(guesses.get((int) place));
        }
        chosen.add(guesses.getLast());
        return chosen;
    }
}
