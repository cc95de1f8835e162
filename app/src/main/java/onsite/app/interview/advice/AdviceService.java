package onsite.app.interview.advice;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.interview.reading.ServerReader;
import onsite.app.platform.answers.RoomAnswerSource;
import onsite.app.platform.answers.Subject;
import onsite.app.platform.context.AdviceParts;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.modelclient.ModelAccess;
import onsite.app.platform.modelclient.ModelJob;
import onsite.app.platform.refusal.Refusals;
import onsite.app.platform.rounds.RoundEntries;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.store.Journal;
import onsite.app.platform.web.Html;
import onsite.coach.loop.InterviewSkillArea;
import onsite.rubrics.Reader;
import onsite.rubrics.Reading;
import onsite.rubrics.advice.Coaching;
import onsite.rubrics.advice.GivenAdvice;
import onsite.rubrics.advice.Timeline;
import onsite.rubrics.advice.Weakness;

/// Opens a round's advice, and has the model in Setup give feedback to people who've agreed to that. Thread-safe.
///
/// @param rooms for the interviews that run on their own pages
public record AdviceService(ServerReader reader, List<RoomAnswerSource> rooms) {

    public RoundAdvice of(MockUserContext mock, RoundState round) {
        return new RoundAdvice(
                mock,
                round,
                subject(mock, round).map(it -> it.reading(mock.user().journal())),
                rooms);
    }

    /// Stores the advice of a finished round that has none.
    public void keep(MockUserContext mock, RoundState round) {
        if (round.ended()
                && mock.user()
                        .journal()
                        .results(KeptAdvice.KIND)
                        .all(round.id().text())
                        .isEmpty()) {
            var _ = new RoundAdvice(mock, round, Optional.empty(), rooms).keep();
        }
    }

    private Optional<Subject> subject(MockUserContext mock, RoundState round) {
        return reader.readings()
                .find(mock.user(), RoundState.SUBJECT, round.id().text());
    }

    /// Like [#of], for a page that may only follow the debrief.
    ///
    /// @throws RefusalException if the debrief hasn't shown the advice yet
    public RoundAdvice opened(MockUserContext mock, RoundState round) {
        if (!round.ended()
                || mock.user()
                        .journal()
                        .entries(RoundEntries.ADVICE)
                        .find(round.id().text())
                        .isEmpty()) {
            throw Refusals.conflict(
                    "Not yet", "Open the round's debrief first, and answer or skip its follow-up questions.");
        }
        return of(mock, round);
    }

    /// For the debrief of an interview on its own page. If the round has other questions, its own debrief has the
    /// advice.
    ///
    /// @return empty for an interview that never ended its round
    public Optional<AdviceParts> open(MockUserContext mock, RoundState round) {
        if (round.items().size() == 1) {
            return round.ended() ? Optional.of(show(mock, round).parts()) : Optional.empty();
        }
        if (!round.ended()) {
            return Optional.of(new AdviceParts(Html.NONE, Optional.empty(), false, false));
        }
        RoundAdvice advice = of(mock, round);
        Html link = mock.app().templates().part("interview/advice/elsewhere", advice);
        return Optional.of(new AdviceParts(link, Optional.empty(), !advice.awaitsFollowUps(), false));
    }

    /// Starts the feedback that's due. If no follow-up questions can come, it opens the advice for good.
    public AdviceView show(MockUserContext mock, RoundState round) {
        UserContext user = mock.user();
        Optional<Subject> subject = subject(mock, round);
        Optional<LanguageModelClient> model = automatic(mock, round);
        subject.ifPresent(it -> model.ifPresent(client -> reader.startIfDue(user, it, client)));
        // Check the jobs first, so that one that ends now isn't missed.
        boolean isReading = subject.filter(it -> reader.isRunning(user, it) || (it.transcribing() && model.isPresent()))
                .isPresent();
        var advice = new RoundAdvice(mock, round, subject.map(it -> it.reading(user.journal())), rooms);
        boolean mayAsk = advice.reading().filter(Reading::mayStillAsk).isPresent();
        String error = subject.map(it -> reader.error(user, it)).orElse("");
        if (advice.awaitsFollowUps() || (isReading && mayAsk)) {
            return new AdviceView(advice, false, isReading, error, model.isPresent());
        }
        if (!isReading && advice.coaching().isEmpty() && isWorthCoaching(advice)) {
            model.ifPresent(
                    client -> reader.jobs().startOnce(coachingKey(mock, round), "", () -> coach(mock, round, client)));
        }
        boolean isWorking = isReading || reader.jobs().isRunning(coachingKey(mock, round));
        remember(advice);
        return new AdviceView(
                advice, true, isWorking, error.isEmpty() ? coachingError(mock, round) : error, model.isPresent());
    }

