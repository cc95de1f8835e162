package onsite.systemdesign.session;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.interviewer.Move;
import onsite.interviewer.Reply;
import onsite.interviewer.Topic;
import onsite.systemdesign.RequestPathRequirement;
import onsite.systemdesign.RequestType;
import onsite.systemdesign.estimates.Estimate;
import onsite.systemdesign.routes.DataFlow;
import onsite.systemdesign.routes.Decision;
import onsite.systemdesign.routes.DrawnArrows;
import onsite.systemdesign.routes.Evidence;
import onsite.systemdesign.routes.OpenQuestion;
import onsite.systemdesign.routes.OpenQuestions;
import onsite.systemdesign.routes.ResultAssumptions;
import onsite.systemdesign.routes.RouteStep;
import onsite.systemdesign.routes.RouteWording;
import onsite.systemdesign.routes.UnderstoodDesign;
import onsite.systemdesign.session.DesignEvent.Trial;
/// Says the design back, and asks about what's still open: before a guided round's simulations, and before the final
/// one of any round.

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

    /// The questions for the simulation that's pending, or else for the one that would come next.
    public List<OpenQuestion> questions() {
        return questions(pending().orElse(now.results().takesPredictions() ? Trial.FAULT : Trial.PEAK));
    }

    /// Those about the peak, and about the open deep dive's fault, whether it has run or not.
    public List<OpenQuestion> openQuestions() {
        return questions(Trial.FAULT);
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
        boolean hasGuesses = !changedRoutes().isEmpty() || !proposedDecisions().isEmpty();
        return hasGuesses || unasked(trial).findAny().isPresent();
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
        List<Estimate> missing = now.sheet().missingEstimates();
        if (!now.sheet().areEstimatesFrozen()
                && !now.isRepair()
                && progress.confirmedRoutes.isEmpty()
                && !missing.isEmpty()) {
            sentences.add("If you want to enter an estimate for %s, do that before I run it."
                    .formatted(missing.stream()
                            .map(each -> "“" + each.label() + "”")
                            .collect(Collectors.joining(" or "))));
        }
        sentences.add(unasked(trial).findFirst().map(OpenQuestion::ask).orElse(IS_RIGHT));
        return new DesignEvent.Review(trial, String.join("\n", sentences).strip());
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
        sentences.add(asking().map(OpenQuestion::ask).orElse("If the rest is right, run it."));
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
