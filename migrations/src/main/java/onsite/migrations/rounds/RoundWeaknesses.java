package onsite.migrations.rounds;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.coach.session.SessionScore;
import onsite.exercise.interview.RoundType;
import onsite.interviewer.Line;
import onsite.interviewer.SaidLine;
import onsite.migrations.advice.Answer;
import onsite.migrations.advice.Answer.Exchange;
import onsite.migrations.advice.Reading;
import onsite.migrations.advice.ReadingWeaknesses;
import onsite.migrations.advice.StoryWeaknesses;
import onsite.migrations.advice.Timeline;
import onsite.migrations.advice.Timeline.Entry;
import onsite.migrations.advice.Timeline.Kind;
import onsite.migrations.advice.Weakness;
import onsite.migrations.advice.Weakness.Scene;
import onsite.migrations.advice.Weakness.Weight;
import onsite.migrations.designs.DesignRecord;
import onsite.migrations.designs.DesignWeaknesses;

/// Collects the weaknesses of a finished round: what was measured, what a reader found, and what the candidate marked.
record RoundWeaknesses(FinishedRound finished, Optional<RoundResult> result, Optional<Reading> reading) {
    private OldRound round() {
        return finished.round();
    }

    List<Weakness> all() {
        // A blank explanation had a vote without any reader, but it only counted once somebody asked for feedback.
        Optional<Reading> judged = reading.filter(it -> it.vote().isPresent()
                && (it.hasFindingsOrReplies()
                        || result.filter(RoundResult::wasRead).isPresent()));
        List<Weakness> found = new ArrayList<>();
        List<Weakness> marked = new ArrayList<>();
        List<Entry> said = new ArrayList<>();
        for (OldItem item : round().items()) {
            if (!round().reached(item)) {
                found.addAll(round().isRetry() ? List.of() : List.of(unreached(item)));
                continue;
            }
            var work = new ItemRecord(finished.journal(), finished.exercises(), round(), item);
            Optional<DesignRecord> design =
                    finished.design(item).filter(_ -> finished.score(item).isPresent());
            said.addAll(design.map(DesignRecord::timeline).orElse(work.timeline).entries());
            found.addAll(item.room.isEmpty() ? inWork(work) : onOwnPage(item, design));
            story(work).map(story -> new StoryWeaknesses(story, work.timeline)).ifPresent(story -> {
                found.addAll(story.counted(judged.isPresent()));
                finished.journal()
                        .current("self-review", round().conversation(item))
                        .ifPresent(review ->
                                marked.addAll(story.marked(review.body().path("marks"), finished.level())));
            });
        }
        judged.ifPresent(it -> said.addAll(afterward(it)));
        found.addAll(
                judged.map(it -> ReadingWeaknesses.of(it, new Timeline(said))).orElse(marked));
        return found;
    }

    /// The replies to the follow-up questions after the round.
    private List<Entry> afterward(Reading read) {
        var moment = new Timeline.Moment(0, finished.ended().plusMillis(1), Duration.ZERO);
        return read.parts().stream()
                .flatMap(part -> part.followUps().stream())
                .map(each -> new Entry(Kind.CANDIDATE, moment, each.candidate()))
                .toList();
    }

    private Weakness unreached(OldItem item) {
        boolean hadTime = round().allowed().minus(round().used()).compareTo(item.allotted()) >= 0;
        return new Weakness(
                "pace",
                Weight.DECISIVE,
                "You didn't get to question " + (item.index() + 1),
                "",
                hadTime
                        ? "You ended the round with time left for it. Stay until the last question, as you would in a real interview."
                        : "Ask at the start how many questions there are, and move on once one has had its share of the time.",
                Scene.NONE);
    }

