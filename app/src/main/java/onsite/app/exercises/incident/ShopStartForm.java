package onsite.app.exercises.incident;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.Objects;
import java.util.function.Supplier;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.ProblemDetail;
import onsite.exercise.ExerciseId;

/// Handles the form on the start page of a drill or a capacity exercise: starts a shop, or waits in line for one.
///
/// While somebody waits, the field `line` is `stay` for a poll, `leave` for the button, or `away` when the page closes.
record ShopStartForm(ShopWaitingLine line, PersonId person, ExerciseId exercise) {
    void handle(Context context, Supplier<RunningShopSession> start, Runnable showStartPage) {
        handle(context, start, showStartPage, ExerciseRegistry.address(exercise));
    }

    /// @param start throws if the person has to wait
    /// @param showStartPage renders the page, which has their place in line
    /// @param back the URL for somebody who leaves the line
    void handle(Context context, Supplier<RunningShopSession> start, Runnable showStartPage, String back) {
        switch (FormParams.field(context, "line")) {
            case "leave" -> line.leave(person);
            case "away" -> line.leaveSoon(person, exercise);
            case String other -> {
                // A poll never joins again: a laptop that wakes up shouldn't start a drill.
                if (!other.equals("stay") || isWaiting()) {
                    startOrWait(context, start, showStartPage);
                    return;
                }
            }
        }
        context.redirect(back, HttpStatus.SEE_OTHER);
    }

    private void startOrWait(Context context, Supplier<RunningShopSession> start, Runnable showStartPage) {
        try {
            context.redirect(start.get().attempt().address(), HttpStatus.SEE_OTHER);
        } catch (RefusalException e) {
            if (!isWaiting()
                    || !Objects.requireNonNullElse(context.header("Accept"), "").contains("text/html")) {
                throw e;
            }
            context.status(ProblemDetail.of(e).status());
            showStartPage.run();
        }
    }

    private boolean isWaiting() {
        return line.position(person, exercise).isPresent();
    }
}
