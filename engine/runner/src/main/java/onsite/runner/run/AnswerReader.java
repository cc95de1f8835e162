package onsite.runner.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import onsite.exercise.Driver;
import onsite.exercise.Signature;
import onsite.runner.wire.AnswerDecoder;
import onsite.runner.wire.Json;
import onsite.runner.wire.WrongShapeException;

/// Parses the harness's answer stream. Ignores lines without the nonce, which the submission printed or forged.
final class AnswerReader {

    private final String prefix;
    private final LimitWatchdog watch;
    private FunctionSubmissionRunner.Listener listener = (_, _) -> true;
    /// The index of the listener's first test.
    private int firstHeard;
    private final List<Decoder> expected = new ArrayList<>();
    private boolean hurries;
    private final AnswerLineReader lines;
    private final List<RunLog.Outcome> outcomes = new ArrayList<>();
    private Optional<RunLog.Unloadable> unloadable = Optional.empty();
    private Optional<RunLog.Unloadable> doubt = Optional.empty();

    private interface Decoder {
        String decode(String payload) throws WrongShapeException;
    }

    AnswerReader(String nonce, LimitWatchdog watch, InputStream output, long bytesMax) {
        this.prefix = nonce + " ";
        this.watch = watch;
        this.lines = new AnswerLineReader(output, bytesMax, watch::heard);
    }

    List<RunLog.Outcome> outcomes() {
        return outcomes;
    }

    Optional<RunLog.Unloadable> unloadable() {
        return unloadable;
    }

    /// A likely cause of the first test's failure: parameter types that differ from the signature's.
    Optional<RunLog.Unloadable> doubt() {
        return doubt;
    }

    /// Registers more inputs whose answers are expected.
    void expect(Signature signature, List<String> inputs) {
        var decoder = new AnswerDecoder(signature);
        inputs.forEach(input -> expected.add(payload -> decoder.decode(input, payload)));
    }

    /// Like [#expect(Signature, List)], and hands their outcomes to a listener.
    void expect(Signature signature, List<String> inputs, FunctionSubmissionRunner.Listener next) {
        firstHeard = expected.size();
        listener = next;
        expect(signature, inputs);
    }

    /// Registers one more expected memory measurement.
    void expectWeight() {
        expected.add(payload -> payload);
    }

    /// Limits the rest of the run's CPU time once a test has thrown.
    void hurryAfterError() {
        hurries = true;
    }

    /// Reads until the harness reports that it's done.
    ///
    /// @return whether every test was answered
    boolean readToEnd() {
        return read(false) && outcomes.size() == expected.size();
    }

    /// Reads until all expected answers have arrived.
    ///
    /// @return false if the process ended first
    boolean readExpected() {
        return outcomes.size() >= expected.size() || (read(true) && outcomes.size() >= expected.size());
    }

    private boolean read(boolean onlyExpected) {
        try {
            for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                if (line.get().startsWith(prefix)
                        && (take(line.get()) || (onlyExpected && outcomes.size() >= expected.size()))) {
                    return true;
                }
            }
        } catch (AnswerLineReader.TooLong e) {
            watch.end(RunLog.Ending.ANSWERS);
        } catch (IOException e) {
            // the process was killed during the read; keep what arrived
        }
        return false;
    }

    /// @return whether to stop reading
    private boolean take(String line) {
        String[] parts = line.substring(prefix.length()).split(" ", 3);
        if (parts.length < 3) {
            return false;
        }
        String payload = parts[2];
        long cpuMicros = micros(parts[1]);
        switch (parts[0]) {
            case "ok" -> {
                return outcomes.size() < expected.size() && isEnoughWith(answered(payload, cpuMicros));
            }
            case "wrong" -> {
                return isEnoughWith(new RunLog.Malformed(payload, cpuMicros));
            }
            case "error" -> {
                return isEnoughWith(threw(payload, cpuMicros));
            }
            case "step" -> {
                boolean isEnough = !listener.stepped(payload);
                if (isEnough) {
                    watch.end(RunLog.Ending.FAILED);
                }
                return isEnough;
            }
            case "doubt" -> {
                if (outcomes.isEmpty()) {
                    doubt = Optional.of(misfit(payload));
                }
                return false;
            }
            case "entry" -> unloadable = Optional.of(misfit(payload));
            case "compile" -> unloadable = Optional.of(unloadable(RunLog.Unloadable.Kind.SYNTAX, payload));
            case "load" -> unloadable = Optional.of(unloadable(RunLog.Unloadable.Kind.THREW, payload));
            case "end" -> {
                return true;
            }
            default -> {
                return false;
            }
        }
        return unloadable.isPresent();
    }

    private RunLog.Outcome answered(String payload, long cpuMicros) {
        try {
            return new RunLog.Answered(expected.get(outcomes.size()).decode(payload), cpuMicros);
        } catch (WrongShapeException e) {
            return new RunLog.Malformed(String.valueOf(e.getMessage()), cpuMicros);
        }
    }

    private static RunLog.Unloadable misfit(String changes) {
        return new RunLog.Unloadable(RunLog.Unloadable.Kind.ENTRY, changes, "", 0, 0);
    }

    private static long micros(String nanos) {
        try {
            return Math.max(0, Long.parseLong(nanos) / 1_000);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    /// Records a test's outcome.
    ///
    /// @return whether to stop reading, because the listener ended the run
    private boolean isEnoughWith(RunLog.Outcome outcome) {
        if (outcomes.size() >= expected.size()) {
            return false;
        }
        watch.answered();
        outcomes.add(outcome);
        if (hurries && outcome instanceof RunLog.Threw) {
            watch.failed();
        }
        if (listener.goesOn(outcomes.size() - 1 - firstHeard, outcome)) {
            return false;
        }
        watch.end(RunLog.Ending.FAILED);
        return true;
    }

    private static RunLog.Outcome threw(String payload, long cpuMicros) {
        JsonNode json = parsed(payload);
        String message = json.path("message").asText("");
        int rejection = message.indexOf(Driver.REJECTION);
        if (rejection >= 0) {
            return new RunLog.Malformed(message.substring(rejection + Driver.REJECTION.length()), cpuMicros);
        }
        return new RunLog.Threw(
                json.path("type").asText("an error"), message, json.path("line").asInt(0), cpuMicros);
    }

    private static RunLog.Unloadable unloadable(RunLog.Unloadable.Kind kind, String payload) {
        JsonNode json = parsed(payload);
        String type = json.path("type").asText("");
        String message = json.path("message").asText("");
        return new RunLog.Unloadable(
                kind,
                type.isEmpty() ? message : type + ": " + message,
                json.path("file").asText(""),
                json.path("line").asInt(0),
                json.path("column").asInt(0));
    }

    private static JsonNode parsed(String payload) {
        try {
            return Json.MAPPER.readTree(payload);
        } catch (JsonProcessingException e) {
            return Json.MAPPER.createObjectNode();
        }
    }
}