    private List<Weakness> inWork(ItemRecord work) {
        OldItem item = work.item;
        boolean isPasted = item.isProblem() && item.exercise().isPasted();
        if ((work.brief.isEmpty() && !isPasted) || item.exercise().is("assisted")) {
            return List.of();
        }
        boolean heard = round().isRetraceable() && item.unspoken().findAny().isEmpty() && !wasHeldByFriend(item);
        List<Weakness> all = new ArrayList<>(new WorkWeaknesses(work)
                .all(result.map(it -> it.scores().get(item.index())), heard));
        silence(work.timeline).filter(_ -> heard).ifPresent(all::add);
        return List.copyOf(all);
    }

    /// A friend talks on a call, which Onsite doesn't hear.
    private boolean wasHeldByFriend(OldItem item) {
        boolean tookNotes = item.replies.values().stream().anyMatch(reply -> reply.hasNonNull("observed"));
        boolean hasMessages = !item.approaches.isEmpty()
                || item.asked.stream().anyMatch(each -> !each.text().isEmpty());
        return !round().grades().isEmpty() || (hasMessages && !tookNotes);
    }

    private Optional<Weakness> silence(Timeline timeline) {
        return finished.wasRecorded() ? Optional.empty() : Weakness.ofSilence(timeline);
    }

    private List<Weakness> onOwnPage(OldItem item, Optional<DesignRecord> design) {
        Optional<SessionScore> score = finished.score(item);
        if (design.isEmpty() || !round().isRetraceable()) {
            return score.map(it -> inScore(it, item.type())).orElse(List.of());
        }
        List<Weakness> all = new ArrayList<>(
                DesignWeaknesses.of(design.get(), score.orElseThrow(), finished.exercises(), item.allotted()));
        silence(design.get().timeline()).ifPresent(all::add);
        return List.copyOf(all);
    }

    /// The weakest moment, and then the rows that lost the most points.
    private static List<Weakness> inScore(SessionScore score, RoundType type) {
        String habit = switch (type) {
            case ASSISTED, CODE_REVIEW -> "reviewing";
            case DESIGN -> "data-flow";
            default -> "diagnosis";
        };
        Stream<Weakness> weakest = score.weakest().stream()
                .map(moment -> new Weakness(habit, Weight.MAJOR, moment.measured(), moment.advice(), Scene.NONE));
        Stream<Weakness> rows = score.rows().stream()
                .filter(row -> row.points() < row.most())
                .sorted(Comparator.comparingInt(row -> row.points() - row.most()))
                .map(row -> new Weakness(
                        habit,
                        2 * row.points() <= row.most() ? Weight.MAJOR : Weight.MINOR,
                        row.measured(),
                        "",
                        Scene.NONE));
        return Stream.concat(weakest, rows).toList();
    }

    /// The candidate's answer, with its follow-ups, if the question asked for a story or a project.
    private Optional<Answer> story(ItemRecord work) {
        if (!work.item.isQuestion() || !round().takesReader() || round().isRetry()) {
            return Optional.empty();
        }
        List<Reading.Part> parts = reading.map(Reading::parts).orElse(List.of());
        Optional<String> name = finished.name(work.item);
        return parts.stream()
                .filter(part ->
                        name.map(part.answer().title()::startsWith).orElse(parts.indexOf(part) == work.item.index()))
                .map(Reading.Part::whole)
                .findFirst()
                .or(() -> finished.experience(work.item)
                        .filter(_ -> !finished.wasRecorded())
                        .map(type -> unread(type, work)))
                .filter(answer -> answer.isExperience() && !answer.isBlank());
    }

    /// A reading was only stored once something happened to it.
    private static Answer unread(String type, ItemRecord work) {
        List<Exchange> conversation = new ArrayList<>();
        String question = "";
        for (Line line : work.lines.stream()
                .map(SaidLine::line)
                .filter(line -> !line.aside())
                .toList()) {
            if (line.byCandidate()) {
                conversation.add(new Exchange(question, line.words()));
            }
            question = line.byCandidate() ? "" : question + line.words();
        }
        conversation.add(new Exchange(question, work.item.notes));
        return new Answer(
                type,
                "",
                "",
                Map.of("principle", "did something specific of the kind that the question asks for"),
                conversation,
                "",
                "");
    }
}
