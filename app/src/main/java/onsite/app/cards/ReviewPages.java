package onsite.app.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.Visit;
import onsite.app.practice.CardQueue;
import onsite.app.practice.Known;
import onsite.app.practice.OwnDeck;
import onsite.app.practice.RateView;
import onsite.app.practice.Remembered;
import onsite.app.store.Done;
import onsite.app.text.Intervals;
import onsite.app.web.Chrome;
import onsite.app.web.Forms;
import onsite.app.web.Html;
import onsite.app.web.Markdown;
import onsite.app.web.Refusal;
import onsite.app.web.Routes;
import onsite.catalog.Decks;
import onsite.catalog.text.Wording;
import onsite.coach.memory.Memory;
import onsite.coach.memory.Rating;
import onsite.exercise.Card;
import onsite.exercise.Deck;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;

/// Routes for reviewing flashcards. Works with plain forms; JavaScript adds keyboard shortcuts.
public final class ReviewPages implements Routes {

    private final House house;

    public ReviewPages(House house) {
        this.house = house;
    }

    private Decks decks(Visit visit) {
        return OwnDeck.with(house.decks(), visit.journal());
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get("/review", this::show);
        routes.post("/review", this::grade);
        routes.post("/review/undo", this::undo);
    }

    /// Shows the next card, or the one in the `card` parameter. `show` or `typed` also reveals its answer.
    private void show(Context context) {
        Visit visit = house.visit(context);
        Instant now = house.now();
        Remembered remembered = visit.practice().now();
        CardQueue queue = CardQueue.of(
                remembered,
                decks(visit),
                visit.practice().exercises(),
                now,
                visit.practice().zone());
        String wanted = context.queryParam("card");
        Optional<Card> card = wanted == null ? queue.next() : Optional.of(card(visit, wanted));
        var view = new ReviewView(
                card.map(asked -> asked(visit, context, asked, remembered, now)),
                queue.later()
                        .map(later -> Intervals.words(Duration.between(now, later)))
                        .orElse(""),
                queue.done(),
                queue.left(),
                card.isEmpty() ? visit.next().now() : Optional.empty(),
                queue.done() > 0);
        house.show(context, "cards/review", "Cards", Chrome.Section.PRACTICE, view);
    }

    private ReviewView.Asked asked(Visit visit, Context context, Card card, Remembered remembered, Instant now) {
        Optional<Known> known = remembered.of(ExerciseId.card(card.id()));
        String typed = context.queryParam("typed");
        boolean shown = typed != null || context.queryParam("show") != null;
        return new ReviewView.Asked(
                card.id().text(),
                deckOf(visit, card),
                Markdown.render(card.question()),
                code(card, Card.Side.QUESTION),
                card.kind() == Card.Kind.PRINTS,
                known.map(Known::times).orElse(0),
                shown ? since(context.queryParam("since"), now) : now.toEpochMilli(),
                shown
                        ? Optional.of(answer(visit, card, Optional.ofNullable(typed), known.map(Known::memory), now))
                        : Optional.empty());
    }

    private ReviewView.Answer answer(
            Visit visit, Card card, Optional<String> typed, Optional<Memory> before, Instant now) {
        Optional<Boolean> right = typed.flatMap(text -> card.code().map(code -> code.isAnsweredBy(text)));
        return new ReviewView.Answer(
                Markdown.render(card.answer()),
                code(card, Card.Side.ANSWER),
                card.code().map(Card.Code::prints),
                typed,
                right,
                RateView.Grade.all(
                        visit.practice().scheduler(), before, now, right.map(is -> is ? Rating.GOOD : Rating.AGAIN)));
    }

    private static Optional<Html> code(Card card, Card.Side side) {
        return card.code()
                .filter(code -> code.side() == side)
                .map(code -> Markdown.render("~~~~" + code.language().id() + "\n" + code.source() + "\n~~~~"));
    }

    private String deckOf(Visit visit, Card card) {
        return decks(visit).decks().values().stream()
                .filter(deck -> deck.cards().contains(card))
                .map(Deck::name)
                .findFirst()
                .orElse("");
    }

    private static long since(@org.jspecify.annotations.Nullable String text, Instant now) {
        try {
            return text == null ? now.toEpochMilli() : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return now.toEpochMilli();
        }
    }

    private Card card(Visit visit, String id) {
        Optional<Card> found = Slug.isSlug(id) ? decks(visit).card(new Slug(id)) : Optional.empty();
        return found.orElseThrow(() -> new Refusal(
                404,
                "No such card",
                "There's no card called "
                        + Wording.quoted(id)
                        + ". It may have been removed from its deck. Your reviews are still there."));
    }

    private void grade(Context context) {
        Visit visit = house.visit(context);
        Card card = card(visit, Forms.text(context, "card", 100));
        Rating rating = Forms.rating(context);
        Instant now = house.now();
        int seen = visit.practice()
                .now()
                .of(ExerciseId.card(card.id()))
                .map(Known::times)
                .orElse(0);
        if (seen == Forms.whole(context, "seen")) { // a form that is sent twice counts once
            long since = since(context.formParam("since"), now);
            long millis = Math.clamp(
                    now.toEpochMilli() - since, 0, Duration.ofMinutes(5).toMillis());
            visit.journal().done().add(Done.rated(ExerciseId.card(card.id()), rating, Duration.ofMillis(millis), now));
        }
        context.redirect("/review", HttpStatus.SEE_OTHER);
    }

    private void undo(Context context) {
        Visit visit = house.visit(context);
        Optional<Done> last = visit.journal().done().lastCard(house.now());
        last.ifPresent(done -> visit.journal().done().takeBack(done, house.now()));
        String place = last.map(done -> done.exercise().slug())
                .filter(id -> decks(visit).card(id).isPresent())
                .map(id -> "/review?card=" + id.text())
                .orElse("/review");
        context.redirect(place, HttpStatus.SEE_OTHER);
    }
}
