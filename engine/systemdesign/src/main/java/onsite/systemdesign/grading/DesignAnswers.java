package onsite.systemdesign.grading;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Line;
import onsite.rubrics.Answer;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Exchange;
import onsite.systemdesign.DeepDiveQuestion;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.DesignNotes;
import onsite.systemdesign.Invariant;
import onsite.systemdesign.MetricFormat;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.drawing.DrawingAnnotations;
import onsite.systemdesign.session.DesignDiscussion;
import onsite.systemdesign.session.DesignDiscussion.AskedDive;
import onsite.systemdesign.session.DesignDiscussion.Message;
import onsite.systemdesign.session.DesignPhase;
import onsite.systemdesign.session.DesignSession;
import onsite.systemdesign.session.DesignSession.DiveRun;

/// Collects an interview's words for a reader: the API, the tables, each deep dive, and each [Invariant].
///
/// People say things where they come to mind, so a message can be part of several answers.
public final class DesignAnswers {
    public static final String API_QUESTION =
            "What's your API? For each call, say what goes in, what comes back, and how it can fail.";
    public static final String DATA_QUESTION =
            "What are your tables and their keys? Say which kind of database you'd use, and why.";

    private static final String DESIGN_QUESTION = "How does your design work, and why does it handle the load?";
    private static final String SOUND_DESIGN =
            "The design provides the required features. The drawing has every part that the explanation relies on, and"
                    + " shows how data gets written and read. An estimate of the load backs the main choices.";
    private static final String DRAWING_QUESTION = "What did you write on your drawing?";

    /// The time that a deep dive would have taken.
    private static final Duration DIVE_TIME = Duration.ofMinutes(3);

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

    /// With the interview's usual length.
    public static List<Answer> of(DesignSession session) {
        return of(session, Duration.ofMinutes(session.interview().minutes()));
    }

    /// Empty for a repair.
    ///
    /// @param allowed the time on the interview's clock
    public static List<Answer> of(DesignSession session, Duration allowed) {
        return session.isRepair() ? List.of() : new DesignAnswers(session).all(allowed);
    }

    /// The API and the tables, as far as the candidate wrote them into their fields or on the drawing.
    public static List<Exchange> noteFields(DesignSession session) {
        return Stream.of(
                        new Exchange(API_QUESTION, session.written(DesignDiscussion.API)),
                        new Exchange(DATA_QUESTION, session.written(DesignDiscussion.DATA)),
                        new Exchange(DRAWING_QUESTION, new DrawingAnnotations(session.drawing()).all()))
                .filter(each -> !each.candidate().isBlank())
                .toList();
    }

    private List<Answer> all(Duration allowed) {
        List<Answer> answers = new ArrayList<>();
        if (!session.isSimulated()) {
            answers.add(wholeDesign());
        }
        answers.add(answer(AnswerType.DESIGN_API, "API", "", notes.api(), written(DesignDiscussion.API, API_QUESTION)));
        answers.add(answer(
                AnswerType.DESIGN_DATA,
                "Tables and keys",
                numbers(),
                notes.data(),
                written(DesignDiscussion.DATA, DATA_QUESTION)));
        discussion.dives().forEach(asked -> answers.add(dive(asked, conversation(asked))));
        for (DeepDiveQuestion dive : skipped(allowed)) {
            var unasked = new AskedDive(session.fitted(dive), 0, session.drawing(), session.drawing());
            answers.add(dive(unasked, aboutInvariantsOf(dive)));
        }
        session.invariants().forEach(each -> answers.add(invariant(each)));
        answers.addAll(new ModelClaims(session).answers(explanations()));
        // A model counts its own help, so the reader counts it again.
        if (lines.stream().anyMatch(Line::byModel)) {
            String prepared = session.isSimulated()
                    ? "\nThe prepared faults, the simulation's results, and questions about them"
                    : "\nThe prepared deep dives, and questions about them,";
            String context = session.interview().problem() + prepared + " aren't hints or nudges.";
            answers.add(new Answer(
                    AnswerType.INDEPENDENCE,
                    "The help you got",
                    context,
                    Map.of(),
                    DesignTurns.conversation(session, "")));
        }
        return answers;
    }

