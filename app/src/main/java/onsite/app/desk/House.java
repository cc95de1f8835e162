package onsite.app.desk;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import onsite.app.models.OwnModel;
import onsite.app.models.Remarks;
import onsite.app.practice.Area;
import onsite.app.practice.ExerciseSearch;
import onsite.app.practice.NextSteps;
import onsite.app.practice.PracticeHistory;
import onsite.app.practice.SelfRating;
import onsite.app.rounds.OwnRooms;
import onsite.app.store.Journal;
import onsite.app.store.Person;
import onsite.app.store.Store;
import onsite.app.submissions.DraftExchange;
import onsite.app.submissions.InputCheck;
import onsite.app.submissions.Lookup;
import onsite.app.submissions.Results;
import onsite.app.submissions.Submissions;
import onsite.app.web.Chrome;
import onsite.app.web.Templates;
import onsite.catalog.Catalog;
import onsite.catalog.Decks;
import onsite.catalog.interview.InterviewContent;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.Language;
import onsite.listening.models.Models;
import onsite.listening.questions.Understanding;
import onsite.workshop.language.Toolchain;

/// What everybody shares: content, the database, submissions and templates. Pages keep it, and ask
/// it for a [Visit] when a request comes.
///
/// @param people whose request it is
/// @param practice what each person practiced
/// @param next what a person should do now
/// @param rooms make a person's interviews part of mock rounds
/// @param understanding of questions in a candidate's own words
/// @param toolchains whether a language can be judged here
/// @param zone in which a day begins
public record House(
        Content content,
        Store store,
        Function<Context, Person> people,
        PerPerson<PracticeHistory> practice,
        Function<Person, NextSteps> next,
        Function<Person, OwnRooms> rooms,
        ExerciseSearch search,
        Models models,
        Understanding understanding,
        OwnModel ownModel,
        Submissions submissions,
        Function<Language, Toolchain> toolchains,
        InputCheck inputCheck,
        Templates templates,
        Clock clock,
        ZoneId zone,
        RandomGenerator random) {

    /// Call this once for each request, and pass the visit on.
    public Visit visit(Context context) {
        return visit(people.apply(context));
    }

    public Visit visit(Person person) {
        Journal journal = store.journal(person);
        PracticeHistory history = practice.of(person);
        return new Visit(
                person,
                journal,
                history,
                new SelfRating(history, journal.done(), clock),
                new Lookup(catalog(), history.exercises(), submissions::judges, journal.history()::find, toolchains),
                new DraftExchange(journal, clock),
                results().with(done -> next.apply(person).after(done), catalog()::followUps),
                () -> next.apply(person));
    }

    /// Adds the routes with which people rate themselves.
    ///
    /// @param path of the exercise's page
    public void addRating(RoutesConfig routes, String path, BiFunction<Visit, Context, Exercise> exercise) {
        routes.post(path + "/done", context -> {
            Visit visit = visit(context);
            visit.rating().done(context, exercise.apply(visit, context));
        });
        routes.post(path + "/undo", context -> {
            Visit visit = visit(context);
            visit.rating().undo(context, exercise.apply(visit, context));
        });
    }

    /// For mock rounds, which give no hints and don't suggest a next step.
    public Results results() {
        return new Results(clock, zone, submissions::awaited);
    }

    /// What the visitor's language model says in a conversation.
    public Remarks remarks(Visit visit, String conversation) {
        return new Remarks(ownModel, visit.journal(), conversation, clock);
    }

    public Catalog catalog() {
        return content.catalog();
    }

    public Decks decks() {
        return content.decks();
    }

    public InterviewContent interview() {
        return content.interview();
    }

    public Instant now() {
        return clock.instant();
    }

    /// Responds with a page, as [Templates#show] does.
    public void show(Context context, String template, String title, Chrome.Section section, Object view) {
        templates.show(
                context,
                template,
                title,
                section,
                view,
                () -> Area.tabs(practice.of(people.apply(context)).exercises()));
    }
}
