package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.Evidence;
import onsite.interviewer.Move;
import onsite.interviewer.Observation;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.rubrics.Exchange;
import onsite.rubrics.RouteRequest;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.conversation.DesignTurns;
import onsite.systemdesign.drawing.DiagramShapeExtractor;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.routes.DataFlow;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.DrawnArrows;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.OpenQuestions;
import onsite.systemdesign.routes.ResultAssumptions;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignEvent.Trial;
/// Before a simulation, the interviewer says the design back, and asks about what's still open.

public final class ReadBack {
    public static final Topic TOPIC = new Topic.Instruction("review");

    private static final String IS_RIGHT = "Did I get that right?";

    private final DesignSession now;
    private final DesignProgress progress;

    ReadBack(DesignSession now, DesignProgress progress) {
        this.now = now;
        this.progress = progress;
    }

    /// What happens once the candidate agrees; empty if the interviewer isn't waiting for that.
    public Optional<Trial> pending() {
        return progress.pendingTrial;
    }

    /// Whether the candidate has drawn or explained something since a model last took notes.
    public boolean needsNotes() {
        int explanations = now.countExplanations();
        return explanations > 0
                && now.design().understood().isPresent()
                && progress.traced
                        .filter(it -> it.drawing().equals(now.drawing()) && it.messages() == explanations)
                        .isEmpty();
    }

    public RouteRequest request() {
        DesignInterview interview = now.interview();
        Map<String, String> requests = new HashMap<>();
        for (RequestType type : interview.requests()) {
            // The others would suggest how the design should work.
            requests.put(
                    type.id(),
                    type.needs().stream()
                            .findFirst()
                            .map(RequestPathRequirement::says)
                            .orElse(""));
        }
        DrawnArrows drawn = DrawnArrows.of(now.drawing());
        List<Exchange> conversation = DesignTurns.conversation(now, "").stream()
                .filter(each -> !each.candidate().isBlank())
                .toList();
        return new RouteRequest(
                interview.problem(),
                requests,
                interview.given(),
                DiagramShapeExtractor.names(now.drawing()),
                drawn.forModel(),
                conversation,
                now.transcribed());
    }

    /// The questions for the simulation that's pending, or else for the one that would come next.
    public List<OpenQuestion> questions() {
        return questions(pending().orElse(now.results().takesPredictions() ? Trial.FAULT : Trial.PEAK));
    }

    private List<OpenQuestion> questions(Trial trial) {
        return now.design().understood().stream()
                .flatMap(design -> {
                    var open = new OpenQuestions(design, now.scale());
                    Stream<OpenQuestion> aboutFault = trial == Trial.FAULT
                            ? now.discussed().stream().flatMap(dive -> open.before(dive).stream())
                            : Stream.empty();
                    return Stream.concat(open.beforePeak().stream(), aboutFault);
                })
                .toList();
    }

    /// The questions that the candidate has passed over, and that are still open.
    public List<OpenQuestion> skipped() {
        return progress.skipped.isEmpty()
                ? List.of()
                : questions(Trial.FAULT).stream()
                        .filter(question -> progress.skipped.contains(question.id()))
                        .toList();
    }

    public boolean hasQuestion() {
        return asking().isPresent();
    }

    /// The one that the interviewer is waiting for.
    public Optional<OpenQuestion> asking() {
        return pending().flatMap(trial -> unasked(trial).findFirst());
    }

    private Stream<OpenQuestion> unasked(Trial trial) {
        return questions(trial).stream().filter(question -> !progress.skipped.contains(question.id()));
    }

    /// Empty if there's no such question or note, or the value doesn't fit it.
    public Optional<Decision> answer(String id, String value, Evidence evidence) {
        return now.design()
                .understood()
                .flatMap(design -> Stream.of(
                                questions().stream(),
                                questions(Trial.FAULT).stream(),
                                design.decisions().stream().map(each -> OpenQuestion.about(each.subject(), design)))
                        .flatMap(it -> it)
                        .filter(question -> question.id().equals(id))
                        .findFirst()
                        .flatMap(question -> question.answer(value, evidence, design)));
    }

    /// Whether the candidate has to agree to something, or be asked something, before this simulation.
    public boolean isDue(Trial trial) {
        if (now.design().understood().isEmpty()) {
            return false;
        }
        boolean hasProposals = !now.observations().proposedEstimates().isEmpty()
                && !now.sheet().areEstimatesFrozen();
        boolean isTrusted = !progress.confirmedRoutes.isEmpty()
                && progress.traced
                        .filter(it -> it.examined() && it.drawing().equals(now.drawing()))
                        .isPresent();
        boolean hasGuesses = !isTrusted
                && (!changedRoutes().isEmpty() || !proposedDecisions().isEmpty());
        return hasProposals || hasGuesses || unasked(trial).findAny().isPresent();
    }

    private List<Decision> proposedDecisions() {
        return now.design().understood().stream()
                .flatMap(design -> design.decisions().stream())
                .filter(each -> !each.evidence().counts())
                .toList();
    }

    /// Says back what's new, and then asks.
    public DesignEvent.Review begin(Trial trial) {
        List<String> sentences = new ArrayList<>(List.of(sayBack()));
        if (!now.sheet().areEstimatesFrozen() && !now.isRepair()) {
            now.observations().proposedEstimates().forEach(each -> sentences.add(readBack(each)));
            if (progress.confirmedRoutes.isEmpty()
                    && !now.sheet().missingEstimates().isEmpty()) {
                sentences.add("If you want to estimate %s, do that before I run it."
                        .formatted(now.sheet().missingEstimates().stream()
                                .map(each -> "“" + each.label() + "”")
                                .collect(Collectors.joining(" or "))));
            }
        }
        sentences.add(unasked(trial).findFirst().map(OpenQuestion::ask).orElse(IS_RIGHT));
        return new DesignEvent.Review(trial, String.join("\n", sentences).strip());
    }

