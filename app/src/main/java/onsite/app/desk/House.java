package onsite.app.desk;

import java.util.function.Predicate;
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

/// The services that all users share: content, the database, submissions and templates. Routes keep it, and get a
/// [Visit] from it for each request.
///
/// @param people identifies a request's user
/// @param practice each user's practice history
/// @param next each user's recommendations
/// @param rooms link a user's interviews to mock rounds
/// @param understanding matches a candidate's free-text questions
/// @param toolchains whether a language can be judged here
/// @param installed a nonblocking `toolchains`: true until detection has finished
/// @param zone the time zone for day boundaries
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
        Predicate<Language> installed,
        InputCheck inputCheck,
        Templates templates,
        Clock clock,
        ZoneId zone,
        RandomGenerator random) {

    /// Builds the user context. Call it once per request, and pass the result on.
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

    /// Adds the self-rating routes.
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

    /// Result views for mock rounds, which give no hints and don't suggest a next step.
    public Results results() {
        return new Results(clock, zone, submissions::awaited);
    }

    /// The remarks of the user's language model in a conversation.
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
