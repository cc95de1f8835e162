package onsite.rubrics;

import static onsite.rubrics.Answers.allBut;
import static onsite.rubrics.Answers.answer;
import static onsite.rubrics.Answers.findings;
import static onsite.rubrics.Answers.story;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import onsite.exercise.KebabCaseEnum;

/// Replies to reading requests. It only knows what a request shows, and the exam's labels.
///
/// @param onExam what it finds in an exam answer
/// @param onOthers what it finds in any other answer
record FakeModel(Function<Exam.Item, Map<String, Finding>> onExam, Function<Answer, Map<String, Finding>> onOthers) {
    /// Agrees with every label, and likes every other answer.
    static final FakeModel CAPABLE = new FakeModel(FakeModel::labels, Answers::allBut);

    /// Finds every criterion everywhere, with real quotes.
    static final FakeModel FLATTERER = new FakeModel(item -> allBut(item.answer()), Answers::allBut);

    static Map<String, Finding> labels(Exam.Item item) {
        Map<String, Finding> findings = new HashMap<>(findings(item.answer(), _ -> false));
        item.yes().forEach((id, quote) -> findings.put(id, new Finding(true, quote, "")));
        return findings;
    }

    /// Like [#CAPABLE], but quotes words that the candidate never said.
    static FakeModel misquoting() {
        return new FakeModel(FakeModel::labels, _ -> allBut(story("I saved the company.")));
    }

    /// The answers in a request.
    static JsonNode shown(String request) {
        String start = "## Answers\n\n```json\n";
        try {
            return Resources.JSON.readTree(request.substring(request.indexOf(start) + start.length()));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    String reply(String request) {
        ObjectNode reply = Resources.JSON.createObjectNode();
        for (JsonNode shown : shown(request)) {
            List<String> words = shown.findValuesAsText("candidate");
            AnswerType type = KebabCaseEnum.of(
                            AnswerType.class, shown.path("rubric").asText())
                    .orElseThrow();
            ObjectNode about = reply.putObject(shown.path("id").asText());
            Exam.WHOLE.items().stream()
                    .filter(item -> item.answer().words().equals(words))
                    .findFirst()
                    .map(onExam)
                    .orElseGet(() -> onOthers.apply(answer(type, words.getFirst())))
                    .forEach((id, found) -> about.putObject(id)
                            .put("why", found.why())
                            .put("answer", found.yes() ? "yes" : "no")
                            .put("quote", found.quote()));
        }
        return reply.toPrettyString();
    }
}
