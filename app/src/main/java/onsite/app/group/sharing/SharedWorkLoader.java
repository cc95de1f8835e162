package onsite.app.group.sharing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.Feature;
import onsite.app.platform.context.SubjectSource;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.ReviewedFile;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.report.GradedSubmission;
import onsite.app.platform.report.Report;
import onsite.app.platform.report.TerminalReport;
import onsite.app.platform.report.VerdictBadge;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.TerminalColors;
import onsite.app.platform.web.Member;
import onsite.exercise.ExerciseId;
import onsite.exercise.Judgement;
import onsite.exercise.Problem;
import onsite.exercise.Submission;

/// Loads a member's submission or round for review.
///
/// @param rounds finds the rounds that are over
public record SharedWorkLoader(AppContext app, List<Feature> features, SubjectSource rounds) {
    private static final int TRIES_MAX = 20;

    /// Empty if the member has no such work, or keeps it private.
    Optional<SharedWork> forTeachers(Member owner, String id) {
        UserContext user = app.user(owner.person());
        var rules = new SharingRules(app, owner);
        Optional<StoredSubmission> stored = submission(user, id);
        SharingRules.Access access = stored.map(rules::to).orElseGet(() -> rules.toRound(id));
        return access == SharingRules.Access.PRIVATE ? Optional.empty() : load(owner, user, id, stored, rules);
    }

    /// The same, even if it's private, so that members see what they're about to share.
    ///
    /// @throws RefusalException if a mock round hides it
    Optional<SharedWork> forOwner(Member owner, String id) {
        UserContext user = app.user(owner.person());
        Optional<StoredSubmission> stored = submission(user, id).map(user.lock()::require);
        return load(owner, user, id, stored, new SharingRules(app, owner));
    }

    static Optional<StoredSubmission> submission(UserContext user, String id) {
        return SubmissionId.of(id).flatMap(user.journal().history()::find);
    }

    private Optional<SharedWork> load(
            Member owner, UserContext user, String id, Optional<StoredSubmission> stored, SharingRules rules) {
        return stored.map(it -> ofSubmission(owner, user, it, rules))
                .or(() -> rounds.find(user, id).map(round -> ofRound(owner, user, round, rules)));
    }

    private SharedWork ofSubmission(Member owner, UserContext user, StoredSubmission stored, SharingRules rules) {
        Submission code = stored.submission();
        List<TryQueries.Try> tries = tries(user, stored, rules);
        Optional<StoredSubmission> previous =
                previous(tries, stored).flatMap(user.journal().history()::find);
        List<String> facts = new ArrayList<>(
                List.of(code.language().label(), app.formatted(stored.at()).words()));
        previous.map(before -> before.submission().files().equals(code.files()))
                .ifPresent(isSame -> facts.add(
                        isSame ? "Same code as the previous try" : "Changes since the previous try are marked"));
        return new SharedWork(
                owner,
                stored.id().text(),
                user.exercises().name(code.exercise()),
                ExerciseRegistry.address(ExerciseStage.whole(code.exercise())),
                rules.to(stored),
                facts,
                result(user, stored),
                code.language().id(),
                ReviewedFile.of(previous.orElse(stored).submission().files(), code.files()),
                tries.reversed().stream()
                        .limit(TRIES_MAX)
                        .map(this::link)
                        .toList()
                        .reversed(),
                Optional.of(stored));
    }

    /// Runs on the examples are listed only beside another run, because they would bury the submissions.
    private List<TryQueries.Try> tries(UserContext user, StoredSubmission stored, SharingRules rules) {
        ExerciseId exercise = stored.submission().exercise();
        List<TryQueries.Try> all = new TryQueries(app.store()).of(user.person(), exercise);
        Set<TryQueries.Try> open = Set.copyOf(rules.open(exercise, all));
        return all.stream()
                .filter(each -> open.contains(each) || each.id().equals(stored.id()))
                .filter(each -> each.submitted() || !stored.counts())
                .toList();
    }

    private static Optional<SubmissionId> previous(List<TryQueries.Try> tries, StoredSubmission stored) {
        return tries.reversed().stream()
                .filter(each ->
                        each.language().equals(stored.submission().language().id()))
                .map(TryQueries.Try::id)
                .dropWhile(id -> !id.equals(stored.id()))
                .skip(1)
                .findFirst();
    }

    private SharedWork.TryLink link(TryQueries.Try each) {
        return new SharedWork.TryLink(
                each.id().text(),
                each.submitted() ? "Submission" : "Run",
                each.verdict().map(VerdictBadge::of).orElse(VerdictBadge.NOT_JUDGED),
                app.formatted(each.at()));
    }

    /// Without the next step and the hints, which would give away the member's other practice.
    private Html result(UserContext user, StoredSubmission stored) {
        Optional<Problem> problem = user.problems().of(stored);
        ExerciseId exercise = ExerciseStage.whole(stored.submission().exercise());
        if (problem.isPresent()
                || stored.judgement().isEmpty()
                || user.exercises().find(exercise).isEmpty()) {
            return app.templates().part("group/sharing/result", app.results().view(stored, problem));
        }
        Judgement judgement = stored.judgement().get();
        var graded = new GradedSubmission(stored.submission(), stored.scope(), judgement, Optional.empty());
        Report report = Feature.report(features, graded, app.content());
        List<String> lines = TerminalReport.lines(report, "", graded, TerminalColors.NONE);
        return app.templates().part("group/sharing/report", String.join("\n", lines));
    }

    private SharedWork ofRound(Member owner, UserContext user, Subject round, SharingRules rules) {
        String transcript = round.round().timeline().entries().stream()
                .map(entry -> entry.heading() + ":\n" + entry.text().strip().indent(2))
                .collect(Collectors.joining());
        Map<String, String> files = Map.of("Transcript", transcript);
        return new SharedWork(
                owner,
                round.id(),
                round.title(),
                round.address(),
                rules.toRound(round.id()),
                round.debrief(user.journal())
                        .filter(debrief -> debrief.countedGrade().isPresent())
                        .map(debrief -> List.of("Grade: " + debrief.label()))
                        .orElse(List.of()),
                app.templates().part("group/sharing/measured", round.round().measured()),
                "text",
                ReviewedFile.of(files, files),
                List.of(),
                Optional.empty());
    }
}
