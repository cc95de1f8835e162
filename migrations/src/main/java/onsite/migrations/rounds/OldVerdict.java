package onsite.migrations.rounds;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Judgement;
import onsite.exercise.Verdict;
import onsite.exercise.text.HumanFormat;
import onsite.migrations.json.Journal;

/// The parts of a stored judgement that old rules looked at.
record OldVerdict(JsonNode json) {
    /// Words from the messages of the failures of a computer, which are no verdict.
    private static final Pattern HOST_FAILURE = Pattern.compile(
            "the disk is full\\.|can't access one of its own files|one of its own files is missing"
                    + "|out of processes or file handles|doesn't allow programs|the sandbox didn't start|kept pausing or stopping it");

    static Optional<OldVerdict> of(Journal journal, String submission) {
        return journal.judgement(submission).map(OldVerdict::new);
    }

    Verdict verdict() {
        return verdict(json);
    }

    static Verdict verdict(JsonNode judged) {
        return Stream.of(Verdict.values())
                .filter(each -> each.code().equals(judged.path("verdict").asText()))
                .findFirst()
                .orElseThrow();
    }

    boolean isAccepted() {
        return verdict() == Verdict.ACCEPTED;
    }

    boolean isHostFailure() {
        return verdict() == Verdict.JUDGE_ERROR
                && HOST_FAILURE.matcher(json.at("/failure/message").asText()).find();
    }

    String label() {
        boolean misfit = verdict() == Verdict.COMPILE_ERROR
                && json.at("/diagnostics/0/message")
                        .asText()
                        .startsWith("Your code compiles, but it doesn't fit this problem: ");
        return misfit ? "Wrong Signature" : verdict().label();
    }

    int testsPassed() {
        return json.at("/tests/passed").asInt();
    }

    int testsTotal() {
        return json.at("/tests/total").asInt();
    }

    Stream<JsonNode> cases() {
        return json.path("cases").valueStream();
    }

    /// Empty if the field is missing or null.
    Optional<String> text(String pointer) {
        return Optional.of(json.at(pointer))
                .filter(value -> !value.isMissingNode() && !value.isNull())
                .map(JsonNode::asText);
    }

    Optional<ComplexityClass> growth(String pointer) {
        return text(pointer).flatMap(ComplexityClass::of);
    }

    Optional<Judgement.FollowUp> followUp() {
        return text("/followUp/question")
                .map(question -> new Judgement.FollowUp(
                        question,
                        json.at("/followUp/slow").asBoolean(),
                        Optional.empty(),
                        json.at("/followUp/bruteForce").asBoolean()));
    }

    /// Why it failed, if no test shows that; otherwise empty.
    String reason() {
        return text("/failure/message")
                .filter(message -> !message.isBlank()
                        && json.at("/failure/test").asText("").isEmpty())
                .map(message -> HumanFormat.capitalize(message) + (message.endsWith(".") ? "" : "."))
                .orElse("");
    }
}
