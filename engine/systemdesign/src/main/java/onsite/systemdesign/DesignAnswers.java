package onsite.systemdesign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.systemdesign.DesignDiscussion.AskedDive;
import onsite.systemdesign.DesignDiscussion.Message;
import onsite.systemdesign.DesignSession.DiveRun;
import onsite.systemdesign.DesignSession.Line;

/// Collects an interview's words for a reader: the API, the tables, and each deep dive that was asked.
///
/// People say things where they come to mind, so a message can be part of several answers.
public final class DesignAnswers {
    public static final String API_QUESTION =
            "What's your API? For each call, say what goes in, what comes back, and how it can fail.";
    public static final String DATA_QUESTION =
            "What are your tables and their keys? Say which kind of database you'd use, and why.";

    private final DesignSession session;
    private final DesignDiscussion discussion;
    private final DesignNotes notes;
    private final List<Line> lines;

    private DesignAnswers(DesignSession session) {
        this.session = session;
        discussion = session.discussion();
        notes = session.interview().notes();
        lines = session.lines();
    }

    /// Empty for a repair. If no deep dive was asked, the two faults stand in, so skipping them gains nothing.
    public static List<Answer> of(DesignSession session) {
        return session.isRepair() ? List.of() : new DesignAnswers(session).all();
    }

    /// The API and the tables, as far as the candidate wrote them into their fields.
    static List<Exchange> noteFields(DesignSession session) {
        return Stream.of(
                        new Exchange(API_QUESTION, session.written(DesignDiscussion.API)),
                        new Exchange(DATA_QUESTION, session.written(DesignDiscussion.DATA)))
                .filter(each -> !each.candidate().isBlank())
                .toList();
    }

    private List<Answer> all() {
        List<Answer> answers = new ArrayList<>();
        answers.add(answer(AnswerType.DESIGN_API, "API", "", notes.api(), written(DesignDiscussion.API, API_QUESTION)));
        answers.add(answer(
                AnswerType.DESIGN_DATA,
                "Tables and keys",
                numbers(),
                notes.data(),
                written(DesignDiscussion.DATA, DATA_QUESTION)));
        discussion.dives().forEach(asked -> answers.add(dive(asked, conversation(asked))));
        if (discussion.dives().isEmpty()) {
            for (DeepDiveQuestion fault : session.interview().faults()) {
                var unasked = new AskedDive(session.fitted(fault), 0, session.drawing(), session.drawing());
                answers.add(dive(unasked, List.of()));
            }
        }
        // A model counts its own help, so the reader counts it again.
        if (session.converses() && lines.stream().anyMatch(line -> !line.model().isEmpty())) {
            String context = session.interview().problem()
                    + "\nThe prepared faults, the simulation's results, and questions about them aren't hints or nudges.";
            answers.add(new Answer(
                    AnswerType.INDEPENDENCE,
                    "The help you got",
                    context,
                    Map.of(),
                    DesignTurns.conversation(session, "")));
        }
        return answers;
    }

    private Answer answer(
            AnswerType type, String title, String more, Map<String, String> specific, List<Exchange> conversation) {
        var filled = new HashMap<String, String>();
        specific.forEach((id, note) -> filled.put(id, session.scale().fill(note)));
        return new Answer(type, title, session.scale().fill(notes.context()) + more, filled, conversation);
    }

    /// A note field, and every message that may be about the same topic.
    private List<Exchange> written(String topic, String question) {
        Stream<Exchange> said = discussion.messages().stream()
                .filter(it -> it.isGeneral() || it.noticed().contains(topic))
                .map(it -> exchange(it, it.line() - 1));
        return Stream.concat(
                        Stream.of(new Exchange(question, session.written(topic).strip())), said)
                .toList();
    }

    /// The messages of a deep dive, and those from elsewhere that it may build on.
    private List<Exchange> conversation(AskedDive asked) {
        DeepDiveQuestion dive = asked.wording();
        String topic = DesignDiscussion.topic(dive);
        boolean buildsOn = dive.event().isEmpty()
                && (discussion.noticed(topic) || !session.answer(dive).isEmpty());
        List<Exchange> conversation = new ArrayList<>(buildsOn ? noteFields(session) : List.of());
        for (Message message : discussion.messages()) {
            if (message.dive().equals(dive.id())) {
                conversation.add(exchange(message, asked.line()));
            } else if (message.noticed().contains(topic)
                    || (buildsOn && message.isGeneral() && message.line() < asked.line())
                    || (dive.isGrowth() && message.phase() == DesignPhase.WRAP_UP)) {
                conversation.add(exchange(message, message.line() - 1));
            }
        }
        return conversation;
    }

    /// A message, with what the interviewer said since the one before it.
    ///
    /// @param from the first line that may be included
    private Exchange exchange(Message message, int from) {
        int first = message.line();
        while (first > from && !lines.get(first - 1).candidate()) {
            first--;
        }
        return new Exchange(
                lines.subList(first, message.line()).stream().map(Line::text).collect(Collectors.joining(" ")),
                message.text());
    }

    private Answer dive(AskedDive asked, List<Exchange> conversation) {
        DeepDiveQuestion dive = asked.wording();
        String question = session.scale().fill(dive.ask());
        boolean reworded = !session.interview().deepDives().contains(dive);
        String explain = dive.event().isEmpty() ? "" : " Explain why, and what you'd do about it.";
        return answer(
                AnswerType.DESIGN_DIVE,
                "Deep dive: " + (reworded ? "lost machine" : dive.id().replace('-', ' ')),
                numbers() + "\n\nThe question: " + question + work(asked),
                reworded ? DesignNotes.LOST_MACHINE : notes.dives().getOrDefault(dive.id(), Map.of()),
                conversation.isEmpty() ? List.of(new Exchange(question + explain, "")) : conversation);
    }

    private String numbers() {
        DesignInterview interview = session.interview();
        return interview.facts(session.level()).stream()
                .map(fact -> session.scale().fill(fact.confirmed()))
                .filter(fact -> fact.chars().anyMatch(Character::isDigit))
                .collect(Collectors.joining(
                        ". ",
                        "\n\nThis interview's numbers: ",
                        ". About %s requests a second at peak."
                                .formatted(MetricFormat.count(interview.load(session.scale())))));
    }

    /// The drawing, what the simulation made of it, and what the candidate changed.
    private String work(AskedDive asked) {
        if (asked.after().isBlank()) {
            return "";
        }
        DeepDiveQuestion dive = asked.wording();
        Optional<DiveRun> first = session.runs().first(dive);
        List<String> parts = new ArrayList<>();
        parts.add("A measure that's already in the drawing counts as a fix if the candidate names it.");
        parts.add("Their drawing:\n" + asked.before().strip());
        first.ifPresent(run -> parts.add("Simulated: " + session.result(dive, run)));
        if (!asked.after().equals(asked.before())) {
            parts.add("During this question, they changed it to:\n"
                    + asked.after().strip());
        }
        session.last(dive)
                .filter(run -> !first.equals(Optional.of(run)))
                .ifPresent(run -> parts.add("The last simulation: " + session.result(dive, run)));
        return "\n\n" + String.join("\n\n", parts);
    }
}
