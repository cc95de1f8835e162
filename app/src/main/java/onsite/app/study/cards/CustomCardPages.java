package onsite.app.study.cards;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.platform.cards.CardAllowance;
import onsite.app.platform.cards.CardMarkup;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.cards.CustomCardDeck;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.context.UserContext;
import onsite.app.platform.html.Form;
import onsite.app.platform.html.Page;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.FormParams;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.Paging;
import onsite.app.platform.web.Routes;

/// Routes for editing the candidate's own cards, and for exporting all cards to Anki.
public record CustomCardPages(AppContext app) implements Routes {
    static final String PATH = "/cards";
    private static final int PAGE_SIZE = 100;
    private static final List<String> SIDES = List.of("question", "answer");

    /// @param id of the card in the form. A new card already has one, so that saving twice is idempotent
    /// @param seen the version that the form was opened with; empty for a new card
    /// @param cards one page, newest first
    /// @param removed a deleted card that can be restored
    /// @param deck the only one in the list; empty for all
    /// @param listQuery the query string that returns to this deck and page
    public record View(
            String id,
            Form form,
            String seen,
            Page<JournalEntry<CustomCard>> cards,
            Optional<JournalEntry<CustomCard>> removed,
            String deck,
            String listQuery) {}

    /// The address of the list.
    public static String address(String deck) {
        return FormParams.address(PATH, Map.of("deck", deck)) + "#yours";
    }

    /// A card's name in lists.
    public static String title(String question) {
        String line = CardMarkup.line(question, 200);
        return line.isBlank() ? "Card" : line;
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATH, context -> show(context, app.newId().text(), new Form(Map.of())));
        routes.get(PATH + ".apkg", app.withUser(this::export));
        routes.get(PATH + "/{id}", this::edit);
        routes.post(PATH + "/{id}", this::save);
        routes.post(PATH + "/{id}/remove", context -> {
            String id = saved(context).id();
            cards(context).remove(id, app.now());
            String listQuery = listQuery(context);
            String query = (listQuery.isEmpty() ? "?" : listQuery + "&") + "removed=" + id;
            context.redirect(PATH + query + "#removed", HttpStatus.SEE_OTHER);
        });
        routes.post(PATH + "/{id}/restore", this::restore);
    }

    private void restore(Context context) {
        JournalEntry<CustomCard> card = saved(context);
        if (!new CardStore(app.user(context).journal()).fits(card.id(), card.body())) {
            throw Refusals.invalid("No room for this card", CardAllowance.REFUSAL);
        }
        cards(context).restore(card.id(), app.now());
        context.redirect(PATH + listQuery(context) + "#yours", HttpStatus.SEE_OTHER);
    }

    private static String deck(Context context) {
        return FormParams.query(context, "deck").orElse("");
    }

    private static String listQuery(Context context) {
        return Paging.of(context).here(FormParams.address("", Map.of("deck", deck(context))));
    }

    private JournalEntries<CustomCard> cards(Context context) {
        return app.user(context).journal().entries(CustomCard.KIND);
    }

    private JournalEntry<CustomCard> saved(Context context) {
        return cards(context).find(context.pathParam("id")).orElseThrow(CustomCardPages::missing);
    }

    private static RefusalException missing() {
        return Refusals.notFound("No such card", "None of your cards is at this address.");
    }

    private void show(Context context, String id, Form form) {
        JournalEntries<CustomCard> cards = cards(context);
        String deck = deck(context);
        List<JournalEntry<CustomCard>> listed = cards.current().reversed().stream()
                .filter(card -> deck.isEmpty() || card.body().deckName().equals(deck))
                .toList();
        var view = new View(
                id,
                form,
                FormParams.seen(cards.find(id).map(JournalEntry::at)),
                Paging.of(context).sized(PAGE_SIZE).page(listed, address(deck)),
                FormParams.query(context, "removed").flatMap(cards::find).filter(JournalEntry::removed),
                deck,
                listQuery(context));
        app.show(context, "study/cards/own", "Your cards", Section.PRACTICE, view);
    }

    private void edit(Context context) {
        JournalEntry<CustomCard> saved = saved(context);
        show(
                context,
                saved.id(),
                new Form(Map.of(
                        "question",
                        saved.body().question(),
                        "answer",
                        saved.body().answer())));
    }

    private void save(Context context) {
        String id = SubmissionId.of(context.pathParam("id"))
                .orElseThrow(CustomCardPages::missing)
                .text();
        var form = new Form(FormParams.typed(context, SIDES, Integer.MAX_VALUE));
        for (String side : SIDES) {
            form.require(side, "Write the " + side + ".");
            if (form.value(side).length() > CustomCard.CHARACTERS_MAX) {
                form.complain(side, "A side can have up to 100,000 characters. Split this card into several.");
            }
        }
        if (!form.hasComplaints()) {
            var card = new CustomCard(
                    form.value("question").replace("\r\n", "\n"),
                    form.value("answer").replace("\r\n", "\n"),
                    cards(context).find(id).flatMap(old -> old.body().deck()));
            if (!new CardStore(app.user(context).journal()).fits(id, card)) {
                form.complain("answer", CardAllowance.REFUSAL);
            } else if (cards(context)
                    .find(id)
                    .filter(old -> !old.body().equals(card) && FormParams.isOutdated(context, old.at()))
                    .isEmpty()) {
                cards(context).put(id, card, app.now());
                app.user(context).drafts().closeForm(context);
                String listQuery = listQuery(context);
                context.redirect(listQuery.isEmpty() ? PATH : PATH + listQuery + "#yours", HttpStatus.SEE_OTHER);
                return;
            } else {
                form.complain("seen", "outdated");
            }
        }
        context.status(HttpStatus.UNPROCESSABLE_CONTENT);
        show(context, id, form);
    }

    private void export(UserContext user, Context context) throws IOException {
        context.contentType("application/octet-stream")
                .header("Content-Disposition", "attachment; filename=onsite.apkg");
        AnkiPackageWriter.write(
                context.outputStream(),
                AnkiNoteConverter.of(CustomCardDeck.withPaused(app.decks(), user.journal())
                        .decks()
                        .values()),
                AnkiHistoryExport.of(
                        new PracticeEntryLog(user.journal()), user.practice().scheduler(), app.zone()),
                app.now(),
                new CardStore(user.journal())::picture);
    }
}
