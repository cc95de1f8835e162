package onsite.app.exercises.coding.pasting;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.modelclient.BackgroundRequests;
import onsite.app.platform.modelclient.LanguageModelClient;
import onsite.app.platform.modelclient.LanguageModelClient.Unavailable;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.submissions.SharedProgramRunner;
import onsite.app.platform.text.BadInputException;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.exercise.Slug;

/// Runs [ProblemMaker]s in the background, so that no page waits for a model or a check. Thread-safe.
record MakingJobs(AppContext app, SharedProgramRunner shared, BackgroundRequests jobs, Map<PersonId, Semaphore> turns) {
    MakingJobs(AppContext app, SharedProgramRunner shared) {
        this(app, shared, new BackgroundRequests(), new ConcurrentHashMap<>());
    }

    ProblemMaker maker(UserContext user, String id) {
        if (!PastedProblems.isId(id)) {
            throw Refusals.notFound("No such question", "This question doesn't exist.");
        }
        Semaphore turn = turns.computeIfAbsent(user.person(), _ -> new Semaphore(1, true));
        return new ProblemMaker(user.problems().pasted(), new Slug(id), shared, turn, app.clock());
    }

    /// Goes on as far as it can.
    ///
    /// @param withModel whether the candidate has asked for the model in Setup
    void start(UserContext user, ProblemMaker maker, boolean withModel) {
        Optional<LanguageModelClient> model =
                withModel ? app.model(user).client("problem/" + maker.slug()) : Optional.empty();
        jobs.start(key(user, maker), "", () -> {
            try {
                maker.run(model, _ -> {});
                return "";
            } catch (Unavailable e) {
                return e.sentence();
            } catch (BadInputException | RefusalException e) {
                return String.valueOf(e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return "Onsite is shutting down.";
            }
        });
    }

    boolean isRunning(UserContext user, ProblemMaker maker) {
        return jobs.isRunning(key(user, maker));
    }

    /// Why the last job stopped early; empty if it didn't.
    String error(UserContext user, ProblemMaker maker) {
        return jobs.error(key(user, maker), "");
    }

    /// Waits for a few seconds at most.
    void await(UserContext user, ProblemMaker maker) {
        jobs.await(key(user, maker));
    }

    private static BackgroundRequests.Key key(UserContext user, ProblemMaker maker) {
        return new BackgroundRequests.Key(user.person(), maker.slug().text());
    }
}
