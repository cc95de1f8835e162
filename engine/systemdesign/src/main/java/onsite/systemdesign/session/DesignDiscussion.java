package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import onsite.exercise.interview.Level;
import onsite.rubrics.AnswerType;
import onsite.rubrics.Prober;
import onsite.rubrics.Rubric;
import onsite.rubrics.Turn.Probe;
import onsite.systemdesign.DeepDiveQuestion;

/// Tracks what each of the candidate's messages was about, and picks the follow-up question for an explanation.
public final class DesignDiscussion {
    public static final String API = "api";
    public static final String DATA = "data";
    public static final String DESIGN = "design";

    public static final String API_QUESTION =
            "What's your API? For each call, say what goes in, what comes back, and how it can fail.";
    public static final String DATA_QUESTION =
            "What are your tables and their keys? Say which kind of database you'd use, and why.";

    private static final Rubric DIVE = AnswerType.DESIGN_DIVE.rubric();

    /// The most follow-up questions in one deep dive or step. They can't react to the answer.
    public static final int PLAIN_PROBES_MAX = 2;

    /// The criteria that a deep dive's own question asks for.
    public static final Set<String> ASKED_FOR = Set.of("effect", "fix");

    /// @param line its index in the transcript
    /// @param dive the id of the deep dive that was open, an `Invariant.topic`, or empty
    /// @param asks whether it's only a question
    /// @param noticed the topics that a model found covered for the first time
    public record Message(String text, int line, DesignPhase phase, String dive, boolean asks, Set<String> noticed) {
        /// Whether it describes the design as a whole, rather than asking for a requirement or answering a deep
        /// dive.
        public boolean isGeneral() {
            return phase == DesignPhase.DESIGN || (dive.isEmpty() && !asks);
        }
    }

    /// @param wording as the candidate heard it
    /// @param line the index of the question in the transcript
    /// @param before the drawing at that moment
    /// @param after the drawing as the candidate left it during this deep dive
    public record AskedDive(DeepDiveQuestion wording, int line, String before, String after) {}

    /// The follow-up questions of one deep dive or step, and the criteria that need none.
    private record Progress(List<Probe> asked, Set<String> covered) {}

    private final Level level;
    private final List<Message> messages = new ArrayList<>();
    private final Map<String, AskedDive> dives = new LinkedHashMap<>();
    private final Map<String, Progress> progress = new HashMap<>();
    private final Set<String> noticed = new HashSet<>();
    private final Map<String, String> openProbes = new HashMap<>();

    DesignDiscussion(Level level) {
        this.level = level;
    }

    /// The id under which a model reports that the candidate has covered a deep dive before it was asked.
    public static String topic(DeepDiveQuestion dive) {
        return topic(dive.id());
    }

    private static String topic(String dive) {
        return "dive-" + dive;
    }

    public List<Message> messages() {
        return List.copyOf(messages);
    }

    /// In the order in which they were first asked.
    public List<AskedDive> dives() {
        return List.copyOf(dives.values());
    }

    public boolean wasAsked(DeepDiveQuestion dive) {
        return dives.containsKey(dive.id());
    }

    void notice(String topic) {
        noticed.add(topic);
    }

    public boolean noticed(String topic) {
        return noticed.contains(topic);
    }

    /// The candidate's explanations, one a line.
    String said(Predicate<Message> which) {
        return messages.stream()
                .filter(it -> !it.asks() && which.test(it))
                .map(Message::text)
                .collect(Collectors.joining("\n"));
    }

    /// Records that a deep dive is being asked.
    ///
    /// @return the question, which goes one level deeper if the candidate has already covered it
    String ask(DeepDiveQuestion dive, int line, String drawing) {
        boolean isNew = dives.putIfAbsent(dive.id(), new AskedDive(dive, line, drawing, drawing)) == null;
        if (!noticed(topic(dive))) {
            return dive.ask();
        }
        String deeper = DIVE.deeper().getFirst();
        if (isNew) {
            progress(topic(dive)).asked().add(new Probe("fix", deeper));
            progress(topic(dive)).covered().addAll(ASKED_FOR);
        }
        return "I was going to ask: “%s” You've already talked about that, so let's go deeper. %s"
                .formatted(dive.ask(), deeper);
    }

    void drew(DeepDiveQuestion dive, String drawing) {
        dives.computeIfPresent(
                dive.id(), (_, asked) -> new AskedDive(asked.wording(), asked.line(), asked.before(), drawing));
    }

    /// @param dive the id of the open deep dive, or empty
    void hear(String text, boolean asks, List<String> covered, int line, DesignPhase phase, String dive) {
        Set<String> fresh = covered.stream().filter(noticed::add).collect(Collectors.toSet());
        messages.add(new Message(text, line, phase, dive, asks, fresh));
        progress(dive, phase).covered().addAll(covered);
        if (!asks || !text.contains("?")) {
            dropProbe(probeKey(dive, phase));
        }
    }

    /// Records a follow-up question, until the candidate replies to it or reruns the fault.
    void awaitReply(String dive, DesignPhase phase, String question) {
        openProbes.put(probeKey(dive, phase), question);
    }

    void dropProbe(String key) {
        openProbes.remove(key);
    }

    private static String probeKey(String dive, DesignPhase phase) {
        return dive.isEmpty() ? phase.id() : dive;
    }

    /// Picks the next follow-up question.
    ///
    /// @param dive the id of the open deep dive or invariant, or empty
    /// @param proposed a model's question; may be empty
    Optional<Probe> nextProbe(
            String dive, DesignPhase phase, Set<String> alsoCovered, Optional<Probe> proposed, int limit) {
        Progress sofar = progress(dive, phase);
        Set<String> covered = new HashSet<>(sofar.covered());
        covered.addAll(alsoCovered);
        Rubric rubric =
                dive.isEmpty() ? general(phase, proposed.map(Probe::topic).orElse("")) : DIVE;
        return new Prober(rubric, level, limit).next(sofar.asked(), covered, proposed);
    }

    /// Records a follow-up question that the interviewer has asked.
    void probed(String dive, DesignPhase phase, Probe probe) {
        progress(dive, phase).asked().add(probe);
        awaitReply(dive, phase, probe.question());
    }

    /// Outside a deep dive, the only prepared questions are those that fit any claim about a design.
    private static Rubric general(DesignPhase phase, String topic) {
        List<String> deeper = switch (topic) {
            case API -> AnswerType.DESIGN_API.rubric().deeper();
            case DATA -> AnswerType.DESIGN_DATA.rubric().deeper();
            default -> phase.compareTo(DesignPhase.DESIGN) < 0 ? List.of() : DIVE.deeper();
        };
        return new Rubric(phase.label(), List.of(), deeper);
    }

    private Progress progress(String dive, DesignPhase phase) {
        return progress(dive.isEmpty() ? phase.id() : topic(dive));
    }

    private Progress progress(String key) {
        return progress.computeIfAbsent(key, _ -> new Progress(new ArrayList<>(), new HashSet<>()));
    }
}
