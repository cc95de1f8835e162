package onsite.concurrency;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Map;
import java.util.function.Function;
import onsite.runner.wire.Json;

/// The JSON task that the Go and Python explorers read from standard input.
final class ExplorationTask {

    private ExplorationTask() {}

    /// @param times how many times to explore the submission, each time in a different order
    /// @param program converts a test program to this language's format
    static byte[] json(
            Kata kata, Map<String, String> files, int times, Function<Kata.Program, Map<String, Object>> program)
            throws JsonProcessingException {
        return Json.MAPPER.writeValueAsBytes(Map.of(
                "file", kata.file(),
                "class", kata.type(),
                "knownAs", kata.knownAs(),
                "submission", files.getOrDefault(kata.file(), ""),
                "reference", kata.reference(),
                "times", times,
                "programs", kata.programs().stream().map(program).toList()));
    }
}