    private String readBack(Observation.Estimate heard) {
        String label = now.interview().estimates().stream()
                .filter(each -> each.id().equals(heard.id()))
                .map(Estimate::label)
                .findFirst()
                .orElse("");
        return "I have %s for “%s.”".formatted(now.sheet().resultOf(heard), label);
    }

    /// The routes and settings that the candidate hasn't gone on with yet; empty if there are none.
    public String sayBack() {
        List<String> sentences = new ArrayList<>();
        List<String> changed = changedRoutes();
        if (!changed.isEmpty()) {
            var wording = new RouteWording(now.design().understood().orElseThrow(), now.scale());
            sentences.add(progress.confirmedRoutes.isEmpty() ? "Let me say that back." : "Here's what I have now.");
            wording.routes().forEach((requests, words) -> {
                if (!Collections.disjoint(requests, changed)) {
                    sentences.add(words);
                }
            });
            if (progress.confirmedRoutes.isEmpty()) {
                sentences.addAll(wording.remarks());
            }
        }
        proposedDecisions().forEach(each -> sentences.add(each.sentence()));
        return String.join("\n", sentences);
    }

    private List<String> changedRoutes() {
        return now.design().understood().stream()
                .flatMap(design -> design.routes().entrySet().stream())
                .filter(route -> !progress.confirmedRoutes.contains(digest(route)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String digest(Map.Entry<String, List<RouteStep>> route) {
        Stream<String> steps = route.getValue().stream()
                .map(step -> step.from() + ">" + step.to() + step.writes() + step.beforeReply());
        return Integer.toHexString((route.getKey() + steps.sorted().toList()).hashCode());
    }

    /// What the interviewer says once the candidate has answered a question, or corrected a note.
    ///
    /// @param before the interview before that
    public Reply resume(DesignSession before) {
        List<String> sentences = new ArrayList<>();
        now.design().understood().ifPresent(design -> {
            Set<String> known = new HashSet<>(before.review().digests());
            design.routes().entrySet().stream()
                    .filter(route -> !known.contains(digest(route)))
                    .forEach(route -> sentences.add(new RouteWording(design, now.scale())
                            .route(now.interview().requests().stream()
                                    .filter(type -> type.id().equals(route.getKey()))
                                    .findFirst()
                                    .orElseThrow())));
        });
        sentences.add(asking().map(OpenQuestion::ask).orElse("If the rest is right, I'll run it. Shall I?"));
        return Reply.about(Move.SPEAK, TOPIC, String.join("\n", sentences));
    }

    /// Whether [#resume] has anything to say that the candidate hasn't heard.
    public boolean differsFrom(DesignSession before) {
        return !digests().equals(before.review().digests())
                || !asking().map(OpenQuestion::id)
                        .equals(before.review().asking().map(OpenQuestion::id));
    }

    private List<String> digests() {
        return now.design().understood().stream()
                .flatMap(design -> design.routes().entrySet().stream())
                .map(ReadBack::digest)
                .toList();
    }

    /// @param wasAsked whether the candidate has seen the open questions
    public DesignEvent.Confirm confirmation(boolean wasAsked) {
        return new DesignEvent.Confirm(
                digests(), wasAsked ? questions().stream().map(OpenQuestion::id).toList() : List.of());
    }

    /// The requirements that depend on a question that the candidate passed over.
    List<RequestPathRequirement> unanswered(UnderstoodDesign design) {
        List<RequestPathRequirement> unmet = new ArrayList<>();
        for (RequestType type : now.interview().requests()) {
            if (new OpenQuestions(design, now.scale())
                    .acknowledgment(type)
                    .filter(it -> progress.skipped.contains(it.id()))
                    .isEmpty()) {
                continue;
            }
            if (type.mustBeStored()) {
                unmet.add(DataFlow.unstored(type));
            } else {
                type.needs().stream()
                        .filter(need -> need.timing() == RequestPathRequirement.Timing.WAITS)
                        .forEach(unmet::add);
            }
        }
        return unmet;
    }

    /// What the candidate hasn't drawn, set or agreed to; empty if the drawing can't be simulated.
    public Optional<ResultAssumptions> assumptions() {
        return now.design()
                .understood()
                .map(design ->
                        new ResultAssumptions(design, now.scale(), guessedRoutes(design), unconfirmedNotes(design)));
    }

    private List<String> guessedRoutes(UnderstoodDesign design) {
        return design.routes().entrySet().stream()
                .filter(route -> !progress.agreedRoutes.contains(digest(route)) && !isEntered(route.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean isEntered(String request) {
        return Optional.ofNullable(progress.stated.routes().get(request))
                .filter(route -> !route.byModel() && route.drawing().equals(now.drawing()))
                .isPresent();
    }

    private List<Decision> unconfirmedNotes(UnderstoodDesign design) {
        return Stream.concat(
                        design.decisions().stream(),
                        progress.stated.decisions().stream().filter(this::overridesKind))
                .filter(each -> !each.evidence().equals(Evidence.ENTERED) && !progress.agreedNotes.contains(each))
                .toList();
    }

    /// The routes show which boxes are clients, but no other kind.
    private boolean overridesKind(Decision note) {
        return note.subject().name() == Decision.Name.KIND
                && !note.value().equals(Decision.CLIENT)
                && DrawnArrows.of(now.drawing()).shapes().stream()
                        .anyMatch(shape -> shape.name().equals(note.subject().part())
                                && !shape.type().kind().id().equals(note.value()));
    }
}