    /// Takes the place of the measurements.
    private Answer wholeDesign() {
        List<Exchange> conversation = new ArrayList<>(List.of(new Exchange(DESIGN_QUESTION, "")));
        conversation.addAll(explanations());
        String drawing = session.design().hasDrawn()
                ? "\n\nTheir final drawing, which nothing has run or checked:\n"
                        + session.drawing().strip()
                : "\n\nThey drew nothing.";
        return answer(
                AnswerType.ANSWER,
                "Your design and drawing",
                numbers() + drawing,
                Map.of("sound", SOUND_DESIGN),
                conversation);
    }

    /// Without the interviewer's lines, which say the notes back.
    private List<Exchange> explanations() {
        List<Exchange> conversation = new ArrayList<>(noteFields(session));
        discussion.messages().stream()
                .filter(message -> !message.asks())
                .forEach(message -> conversation.add(new Exchange("", message.text())));
        return conversation;
    }

    /// The deep dives that weren't asked, as far as there was time for them. If none was asked, that's at least
    /// the two faults, or the first two questions.
    private List<DeepDiveQuestion> skipped(Duration allowed) {
        List<DeepDiveQuestion> main = session.isSimulated()
                ? session.interview().faults()
                : session.interview().deepDives().subList(0, 2);
        List<DeepDiveQuestion> atLeast = discussion.dives().isEmpty() ? main : List.of();

        long timeFor = allowed.minus(session.usedBeforeWrapUp()).dividedBy(DIVE_TIME);
        Stream<DeepDiveQuestion> unasked = session.interview().deepDives(session.level()).stream()
                .filter(dive -> !discussion.wasAsked(dive) && session.isUnlocked(dive))
                .limit(Math.max(0, timeFor));
        return Stream.concat(atLeast.stream(), unasked).distinct().toList();
    }

    /// The replies to the invariants that ask the same thing as a deep dive.
    private List<Exchange> aboutInvariantsOf(DeepDiveQuestion dive) {
        List<String> topics = session.invariants().stream()
                .filter(each -> each.dive().equals(Optional.of(dive.id())))
                .map(Invariant::topic)
                .toList();
        return discussion.messages().stream()
                .filter(it -> topics.contains(it.dive()))
                .map(it -> exchange(it, it.line() - 1))
                .toList();
    }

    /// Everything that the candidate explained counts. A question that got no explanation is left out, so that the
    /// follow-ups ask it if it's still open.
    private Answer invariant(Invariant invariant) {
        String question = invariant.question(session);
        List<Exchange> conversation = new ArrayList<>(noteFields(session));
        for (Message message : discussion.messages()) {
            boolean isReply = message.dive().equals(invariant.topic()) && session.isAnswered(invariant);
            if (isReply || !message.asks()) {
                conversation.add(exchange(message, Math.max(0, message.line() - 2)));
            }
        }
        addIgnoredProbe(conversation, invariant.topic());
        if (invariant.name().equals(Invariant.LAG)) {
            return answer(
                    AnswerType.DESIGN_DIVE,
                    invariant.name(),
                    "\n\nThe question: " + question,
                    Map.of(
                            "effect",
                            "a replica may not have the latest write yet, so a read can return old data",
                            "fix",
                            invariant.note()),
                    conversation.isEmpty() ? List.of(new Exchange(question, "")) : conversation);
        }
        String drawing = session.design()
                .understood()
                .map(design -> DrawingDescription.of(design, session.drawing(), session.scale()))
                .map("\n\nTheir final drawing:\n"::concat)
                .orElse("");
        String risk = invariant
                .risk(session)
                .map(found -> "\n\nA program found this risk: “" + found + "”")
                .orElse("");
        return answer(
                AnswerType.DESIGN_INVARIANT,
                invariant.name(),
                drawing + risk,
                Map.of("prevented", invariant.note(), "question", question),
                conversation.isEmpty() ? List.of(new Exchange(question, "")) : conversation);
    }

