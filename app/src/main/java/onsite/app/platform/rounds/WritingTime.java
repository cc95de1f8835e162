package onsite.app.platform.rounds;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.StoredSubmission;
import onsite.exercise.Verdict;

/// Finds out from a round's drafts how long the candidate took to write their code.
record WritingTime(Journal journal) {

    /// The time on a problem's own clock when its accepted code was first there, submitted or not.
    Optional<Duration> of(RoundState round, RoundExerciseState item) {
        return item.submissions().stream()
                .flatMap(sent -> journal.history().find(sent.id()).stream())
                .filter(each -> each.judgement()
                        .filter(it -> it.verdict() == Verdict.ACCEPTED)
                        .isPresent())
                .findFirst()
                .map(accepted -> {
                    Instant written = firstSaved(
                            new DraftKey.OfRound(
                                    round.id(),
                                    item.index(),
                                    accepted.submission().language()),
                            accepted);
                    RoundState then = new RoundTimeline(journal).asOf(round, written);
                    return then.items().stream()
                            .filter(other -> other.index() != item.index())
                            .map(RoundExerciseState::used)
                            .reduce(then.used(written), Duration::minus);
                });
    }

    private Instant firstSaved(DraftKey editor, StoredSubmission code) {
        Stream<Draft.Earlier> latest =
                journal.drafts().find(editor).stream().map(draft -> new Draft.Earlier(draft.text(), draft.at(), false));
        return Stream.concat(latest, journal.drafts().earlier(editor).stream())
                .filter(version ->
                        code.submission().files().containsValue(version.text().source()))
                .map(Draft.Earlier::at)
                .filter(code.at()::isAfter)
                .min(Instant::compareTo)
                .orElse(code.at());
    }
}
