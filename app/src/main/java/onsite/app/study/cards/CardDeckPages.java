package onsite.app.study.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.util.List;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardDeckState;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.store.Journal;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;
import onsite.exercise.Deck;

/// Routes for pausing and removing the candidate's decks, and for the pictures on their cards.
public record CardDeckPages(AppContext app) implements Routes {
    static final String PATH = "/cards/decks";

    /// @param paused names
    /// @param removed names
    public record View(List<Deck> decks, List<String> paused, List<String> removed) {}

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, app.withUser(this::show));
        routes.post(PATH, app.withUser(this::change));
        routes.get(CardMarkup.PICTURES_PATH + "{name}", app.withUser(CardDeckPages::picture));
    }

    private static View view(Journal journal) {
        return new View(
                CustomCardDeck.all(journal),
                new CardStore(journal).decks(CardDeckState.Status.PAUSED),
                new CardStore(journal).decks(CardDeckState.Status.REMOVED));
    }

    private void show(UserContext user, Context context) {
        app.show(context, "study/cards/decks", "Your decks", PageLayout.Section.PRACTICE, view(user.journal()));
    }

    private void change(UserContext user, Context context) {
        String name = FormParams.field(context, "deck");
        String action = FormParams.field(context, "do");
        View view = view(user.journal());
        boolean hasCards = view.decks().stream().anyMatch(deck -> deck.name().equals(name));
        boolean isAboutRemoval = action.equals("remove") || action.equals("restore");
        if (!hasCards && !(isAboutRemoval && view.removed().contains(name))) {
            throw Refusals.notFound("No such deck", "None of your decks has this name. It may have been removed.");
        }
        CardStore cards = new CardStore(user.journal());
        switch (action) {
            case "pause" -> cards.setPaused(name, true, app.now());
            case "resume" -> cards.setPaused(name, false, app.now());
            case "remove" -> cards.remove(name, app.now());
            case "restore" -> {
                if (!cards.restore(name, app.now())) {
                    throw Refusals.invalid("No room for this deck", CardAllowance.REFUSAL);
                }
            }
            default -> throw Refusals.invalid("No such action", "Choose pause, resume, remove or restore.");
        }
        context.redirect(Paging.of(context).here(PATH), HttpStatus.SEE_OTHER);
    }

    private static void picture(UserContext user, Context context) {
        String name = context.pathParam("name");
        CardPicture picture = new CardStore(user.journal())
                .picture(name)
                .orElseThrow(() -> Refusals.notFound("No such picture", "None of your cards has this picture."));
        // An SVG file that's opened in its own tab could otherwise run scripts.
        context.header(
                        "Content-Security-Policy",
                        "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:")
                .contentType(CardPicture.contentType(name))
                .result(picture.content());
    }
}