    /// Agreeing doesn't send older rounds, unless that model has read them already.
    private static Optional<LanguageModelClient> automatic(MockUserContext mock, RoundState round) {
        ModelAccess access = mock.app().model(mock.user());
        boolean wasReadByServer = mock.sessions().scores().reading(round).stream()
                .flatMap(reading -> reading.readers().stream())
                .anyMatch(each -> each.delivery() == Reader.Delivery.SERVER
                        && access.server()
                                .filter(server -> server.model().equals(each.name()))
                                .isPresent());
        return access.automaticSince()
                .filter(since -> wasReadByServer
                        || round.endedAt().filter(end -> !end.isBefore(since)).isPresent())
                .flatMap(_ -> access.reader(round.subject()));
    }

    static boolean isWorthCoaching(RoundAdvice advice) {
        boolean steers = advice.reading()
                .filter(it -> it.status() == Reading.Status.STEERED)
                .isPresent();
        return !steers
                && advice.result().settled()
                && !advice.timeline().of(Timeline.Kind.CANDIDATE).isEmpty();
    }

    private static void remember(RoundAdvice advice) {
        RoundState round = advice.round();
        Stream<Weakness> major =
                advice.found(UnaryOperator.identity()).stream().filter(each -> each.weight() != Weakness.Weight.MINOR);
        boolean hasMarks = round.items().stream()
                .anyMatch(item -> !advice.selfReview(item).marks().isEmpty());
        var given = new GivenAdvice(
                round.endedAt().orElseThrow(),
                InterviewSkillArea.of(round.plan().type()).name().toLowerCase(Locale.ROOT),
                Stream.concat(advice.priorities().stream(), major)
                        .map(Weakness::habit)
                        .distinct()
                        .toList(),
                advice.isJudged() || advice.coaching().isPresent() || hasMarks,
                advice.result().counts() && !round.isRetry());
        advice.mock()
                .user()
                .journal()
                .entries(RoundEntries.ADVICE)
                .put(round.id().text(), given, advice.mock().app().now());
    }

    private static BackgroundRequests.Key coachingKey(MockUserContext mock, RoundState round) {
        return new BackgroundRequests.Key(mock.user().person(), round.subject() + "/coaching");
    }

    private String coachingError(MockUserContext mock, RoundState round) {
        return reader.jobs().error(coachingKey(mock, round), "");
    }

    void startCoaching(MockUserContext mock, RoundState round, LanguageModelClient model) {
        reader.jobs().start(coachingKey(mock, round), "", () -> coach(mock, round, model));
    }

    /// Waits a few seconds for the model.
    void await(MockUserContext mock, RoundState round) {
        Optional<Subject> subject = subject(mock, round).filter(it -> reader.isRunning(mock.user(), it));
        subject.ifPresentOrElse(
                it -> reader.await(mock.user(), it), () -> reader.jobs().await(coachingKey(mock, round)));
    }

    /// A model that can't grade doesn't get to advise, either.
    private String coach(MockUserContext mock, RoundState round, LanguageModelClient model) {
        String name = model.server().model();
        long erasure = mock.user().journal().erasures().newest();
        try {
            if (mock.app()
                    .languageModels()
                    .exams()
                    .examine(model, ModelJob.GRADING)
                    .isPresent()) {
                return name + " didn't pass the exam for grading, so Onsite doesn't ask it for advice.";
            }
            Optional<Coaching> coaching = of(mock, round)
                    .coachingRequest()
                    .ask(model.reader().model(), new Reader(Reader.Delivery.SERVER, name));
            if (coaching.isEmpty()) {
                return name + " misquoted you or didn't follow the format, so Onsite left out its advice.";
            }
            return storeUnlessErasedSince(erasure, mock, round, coaching.get())
                    ? ""
                    : "Onsite left out the advice, because it might repeat what you just erased.";
        } catch (Unavailable e) {
            return e.sentence();
        }
    }

    private static boolean storeUnlessErasedSince(
            long erasure, MockUserContext mock, RoundState round, Coaching coaching) {
        Journal journal = mock.user().journal();
        var isStored = new AtomicBoolean();
        journal.inTransaction(() -> {
            if (journal.erasures().newest() == erasure) {
                store(mock, round, coaching);
                isStored.set(true);
            }
        });
        return isStored.get();
    }

    static void store(MockUserContext mock, RoundState round, Coaching coaching) {
        mock.user()
                .journal()
                .entries(AdviceEntries.COACHING)
                .put(round.id().text(), coaching, mock.app().now());
    }
}