    private void addIgnoredProbe(List<Exchange> conversation, String key) {
        if (!conversation.isEmpty()) {
            discussion
                    .ignoredProbe(key)
                    .ifPresent(probe -> conversation.add(new Exchange(Answer.FOLLOW_UP + probe, "")));
        }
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
                .filter(it -> it.isGeneral()
                        || it.noticed().contains(topic)
                        || it.dive().startsWith(Invariant.TOPIC)
                        || !it.asks())
                .map(it -> exchange(it, it.line() - 1));
        List<Exchange> conversation = new ArrayList<>();
        conversation.add(new Exchange(question, session.written(topic).strip()));
        var annotations = new DrawingAnnotations(session.drawing());
        String drawn = topic.equals(DesignDiscussion.DATA) ? annotations.aboutData() : annotations.aboutApi();
        if (!drawn.isEmpty()) {
            conversation.add(new Exchange(DRAWING_QUESTION, drawn));
        }
        conversation.addAll(said.toList());
        if (topic.equals(DesignDiscussion.DATA)) {
            // The closing question has no answer of its own, and this one has its messages.
            addIgnoredProbe(conversation, DesignPhase.WRAP_UP.id());
        }
        return conversation;
    }

    /// The messages of a deep dive, and those from elsewhere that it may build on.
    private List<Exchange> conversation(AskedDive asked) {
        DeepDiveQuestion dive = asked.wording();
        String topic = DesignDiscussion.topic(dive);
        boolean buildsOn = discussion.noticed(topic) || !session.answer(dive).isEmpty();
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
        conversation.addAll(aboutInvariantsOf(dive));
        addIgnoredProbe(conversation, dive.id());
        return conversation;
    }

    /// A message, with what the interviewer said since the one before it.
    ///
    /// @param from the first line that may be included
    private Exchange exchange(Message message, int from) {
        int first = message.line();
        while (first > from && !lines.get(first - 1).byCandidate()) {
            first--;
        }
        return new Exchange(
                lines.subList(first, message.line()).stream().map(Line::words).collect(Collectors.joining(" ")),
                message.text());
    }

    private Answer dive(AskedDive asked, List<Exchange> conversation) {
        DeepDiveQuestion dive = asked.wording();
        String question = session.scale().fill(dive.ask());
        DeepDiveQuestion prepared = session.interview().dive(dive.id()).orElseThrow();
        boolean reworded = !prepared.when().equals(dive.when());
        var specific = new HashMap<>(notes.dives().getOrDefault(dive.id(), Map.of()));
        if (!prepared.strong().equals(dive.strong())) {
            specific.put("effect", "a dead cache has nothing behind it, so the calls that need it fail");
            specific.put("fix", dive.strong() + " " + specific.getOrDefault("fix", ""));
        }
        String explain = dive.event().isEmpty() ? "" : " Explain why, and what you'd do about it.";
        String name = session.isSimulated() ? dive.id().replace('-', ' ') : HumanFormat.truncate(question, 60);
        return answer(
                AnswerType.DESIGN_DIVE,
                "Deep dive: " + (reworded ? "lost machine" : name),
                numbers() + "\n\nThe question: " + question + work(asked),
                reworded ? DesignNotes.LOST_MACHINE : specific,
                conversation.isEmpty() ? List.of(new Exchange(question + explain, "")) : conversation);
    }

    private String numbers() {
        DesignInterview interview = session.interview();
        if (!interview.isSimulated()) {
            return session.confirmed().stream()
                    .map(fact -> "\n- " + fact.confirmed())
                    .collect(Collectors.joining(
                            "",
                            "\n\n"
                                    + "The candidate may assume whatever the interviewer left open. The facts that they"
                                    + " were told, if any:",
                            ""));
        }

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
        parts.add("Removing a required feature, or the call that provides it, isn't a fix.");
        parts.add("Their drawing:\n" + asked.before().strip());
        first.ifPresent(run -> parts.add("Simulated: " + session.results().result(dive, run)));
        if (dive.isGrowth() && hasSizedParts()) {
            parts.add("The program chose the size of some parts, which decides what runs out first. So also accept"
                    + " another part, if the candidate's reason for it is sound, and judge their fix by that"
                    + " part.");
        }
        if (!asked.after().equals(asked.before())) {
            parts.add("During this question, they changed it to:\n"
                    + asked.after().strip());
        }
        session.results()
                .last(dive)
                .filter(run -> !first.equals(Optional.of(run)))
                .ifPresent(run ->
                        parts.add("The last simulation: " + session.results().result(dive, run)));
        return "\n\n" + String.join("\n\n", parts);
    }

    private boolean hasSizedParts() {
        return session.design()
                .understood()
                .filter(it -> !it.design().elastic().isEmpty())
                .isPresent();
    }
}
