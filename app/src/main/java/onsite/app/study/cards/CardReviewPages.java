package onsite.app.study.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Html;
import onsite.app.platform.html.Markdown;
import onsite.app.platform.html.TutorLink;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.SelfRatingView;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.text.DurationFormat;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Routes;
import onsite.catalog.text.ErrorText;
import onsite.coach.memory.Rating;
import onsite.coach.memory.ReviewState;
import onsite.exercise.Card;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// Routes for reviewing flashcards. Works with plain forms; JavaScript adds keyboard shortcuts.
public record CardReviewPages(AppContext app) implements Routes {

    private Optional<CustomCardDeck.CardInDeck> find(UserContext user, Slug id) {
        return CustomCardDeck.find(app.decks(), user.journal(), id);
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/review", app.withUser(this::show));
        routes.post("/review", app.withUser(this::grade));
        routes.post("/review/undo", app.withUser(this::undo));
    }

    /// Shows the next card, or the one in the `card` parameter. `show` or `typed` also reveals its answer.
    private void show(UserContext user, Context context) {
        Instant now = app.now();
        PracticeSnapshot remembered = user.practice().now();
        DueCardQueue queue =
                DueCardQueue.of(remembered, CustomCardDeck.with(app.decks(), user.journal()), user.practice(), now);
        String wanted = context.queryParam("card");
        Optional<Card> card = wanted == null ? queue.next() : Optional.of(card(user, wanted));
        var view = new CardReviewView(
                card.map(asked -> asked(user, context, asked, remembered, now)),
                queue.later()
                        .map(later -> DurationFormat.words(Duration.between(now, later)))
                        .orElse(""),
                queue.done(),
                queue.left(),
                queue.tally(),
                card.isEmpty() ? user.next().now() : Optional.empty(),
                queue.done() > 0);
        view.card()
                .filter(asked -> asked.answer().isPresent())
                .map(asked -> ExerciseId.card(new Slug(asked.id())))
                .ifPresent(id -> {
                    user.notebook().panel(id).ifPresent(panel -> panel.showOn(context));
                    new TutorLink(id).showOn(context);
                });
        app.show(context, "study/cards/review", "Cards", Section.PRACTICE, view);
    }

    private CardReviewView.Asked asked(
            UserContext user, Context context, Card card, PracticeSnapshot remembered, Instant now) {
        Optional<ExerciseReviewState> known = remembered.of(ExerciseId.card(card.id()));
        String typed = context.queryParam("typed");
        boolean shown = typed != null || context.queryParam("show") != null;
        return new CardReviewView.Asked(
                card.id().text(),
                deckOf(user, card),
                CardMarkup.forPage(card.question()),
                code(card, Card.Side.QUESTION),
                card.kind() == Card.Kind.PRINTS,
                known.map(ExerciseReviewState::times).orElse(0),
                shown ? since(context.queryParam("since"), now) : now.toEpochMilli(),
                shown
                        ? Optional.of(answer(
                                user, card, Optional.ofNullable(typed), known.map(ExerciseReviewState::memory), now))
                        : Optional.empty());
    }

    private CardReviewView.Answer answer(
            UserContext user, Card card, Optional<String> typed, Optional<ReviewState> before, Instant now) {
        Optional<Boolean> right = typed.flatMap(text -> card.code().map(code -> code.isAnsweredBy(text)));
        return new CardReviewView.Answer(
                CardMarkup.forPage(card.answer()),
                code(card, Card.Side.ANSWER),
                card.code().map(Card.Code::prints),
                typed,
                right,
                SelfRatingView.Grade.all(
                        user.practice().scheduler(), before, now, right.map(is -> is ? Rating.GOOD : Rating.AGAIN)));
    }

    private static Optional<Html> code(Card card, Card.Side side) {
        return card.code()
                .filter(code -> code.side() == side)
                .map(code -> Markdown.render("~~~~" + code.language().id() + "\n" + code.source() + "\n~~~~"));
    }

    private String deckOf(UserContext user, Card card) {
        return find(user, card.id()).map(CustomCardDeck.CardInDeck::deckName).orElse("");
    }

    private static long since(@org.jspecify.annotations.Nullable String text, Instant now) {
        try {
            return text == null ? now.toEpochMilli() : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return now.toEpochMilli();
        }
    }

    private Card card(UserContext user, String id) {
        Optional<Card> found =
                Slug.isSlug(id) ? find(user, new Slug(id)).map(CustomCardDeck.CardInDeck::card) : Optional.empty();
        return found.orElseThrow(() -> Refusals.notFound(
                "No such card",
                "There's no card called "
                        + ErrorText.quoted(id)
                        + ". It may have been removed from its deck. Your reviews are still there."));
    }

    private void grade(UserContext user, Context context) {
        Card card = card(user, FormParams.text(context, "card", 100));
        Rating rating = FormParams.rating(context);
        Instant now = app.now();
        int seen = user.practice()
                .now()
                .of(ExerciseId.card(card.id()))
                .map(ExerciseReviewState::times)
                .orElse(0);
        if (seen == FormParams.integer(context, "seen")) { // a form that is sent twice counts once
            long since = since(context.formParam("since"), now);
            long millis = Math.clamp(
                    now.toEpochMilli() - since, 0, Duration.ofMinutes(5).toMillis());
            new PracticeEntryLog(user.journal())
                    .add(PracticeEntry.rated(ExerciseId.card(card.id()), rating, Duration.ofMillis(millis), now));
        }
        context.redirect("/review", HttpStatus.SEE_OTHER);
    }

    private void undo(UserContext user, Context context) {
        Optional<PracticeEntry> last = new PracticeEntryLog(user.journal()).lastCard(app.now());
        last.ifPresent(done -> new PracticeEntryLog(user.journal()).takeBack(done, app.now()));
        String place = last.map(done -> done.exercise().slug())
                .filter(id -> find(user, id).isPresent())
                .map(id -> "/review?card=" + id.text())
                .orElse("/review");
        context.redirect(place, HttpStatus.SEE_OTHER);
    }
}
