package onsite.interviewer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What the interviewer has noted about one exercise, oldest first.
public record Observations(List<Observation> all) {
    public static final Observations NONE = new Observations(List.of());

    private static final String SAID_BACK = "said-back:";

    public Observations {
        all = List.copyOf(all);
    }

    /// Whether a line asked the candidate to confirm what was proposed.
    static boolean isSaidBack(Line line) {
        return line.topic() instanceof Topic.Instruction(String id) && id.startsWith(SAID_BACK);
    }

    Observations with(List<Observation> more) {
        return new Observations(Stream.concat(all.stream(), more.stream()).toList());
    }

    private <T extends Observation> Stream<T> of(Class<T> type) {
        return all.stream().filter(type::isInstance).map(type::cast);
    }

    boolean hasDryRun() {
        return of(Observation.DryRun.class).findAny().isPresent();
    }

    boolean hasPlanThatCounts() {
        return of(Observation.Plan.class).anyMatch(plan -> plan.evidence().counts());
    }

    /// The latest time, or the latest space.
    private Optional<Observation.Complexity> latest(boolean time) {
        return of(Observation.Complexity.class)
                .filter(each -> isTime(each) == time)
                .reduce((_, later) -> later);
    }

    private static boolean isTime(Observation.Complexity complexity) {
        return !complexity.costs().time().isEmpty();
    }

    /// Whether it adds something, so that nobody has to confirm the same thing twice.
    boolean isNews(Observation observation) {
        if (observation instanceof Observation.Plan plan) {
            return (plan.evidence().counts() || !hasPlanThatCounts()) && !all.contains(observation);
        }
        if (observation instanceof Observation.Complexity said) {
            return latest(isTime(said))
                    .filter(known -> known.costs().equals(said.costs()))
                    .filter(known ->
                            known.evidence().counts() || !said.evidence().counts())
                    .isEmpty();
        }
        return !all.contains(observation);
    }

    /// Such as `your approach` and `O(n) time`.
    private List<String> describe(Predicate<Evidence> wanted) {
        List<String> parts = new ArrayList<>();
        of(Observation.Plan.class)
                .reduce((_, later) -> later)
                .filter(plan -> wanted.test(plan.evidence()))
                .ifPresent(_ -> parts.add("your approach"));
        Stream.concat(latest(true).stream(), latest(false).stream())
                .filter(each -> wanted.test(each.evidence()))
                .forEach(each -> parts.add(each.costs().sentence().replaceFirst("\\.$", "")));
        if (of(Observation.DryRun.class).anyMatch(each -> wanted.test(each.evidence()))) {
            parts.add("your dry run");
        }
        return parts;
    }

    /// For a model; empty if nothing is noted.
    String summary() {
        List<String> parts = describe(_ -> true);
        return parts.isEmpty()
                ? ""
                : "Don't ask again for: " + String.join(", ", parts).replace("your ", "their ") + ".";
    }

    boolean hasProposals() {
        return !describe(evidence -> !evidence.counts()).isEmpty();
    }

    /// Adds a sentence that asks to confirm the proposals, unless the interviewer has asked about these.
    Reply sayBack(Reply reply, Transcript transcript) {
        List<String> open = describe(evidence -> !evidence.counts());
        var topic = new Topic.Instruction(SAID_BACK + String.join(",", open));
        if (open.isEmpty() || transcript.has(topic)) {
            return reply;
        }
        String allButLast = String.join(", ", open.subList(0, open.size() - 1));
        String sentence = "I noted " + (allButLast.isEmpty() ? "" : allButLast + " and ") + open.getLast()
                + ". Say yes if I got that right, or change it under “What I heard.”";
        // A model's words stay its own, so Onsite's sentence goes with the facts.
        boolean byModel = !reply.model().isEmpty();
        return new Reply(
                reply.move(),
                topic,
                reply.facts(),
                byModel ? (reply.answer() + "\n\n" + sentence).strip() : reply.answer(),
                byModel ? reply.words() : (reply.words() + " " + sentence).strip(),
                reply.help(),
                reply.model());
    }
}
